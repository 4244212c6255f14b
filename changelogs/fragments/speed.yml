---
minor_changes:
  - accelerator - runs take less CPU time on the control node, because a template prepares only the variables that it reads.
  - "``make venv`` prefers the distribution's Python, unless ``PYTHON`` is set."
