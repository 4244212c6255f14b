---
# ansible-playbook -i examples/inventory.yml -u ubuntu -e @vault.yml --ask-vault-pass examples/ndb.yml
# vault.yml sets lambdafs_ndb_password
- name: Deploy the NDB management servers
  hosts: ndb_mgmd
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: lambdafs.cluster.ndb_mgmd

- name: Deploy the NDB data nodes
  hosts: ndb_datanode
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: lambdafs.cluster.ndb_datanode

- name: Deploy the NDB SQL nodes
  hosts: ndb_sql
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: lambdafs.cluster.ndb_sql

# Has no effect until you add data nodes to a running cluster. They start after the SQL nodes have been restarted
- name: Start data nodes that were added to a running cluster
  hosts: ndb_datanode
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Start the new data nodes
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: new_nodes.yml
