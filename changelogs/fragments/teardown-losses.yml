---
breaking_changes:
  - >-
    teardown - your own tables, and on AWS the results of AWX jobs, are deleted only if ``confirm_data_loss`` names them. So is
    an SQL node or driver that cannot be inspected, as in a stopped deployment. The rejected run prints the option. Run
    ``awx.yml`` again to add it to the survey.
minor_changes:
  - teardown - the plan gives the age of the newest backup.
bugfixes:
  - teardown - on your own machines, the plan listed your InnoDB tables as staying, although they were unusable afterwards.
  - teardown - an IAM role stays while somebody else's instance or instance profile uses it, and the plan names it.
