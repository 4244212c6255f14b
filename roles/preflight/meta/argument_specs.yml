---
argument_specs:
  main:
    short_description: Check the settings and the AWS account before anything is created
    description:
      - Fails the play with one line for each problem, before the first change.
      - Sets the facts C(preflight_images) (tier to C(id), C(name), C(root_device_name), C(architecture) and
        C(root_volume_gib)) and C(preflight_zones) (names of the two Availability Zones).
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options:
      preflight_ubuntu_release:
        type: str
        default: "24.04"
        description:
          - Ubuntu release for VMs that use the official Ubuntu AMI. If empty, the newest LTS release is used.
          - The roles support V(22.04) and V(24.04). Only for AWS.
      preflight_check_rights:
        type: bool
        default: true
        description:
          - Whether to check with the IAM policy simulator that the caller has the permissions of the operator's policy.
          - Also whether to check that new instances can use the region's default EBS encryption key.
          - The check misses permissions that are granted only for specific resources. Turn it off if it is wrong.
          - Only for AWS.
      preflight_check_software:
        type: bool
        default: true
        description:
          - Whether to check that new drivers, clients and HopsFS NameNodes will have their software.
          - The check uses the settings that apply to all hosts. Turn it off if you set archives for single hosts or groups.
          - Only for AWS.
