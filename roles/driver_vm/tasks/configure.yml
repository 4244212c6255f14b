---
- name: Locate the newly installed Hadoop and Java
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [driver, configure]
  when: not _driver_vm_found.installed or not _driver_vm_found.java_installed

- name: Configure Hadoop
  ansible.builtin.import_tasks: hadoop.yml

- name: Configure SSH access from the drivers to the other hosts
  ansible.builtin.import_tasks: ssh.yml

- name: Configure kubectl on the driver
  ansible.builtin.include_tasks:
    file: kubeconfig.yml
    apply:
      tags: [driver, configure]
  when: driver_vm_kubeconfig | bool and __driver_vm_is_operators
