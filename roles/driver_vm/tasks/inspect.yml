---
# Other roles use this too: it defines driver_vm_hadoop_home, driver_vm_java_home and the variables derived from them
- name: Plan the driver or client
  lambdafs.cluster._host_plan:
    name: driver_vm
    reuse: true
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _driver_vm_plan
