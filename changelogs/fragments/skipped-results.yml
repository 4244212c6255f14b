---
bugfixes:
  - >-
    experiment.yml - an experiment with client VMs that skips a system, such as ``systems: [lambdafs]``, no longer fails after its
    last run. It draws the figure and removes the client VMs.
  - >-
    running_costs callback - ``start.yml``, ``scale.yml``, ``experiment.yml``, ``upgrade.yml`` and ``renew.yml`` print the cost
    report when they fail, as ``site.yml`` does.
