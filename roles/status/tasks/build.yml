---
# Runs on drivers, clients and HopsFS NameNodes
- name: Query the build of Hadoop
  ignore_unreachable: true
  block:
    - name: Identify the build of Hadoop
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: inspect_build.yml
  rescue:
    - name: Report why the build is unknown
      ansible.builtin.debug:
        msg: "The build on {{ inventory_hostname }} is unknown: {{ ansible_failed_result | lambdafs.cluster._failure_text }}"
