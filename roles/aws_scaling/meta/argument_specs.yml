---
argument_specs:
  main:
    version_added: 0.1.0
    short_description: Manage the Auto Scaling groups of the clients and HopsFS NameNodes
    description:
      - Creates the launch template and the Auto Scaling group of each tier, and scales each group to its count.
      - Requires the C(preflight_images) fact, which the C(preflight) role sets, the network of the C(aws_network) role and
        the key pair of the C(aws_compute) role.
      - Reports the VMs with an outdated launch template, and replaces those of the tiers in O(aws_scaling_refresh).
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: &options
      aws_scaling_timeout:
        type: int
        default: 900
        description:
          - How long to wait, in seconds, for the VMs of a group to enter service or terminate. Only for AWS.
      aws_scaling_refresh:
        type: list
        elements: str
        choices: [client_lambdafs, client_hopsfs, namenode_hopsfs]
        default: []
        description:
          - Tiers whose VMs are replaced if their launch template is outdated. Only for AWS.
      aws_scaling_refresh_timeout:
        type: int
        default: 3600
        description:
          - How long to wait, in seconds, for the instance refresh of a group. Only for AWS.
      aws_scaling_refresh_min_healthy_percentage:
        type: int
        default: 90
        description:
          - Percentage of a group, from 0 to 100, that stays in service during an instance refresh. At least one VM is
            replaced at a time. Only for AWS.
  preflight:
    version_added: 0.1.0
    short_description: Check the settings against the existing Auto Scaling groups
    description:
      - Lists the launch templates and Auto Scaling groups and plans the changes. Changes nothing.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: *options
  refresh:
    version_added: 0.1.0
    short_description: Replace the VMs with an outdated launch template
    description:
      - Starts an instance refresh for each tier in O(aws_scaling_refresh) that has such VMs, and waits for it to finish.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: *options
  stop:
    version_added: 0.2.0
    short_description: Scale the Auto Scaling groups to zero
    description:
      - Records each group's size in a tag. The C(main) entry point restores that size.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: *options
