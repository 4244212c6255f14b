---
- name: Destroy the containers
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Remove the containers
      containers.podman.podman_container:
        name: "{{ item.name }}"
        state: absent
      loop: "{{ molecule_yml.platforms }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Remove their journals
      ansible.builtin.file:
        path: "{{ molecule_ephemeral_directory }}/journals"
        state: absent

    - name: Remove the network
      containers.podman.podman_network:
        name: "molecule-{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
        state: absent
