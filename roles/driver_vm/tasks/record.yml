---
# Runs on the control node, once the drivers have the selected software
- name: Select the software to record
  lambdafs.cluster._host_plan:
    name: driver_vm_record
    inputs:
      recorded: "{{ __lambdafs_software_tags | default({}) }}"
      bundle_plans: "{{ __driver_vm_plan_names }}"
  register: __driver_vm_record

- name: Record the deployment's software
  lambdafs.cluster._deployment_software:
    region: "{{ lambdafs_region }}"
    store: "{{ __lambdafs_records }}"
    files: "{{ __driver_vm_record.files }}"
    known_tags: "{{ __lambdafs_software_tags }}"
  no_log: true # a URL may have a login
