---
# Runs on a driver, with __experiment_workspace_state
- name: Create, reset or delete the experiment's directory in the file system
  lambdafs.cluster._hopsfs_workspace:
    path: "{{ __experiment_workspace.path }}"
    levels: "{{ __experiment_workspace.levels }}"
    width: "{{ __experiment_workspace.width }}"
    state: "{{ __experiment_workspace_state }}"
    environment: "{{ _driver_vm_plan.environment }}"
    login_ca: "{{ file_system_sql_ca | default('', true) }}"
  become: true
  register: __experiment_namespace
  failed_when: __experiment_namespace is failed and not __experiment_defers_error | default(false)
