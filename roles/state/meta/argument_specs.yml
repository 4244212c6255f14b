---
argument_specs:
  main:
    short_description: Load and lock the state of a deployment
    description:
      - Synchronizes C(lambdafs_state_dir) with the shared store, if one is set, and locks out other runs until this one ends.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.2.0
    options:
      state_lock:
        type: bool
        default: true
        description: Whether this run changes the deployment, and therefore takes the lock.
  identity:
    short_description: Check that the state directory belongs to the deployment
    description:
      - Prints the account and region, and fails if C(lambdafs_state_dir) belongs to another deployment.
  claim:
    short_description: Bind the state directory to a deployment that does not exist yet
    description:
      - Records the account, region, project and name in C(lambdafs_state_dir).
  save:
    short_description: Save the state to the shared store
    description:
      - Uploads new and changed files of the state directory, so that they are not lost with this control node.
  forget:
    short_description: Delete the state of a deployment from the shared store
    description:
      - Deletes the deployment's parameters.
