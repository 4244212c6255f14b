---
# Runs on the driver of _experiment_system
- name: Measure one system
  block:
    - name: Prepare and measure the remaining points
      ansible.builtin.include_tasks: series.yml
      when: __experiment_part.sizes | length > 0 # an attempt can lose its connection after the last run
  rescue: &save_error
    - name: Save the error until the deployment is restored
      ansible.builtin.set_fact:
        __experiment_problem: >-
          {{ __experiment_problem ~ '; ' if __experiment_problem | default('') else '' }}{{ _experiment_system }}:
          {{ ansible_failed_result | lambdafs.cluster._failure_text }}

- name: Restore the namespace for the next system
  block:
    - name: Delete the variants' software
      ansible.builtin.include_tasks: unstage.yml
      when: __experiment_platform == 'lambdafs' and __experiment_uploads | length > 0
    - name: Delete the experiment's directory
      ansible.builtin.import_tasks: workspace.yml
      vars:
        __experiment_workspace_state: absent
  rescue: *save_error
