---
argument_specs:
  main:
    short_description: Stop a deployment some time after the last playbook (internal)
    description:
      - Applies C(lambdafs_stop_after), and keeps moving the deadline until the playbook ends.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.3.0
    options:
      deadline_extend:
        type: bool
        description:
          - Whether this run moves the deadline. If not, it starts a timer only if none is running.
          - The default is V(false) for a backup or verification that a schedule of AWX has launched, and otherwise V(true).
