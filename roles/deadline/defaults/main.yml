---
deadline_extend: >-
  {{ awx_job_launch_type | default('') != 'scheduled'
     or __lambdafs_scope.playbook | default('') not in ['backup', 'verify'] }}
