---
# Not an entry point, and kept only for compatibility: the collection's playbooks use _scope.yml.
# Rejects any --tags but __whole_tag
- name: Check the tags
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Reject tags that would run only a part
      ansible.builtin.assert:
        that: ansible_run_tags | intersect(['all', __whole_tag | default('all')]) | length > 0
        fail_msg: "Found --tags {{ ansible_run_tags | join(',') }}, expected none, as this playbook has no parts: remove it"
        quiet: true
