---
- name: Create the containers
  hosts: localhost
  gather_facts: false
  tasks:
    # It defines the groups and addresses. A scenario's host_vars and group_vars take precedence over it
    - name: Add the sample inventory to the scenario's inventory
      ansible.builtin.file:
        src: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/examples/inventory.yml"
        dest: "{{ molecule_ephemeral_directory }}/inventory/sample.yml"
        state: link

    - name: Create the network
      containers.podman.podman_network:
        name: "molecule-{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
        subnet: "{{ molecule_yml.platforms[0].ip | ansible.utils.ipsubnet(24) }}"

    - name: Query Podman's cgroup manager
      ansible.builtin.command:
        argv: [podman, info, --format, "{{ '{{' }}.Host.CgroupManager{{ '}}' }}"]
      register: manager
      changed_when: false

    - name: Create the directory of the journals, which outlive a stop
      ansible.builtin.file:
        path: "{{ molecule_ephemeral_directory }}/journals"
        state: directory
        mode: "0755"

    - name: Start the containers
      containers.podman.podman_container:
        name: "{{ item.name }}"
        hostname: "{{ item.name }}"
        image: "{{ item.image }}"
        pull: never
        command: /sbin/init
        systemd: always
        volume: ["{{ molecule_ephemeral_directory }}/journals:/var/log/journal"]
        cap_add: [NET_ADMIN, SYS_PTRACE] # root of a VM has them, and ss --kill and needrestart need them
        network: "molecule-{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
        ip: "{{ item.ip }}"
        # In podman's common cgroup, all containers share the CPU weight of a single process
        cgroup_parent: "{{ '/' if manager.stdout == 'cgroupfs' else omit }}"
        state: started
      loop: "{{ molecule_yml.platforms }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Wait until systemd is up
      ansible.builtin.command:
        argv: [podman, exec, "{{ item.name }}", systemctl, is-system-running, --wait]
      loop: "{{ molecule_yml.platforms }}"
      loop_control:
        label: "{{ item.name }}"
      changed_when: false
