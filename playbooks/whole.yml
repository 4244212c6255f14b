---
# Before a playbook that has no parts to choose from; __whole_tag is the tag that all of it has, if any
- name: Check the tags
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [always]
  tasks:
    - name: Refuse to run a part
      ansible.builtin.assert:
        that: ansible_run_tags | intersect(['all', __whole_tag | default('all')]) | length > 0
        fail_msg: "Found --tags {{ ansible_run_tags | join(',') }}, expected none, since this playbook has no parts: leave it out"
        quiet: true
