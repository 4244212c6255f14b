---
# Runs on the driver after each point, and on the control node at the end
- name: Write the tables and figures
  lambdafs.cluster.experiment_report:
    folders: >-
      {{ [__experiment_folder] + [__experiment_dir] | product(experiment_beside | lambdafs.cluster._as_list) | map('join', '/') }}
    path: "{{ __experiment_folder }}"
    prices: "{{ hostvars['localhost'].aws_prices_found | default(omit) }}"
  register: __experiment_report
  # The measurements continue, and the final report fails for the same reason
  failed_when: __experiment_report is failed and not __experiment_defers_error | default(false)

- name: Print the ratios to the baselines
  ansible.builtin.debug:
    msg: "{{ __experiment_report.ratios if __experiment_result_format == 'yaml' else __experiment_report.ratios.splitlines() }}"
  when: __experiment_report.ratios is defined

- name: Report where the results are
  ansible.builtin.debug:
    msg: >-
      {{ __experiment_report.runs }} runs are in {{ __experiment_folder }}:
      {{ __experiment_report.files | map('relpath', __experiment_folder) | join(', ') }}{{ __experiment_no_figure }}
  when: __experiment_report.ratios is defined

- name: Report why the results so far cannot be drawn
  ansible.builtin.debug:
    msg: "{{ __experiment_report | lambdafs.cluster._failure_text }}"
  when: __experiment_report.ratios is not defined
