---
minor_changes:
  - Cost estimates include the surcharge of EKS for a Kubernetes version in extended support.
  - The README's quick start deploys the ``trial`` size, and ``docs/reference.md`` lists every setting.
  - The control node no longer needs the Python package ``rich``.
  - In a checkout, ``make bench`` compares with another commit only if ``BASE`` names one.
bugfixes:
  - A first run no longer prints a warning about ``remote_tmp``, and the callback ``changes`` omits that of ``iam_role``.
  - In a checkout, ``make test`` passes without Podman.
