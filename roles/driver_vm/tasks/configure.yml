---
- name: Locate the newly installed Hadoop and Java
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [driver, configure]
  when: __driver_vm_steps.hadoop and not (_driver_vm_found.installed and _driver_vm_found.java_installed)

- name: Configure Hadoop
  ansible.builtin.include_tasks:
    file: hadoop.yml
    apply:
      tags: [driver, configure]
  when: __driver_vm_steps.hadoop

- name: Configure SSH access from the drivers to the other hosts
  ansible.builtin.import_tasks: ssh.yml
  when: __driver_vm_steps.ssh

- name: Configure kubectl on the driver
  ansible.builtin.include_tasks:
    file: kubeconfig.yml
    apply:
      tags: [driver, configure]
  when: __driver_vm_steps.kubeconfig
