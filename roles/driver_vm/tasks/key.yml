---
- name: Prepare the deployment's SSH key pair
  connection: local
  delegate_to: localhost
  become: false
  run_once: true
  block:
    - name: Create the directory for the deployment's SSH key
      ansible.builtin.file:
        path: "{{ driver_vm_ssh_key | dirname }}"
        state: directory
        mode: "0700"

    - name: Generate the SSH key pair
      ansible.builtin.import_tasks: create_key.yml
      when: driver_vm_ssh_key is not exists

    - name: Read the SSH public key
      ansible.builtin.import_tasks: read_key.yml
