---
# Runs before the stored definition is replaced
- name: Report the stored runs that no longer match, and the points that the baseline lacks
  ansible.builtin.debug:
    msg: "{{ __experiment.notices }}"

- name: Keep the definition of the runs that no longer match
  ansible.builtin.copy:
    src: "{{ __experiment.folder }}/experiment.json"
    dest: "{{ __experiment.earlier_tables }}/"
    mode: "0644"
  diff: false
  when: __experiment.earlier_tables | length > 0

- name: Keep the tables and figures of the runs that no longer match
  lambdafs.cluster.experiment_report:
    folders: ["{{ __experiment.folder }}"]
    path: "{{ __experiment.earlier_tables }}"
  diff: false
  when: __experiment.earlier_tables | length > 0
