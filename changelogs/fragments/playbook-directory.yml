---
minor_changes:
  - accelerator - supports ansible-core 2.20 and 2.21.
  - experiment.yml - rejects a faulty experiment file before the preflight checks.
  - site.yml - a run without the accelerator takes less time.
bugfixes:
  - playbooks - settings in ``playbooks/group_vars`` and paths based on ``playbook_dir`` work again, as they did in 0.1.0.
