---
# Other roles use this too: it defines driver_vm_hadoop_home, driver_vm_java_home and the variables derived from them
- name: Plan the driver or client
  lambdafs.cluster._host_plan:
    name: driver_vm
    check: "{{ __driver_vm_preflight | default(false) }}"
    files:
      profile: {template: lambdafs.sh.j2, path: /etc/profile.d/lambdafs.sh}
    inputs:
      recorded: "{{ __lambdafs_software_tags | default({}) }}"
      bundle_plans: "{{ __driver_vm_plan_names }}"
      # If the earlier plan found everything installed for the same settings, the host is not inspected again
      earlier_plan: "{{ __driver_vm_earlier_plan | default(_driver_vm_plan) | default({}) }}"
      # ssh_plan() in plugins/module_utils/file_system/driver_ssh.py builds config and known_hosts_lambdafs beside this key
      ssh_identity: "{{ driver_vm_ssh_identity }}"
      ssh_group: "{{ __lambdafs_ssh_group }}"
      state_dir: "{{ __lambdafs_state_dir }}"
      on_aws: "{{ __lambdafs_on_aws }}"
  register: _driver_vm_plan
