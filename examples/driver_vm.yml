---
# ansible-playbook -i examples/inventory.yml -u ubuntu -e @vault.yml --ask-vault-pass examples/driver_vm.yml
# vault.yml sets lambdafs_ndb_password. Unless the hosts already have Hadoop, also set lambdafs_software to a software bundle
- name: Configure drivers and clients
  hosts: driver_lambdafs:client_hopsfs
  become: true
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    # Drivers check host keys strictly when they log in to the other hosts
    - name: Read the SSH host key
      ansible.builtin.slurp:
        src: /etc/ssh/ssh_host_ed25519_key.pub
      register: host_key

    - name: Record the SSH host keys on the control node
      delegate_to: localhost
      become: false
      throttle: 1
      block:
        - name: Create the state directory
          ansible.builtin.file:
            path: "{{ lambdafs_state_dir }}"
            state: directory
            mode: "{{ omit if lambdafs_state_dir | expanduser is directory else '0700' }}"

        - name: Add the SSH host key to known_hosts
          ansible.builtin.known_hosts:
            path: "{{ lambdafs_state_dir }}/known_hosts"
            name: "{{ instance_id }}"
            key: "{{ instance_id }} {{ host_key.content | b64decode }}"
  roles:
    - role: lambdafs.cluster.driver_vm
