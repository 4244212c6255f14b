---
- name: Roll back if no data was dropped yet
  when: __backup_phase == 'blocked'
  block:
    - name: Unblock the NameNodes
      ansible.builtin.include_tasks: unblock_namenodes.yml
  rescue:
    - name: Report that the NameNodes stay blocked
      ansible.builtin.debug:
        msg: The NameNodes could not be unblocked.

- name: Remove the staged parts unless they are needed to finish the restore
  ansible.builtin.include_tasks: unstage.yml
  when: __backup_phase != 'dropped'

- name: Report the state of the data
  ansible.builtin.fail:
    msg: "The restore failed, see above. {{ __backup_advice[__backup_phase] }}"
