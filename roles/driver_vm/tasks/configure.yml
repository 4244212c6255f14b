---
- name: Look at what was installed
  ansible.builtin.include_tasks:
    file: look.yml
    apply:
      tags: [driver, configure]
  when: not __driver_vm_found.installed or not __driver_vm_found.java_installed

- name: Configure Hadoop
  ansible.builtin.import_tasks: hadoop.yml

- name: Let drivers into the other VMs
  ansible.builtin.import_tasks: ssh.yml

- name: Write the operator's kubeconfig
  ansible.builtin.include_tasks:
    file: kubeconfig.yml
    apply:
      tags: [driver, configure]
  when: driver_vm_kubeconfig | bool and __driver_vm_is_operators
