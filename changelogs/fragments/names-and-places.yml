---
minor_changes:
  - The manual has one table of the public playbooks, roles and modules, and shows how to add a benchmark operation.
