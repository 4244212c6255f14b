---
breaking_changes:
  - >-
    ``awx.yml`` copies the settings that ``site.yml`` would use into AWX, and an inventory sync no longer reads
    ``group_vars/all``. Run it again after changing a setting. It requires ``awx_execution_environment``, unless the
    organization has a default.
bugfixes:
  - >-
    An unanswered survey question in AWX no longer overrides a setting with its default, which could create or terminate VMs.
    Run ``awx.yml`` again to correct existing job templates.
  - Jobs in AWX get settings that are not pushed, and ``lambdafs_project`` reaches the inventory sync.
  - >-
    ``awx.yml`` rejects empty and temporary AWS keys, updates changed secrets, deletes schedules whose setting was removed,
    reports no change after a sync, supports ``--check`` on an empty AWX, and works in a second organization.
  - In AWX, the results of benchmarks and experiments are kept on the driver instead of being deleted with the job.
