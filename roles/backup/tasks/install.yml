---
# On the VMs of the data nodes
- name: Install ndb_restore
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: install.yml
    public: true
  vars:
    ndb_common_programs: [ndb_restore]

- name: Fail if the image lacks ndb_restore and may not be extended
  ansible.builtin.fail:
    msg: ndb_restore is not on {{ inventory_hostname }}, expected it for a restore; set ndb_common_install_method to auto
  when: _ndb_common_plan.server.method == 'preinstalled' and _ndb_common_plan.server.missing | length > 0

- name: Record the path of ndb_restore
  ansible.builtin.set_fact:
    __backup_program: "{{ _ndb_common_plan.server.paths.ndb_restore }}"

- name: Record that the data node has ndb_restore
  lambdafs.cluster._guard:
    name: restore install
    state: passed
