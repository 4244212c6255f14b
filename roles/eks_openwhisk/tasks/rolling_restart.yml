---
# Restarts the controllers, schedulers and invokers that started before eks_openwhisk_restart_asked, one at a time
- name: Find the OpenWhisk release and its API
  ansible.builtin.import_tasks: find.yml

- name: Check the Helm release
  ansible.builtin.include_tasks: check_release.yml
  when: __eks_openwhisk_has_cluster

- name: Restart the pods that do not recover by themselves
  ansible.builtin.import_tasks: recover.yml

- name: Check that OpenWhisk's database is not empty
  ansible.builtin.assert:
    that: not __eks_openwhisk_found_empty
    fail_msg: "OpenWhisk's CouchDB is empty, expected its databases; run site.yml, which initializes it"
    quiet: true

- name: Check whether OpenWhisk runs any action
  lambdafs.cluster.whisk_probe:
    api_host: "{{ lambdafs_openwhisk_api_host }}"
    auth: "{{ __eks_openwhisk_keys.system }}"
    ca_file: "{{ __eks_openwhisk_ca }}"
    timeout: "{{ [eks_openwhisk_probe_timeout | int, 60] | min }}"
  register: __eks_openwhisk_first_probe
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
  failed_when: false # a broken OpenWhisk has no service to protect, so its pods are restarted without a test in between
  when: not ansible_check_mode

- name: Require that every invoker is healthy before and after each restart
  ansible.builtin.include_tasks: "{{ __eks_openwhisk_step }}"
  loop: &probe [wait_for_api.yml, test_action.yml]
  loop_control: &step
    loop_var: __eks_openwhisk_step
  when: __eks_openwhisk_first_probe.probe is defined

- name: Restart controllers, then schedulers, then invokers
  ansible.builtin.import_tasks: renew.yml
  vars:
    __eks_openwhisk_restarting:
      - "{{ lambdafs_openwhisk_release }}-controller"
      - "{{ lambdafs_openwhisk_release }}-scheduler"
      - "{{ __eks_openwhisk_invoker }}"

- name: Require that the restart has repaired OpenWhisk
  ansible.builtin.include_tasks: "{{ __eks_openwhisk_step }}"
  loop: *probe
  loop_control: *step
  when: __eks_openwhisk_first_probe.probe is not defined
