---
- name: Gather the state of the data node
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: inspect.yml
    public: true

- name: Record the data node
  ansible.builtin.set_fact:
    __backup_data_node:
      host: "{{ inventory_hostname }}"
      id: "{{ (_ndb_common_own | selectattr('kind', '==', 'datanode') | first).id }}"
      data_dir: "{{ ndb_common_datanode_data_dir }}"
