---
# Runs on the control node before instances are created. Needs the results of the role preflight
# Each file system is planned separately, because a user's settings may depend on driver_vm_system
- name: Select the software archives for each file system
  lambdafs.cluster._host_plan:
    name: driver_vm_sources
    inputs:
      recorded: "{{ __lambdafs_software_tags | default({}) }}"
      bundle_plans: "{{ __driver_vm_plan_names }}"
  register: __driver_vm_planned
  loop: [lambdafs, hopsfs]
  loop_control:
    loop_var: driver_vm_system

- name: Check that new instances will have the software of λFS and HopsFS
  lambdafs.cluster._software_preflight_info:
    region: "{{ lambdafs_region }}"
    tiers: "{{ _preflight_tiers }}"
    images: "{{ preflight_images }}"
    instances: "{{ _preflight_account.resources.instances | default([]) }}"
    published_images: "{{ _preflight_software_images }}"
    visible_images: "{{ _preflight_visible_images if _preflight_visible_images is not none else omit }}"
    account_problems: "{{ _preflight_account.problems | default([]) }}"
    sources: "{{ __driver_vm_planned.results | items2dict('system', 'software') }}"
    install_method: "{{ driver_vm_install_method }}"
    jdk: "{{ driver_vm_jdk }}"
    jdk_package: "{{ driver_vm_jdk_package }}"
    library_path: "{{ driver_vm_library_path }}"
    finds_namenode_jar: "{{ lambdafs_eks | bool and eks_openwhisk_namenode_jar | default('', true) in ['', 'none'] }}"
    runs_basic_test: "{{ lambdafs_eks | bool and file_system_basic_test | default('auto') != 'never' }}"
