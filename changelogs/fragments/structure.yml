---
minor_changes:
  - playbooks, roles - each directory has a README with a map. Task files that no README or argument spec named were merged or
    moved, and a role reports more of its problems in one error.
