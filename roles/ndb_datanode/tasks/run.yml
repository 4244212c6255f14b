---
# Everything but the installation, which may be done for several tiers at once before
- name: Start
  ansible.builtin.import_tasks: start.yml

- name: Finish
  ansible.builtin.import_tasks: finish.yml
