---
minor_changes:
  - examples - ``paper_scale.yml`` has the settings for the scale of the λFS paper's evaluation.
  - preflight - prints the vCPUs that a growing deployment needs, and with ``--check`` the cost even if the quota is too low.
