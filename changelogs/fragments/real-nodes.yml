---
minor_changes:
  - >-
    lab - ``LAMBDAFS_LAB_NODES=real`` runs the real OpenWhisk chart on real kubelets, with the published images or the OCI
    archives in ``LAMBDAFS_LAB_IMAGES``.
