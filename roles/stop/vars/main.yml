---
# Ansible validates a role's arguments whatever the tags, so this is also read when NDB is skipped
__stop_ids: >-
  {{ hostvars['localhost'].__stop_unsure | default([]) | selectattr('name', 'eq', inventory_hostname) | map(attribute='id') }}

__stop_vm_tags: [zookeeper, ndb, driver]
__stop_tags: >-
  {{ __stop_vm_tags | intersect(__stop_vm_tags if 'all' in ansible_run_tags else ansible_run_tags)
     | difference(ansible_skip_tags) }}
