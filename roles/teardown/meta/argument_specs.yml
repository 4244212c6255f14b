---
argument_specs:
  main:
    short_description: Remove a deployment
    description:
      - Deletes all AWS resources that have the tags of a deployment, and no others, then verifies that none remain.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options:
      teardown_confirm:
        type: str
        default: "{{ confirm_teardown | default('') }}"
        description:
          - Name of the deployment, as a confirmation. Without it nothing is deleted.
          - Pass it on the command line as C(-e confirm_teardown=<cluster name>). Only for AWS.
      teardown_wait_timeout:
        type: int
        default: 1800
        description:
          - How long to wait, in seconds, for the deletion of instances, NAT gateways, Auto Scaling groups, and the EKS
            cluster with its node groups. Only for AWS.
      teardown_release_timeout:
        type: int
        default: 1200
        description:
          - How long to wait, in seconds, for a resource that is still in use to be released. Only for AWS.
      teardown_state_files:
        type: list
        elements: str
        default:
          - .synced.json
          - eks_token
          - eks_token.json
          - known_hosts
          - kubeconfig
          - namenode
          - ndb_config.ini
          - ndb_password
          - offers.json
          - openwhisk
          - prices.json
          - restart_ndb
          - restart_zookeeper
          - ssh_config
          - ssh_config.pub
          - status.json
          - vm_ssh_key
          - vm_ssh_key.earlier
          - vm_ssh_key.pub
          - deployment.json
        description:
          - Files and directories in C(lambdafs_state_dir) that are deleted with the deployment. Only for AWS.
