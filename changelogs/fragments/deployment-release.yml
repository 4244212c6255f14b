minor_changes:
  - A deployment records the release that configured it. From this release on, an older one changes nothing without
    ``-e confirm_downgrade=<cluster name>``. ``status.yml``, ``support_bundle.yml``, ``stop.yml`` and ``teardown.yml``
    always work.
bugfixes:
  - If the deployment did not exist, ``stop.yml`` succeeded with a cost of $0.00, and ``start.yml`` created a new one.
    Playbooks that need a deployment now fail and list the others in the region. ``status.yml`` and ``teardown.yml`` list
    them in a warning.
