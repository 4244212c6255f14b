---
# Other roles use this too: it defines driver_vm_hadoop_home, driver_vm_java_home and the variables derived from them
- name: Inspect the installed software unless it is known to be complete
  ansible.builtin.include_tasks:
    file: inspect_vm.yml
    apply:
      tags: [always]
  when: >-
    not (_driver_vm_complete | default(false))
    or _driver_vm_found.asked | combine(__driver_vm_query) != _driver_vm_found.asked
