---
minor_changes:
  - The manual has one table of the public playbooks, roles and modules (``docs/installation.md``), and shows how to add a benchmark operation.
