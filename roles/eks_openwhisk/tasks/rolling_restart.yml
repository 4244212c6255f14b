---
# Restarts the controllers and invokers that started before eks_openwhisk_restart_asked, one at a time
- name: Find the OpenWhisk release and its API
  ansible.builtin.import_tasks: find.yml

- name: Wait for the OpenWhisk API to respond
  ansible.builtin.import_tasks: wait_for_api.yml

- name: Invoke a test action before the first restart
  ansible.builtin.import_tasks: test_action.yml

- name: Restart controllers, then invokers
  ansible.builtin.import_tasks: renew.yml
  vars:
    __eks_openwhisk_restarting: ["{{ __eks_openwhisk_controller }}", "{{ __eks_openwhisk_invoker }}"]
