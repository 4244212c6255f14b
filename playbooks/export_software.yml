---
# Writes a software bundle from running drivers: -e software_export_dir=DIRECTORY
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: export_software
      hosts: [localhost]

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml
  vars:
    state_lock: false

- name: Apply the deadline
  ansible.builtin.import_playbook: plays/stop_after.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

# On every host, so that --limit cannot skip it
- name: Check the export's settings
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: lambdafs.cluster.software_export

- name: Copy the software of the first driver of each file system
  hosts: driver_lambdafs:driver_hopsfs
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false # each driver has to clean up; the next play checks that none failed
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Pack and download the software
      ansible.builtin.import_role:
        name: lambdafs.cluster.software_export
        tasks_from: download.yml
      when: inventory_hostname in _software_export_drivers

- name: Write the software bundle
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tasks:
    - name: Add the archives to the bundle
      ansible.builtin.import_role:
        name: lambdafs.cluster.software_export
        tasks_from: publish.yml
