---
security_fixes:
  - >-
    ``awx.yml`` no longer stores secrets in AWX's inventory: passwords in ``awx_settings``, the Docker Hub token in
    ``eks_openwhisk_values`` and other secret parts of settings go into credentials. Run it again, with the token of a
    system administrator if it asks for one. It names the secrets that it removes; replace those, because AWX's activity
    stream keeps them. A password in ``awx_project_url`` is rejected; use ``awx_project_credential``.
minor_changes:
  - Any setting from Ansible Vault now reaches AWX's jobs, through a credential.
  - With ``deadline_extend=false``, a run does not move the deadline of ``lambdafs_stop_after``. Use it in cron jobs.
bugfixes:
  - An AWX job that launches VMs no longer fails with "The inventory still lacks" after waiting for its stored inventory.
  - AWX's workflow ``start`` fails if the deployment does not exist, instead of creating it. Run ``awx.yml`` again.
  - Backups and verifications that AWX schedules no longer move the deadline, which kept a deployment running.
  - >-
    ``awx.yml`` syncs the project again if its last sync failed or a job template is missing, instead of failing with
    "Playbook not found".
  - A failed AWX job names the job template or workflow to launch, instead of commands with the job's temporary files.
  - The IAM roles of EKS are created with ``lambdafs_region``, so that the environment needs no region.
