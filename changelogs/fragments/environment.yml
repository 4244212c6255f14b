---
minor_changes:
  - >-
    ``make venv`` downloads Python 3.14 from conda-forge if the system lacks it, as Debian 12 and 13 do. It needs the
    packages ``python3`` and ``zstd`` for that.
  - In ``.venv`` and in the execution environment, commands no longer print a warning that DSA is deprecated.
breaking_changes:
  - >-
    The locks have the current urllib3 and Kubernetes client, and preflight accepts them. They reject your own Kubernetes
    cluster if its certificates lack key identifiers or a key usage. The error names the remedies.
  - The collection requires kubernetes.core 6.6, because earlier versions do not fully support Helm 4.
bugfixes:
  - >-
    The execution environment could not be built, because amazon.aws requires aiobotocore. The image now also has the locked
    versions of the libraries, and no second copy of the collections.
  - >-
    With a Python or ansible-core that is too old, a playbook reported a missing role or an unreadable inventory. It now
    names the versions and the command that updates them.
  - >-
    ``status.yml`` omitted OpenWhisk without a message in an AWX job, and on any other control node that had not run
    ``site.yml``. The jobs that need OpenWhisk, such as ``verify`` and ``benchmark``, failed.
    They now write the missing kubeconfig.
  - >-
    ``status.yml`` reported a deployment of only λFS or only HopsFS as degraded, because the other database was not formatted.
  - >-
    ``eks_openwhisk_namenode_jar`` failed with "Permission denied" for a jar below ``/root`` on the control node.
