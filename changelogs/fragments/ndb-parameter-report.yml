---
minor_changes:
  - A run that changes a parameter of NDB prints its old and new value, and that the data nodes will restart.
