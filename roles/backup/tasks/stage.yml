---
- name: Require that the backup was checked
  lambdafs.cluster._guard:
    name: restore check
    state: required
    hosts: [localhost]
    action: restore the backup

- name: Require that every data node has ndb_restore
  lambdafs.cluster._guard:
    name: restore install
    state: required
    hosts: "{{ _backup_source.shares | map(attribute='host') }}"
    action: restore the backup

- name: Stage the parts on the data nodes
  connection: ssh
  become: true
  block:
    - name: Check the disks and copy the parts
      lambdafs.cluster._backup_transfer:
        direction: restore
        store: "{{ __backup_source_store }}"
        name: "{{ _backup_source.name }}"
        id: "{{ _backup_source.ndb.id }}"
        node: "{{ item }}"
        checkpoint_bytes: "{{ __backup_target.checkpoint_bytes }}"
        job: "{{ __backup_run }}-stage"
      delegate_to: "{{ item.host }}"
      loop: "{{ _backup_source.shares }}"
      loop_control: &by_host
        label: "{{ item.host }}"

    - name: Verify and unpack the parts
      lambdafs.cluster._ndb_restore_part:
        state: staged
        id: "{{ _backup_source.ndb.id }}"
        data_dir: "{{ item.data_dir }}"
        files: "{{ item.files }}"
        job: "{{ __backup_run }}-stage"
      delegate_to: "{{ item.host }}"
      loop: "{{ _backup_source.shares }}"
      loop_control: *by_host
