---
# For other roles too: driver_vm_hadoop_home, driver_vm_java_home and what follows from them are known afterwards
- name: Look at this VM, unless this run saw that it has all that these settings ask for
  ansible.builtin.include_tasks:
    file: look_at_vm.yml
    apply:
      tags: [always]
  when: >-
    not (__driver_vm_complete | default(false))
    or __driver_vm_found.asked | combine(__driver_vm_question) != __driver_vm_found.asked
