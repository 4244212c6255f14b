---
# AWX deletes a job's files when it ends
- name: Copy the results to the driver
  ansible.builtin.copy:
    src: "{{ __benchmark_to_keep }}/"
    dest: "{{ __benchmark_kept }}/"
    mode: "0644"
    directory_mode: "0755"
  connection: ssh
  delegate_to: "{{ __benchmark_keeper }}"
  become: false

- name: Report where the results are kept
  ansible.builtin.debug:
    msg: >-
      The results are kept in {{ __benchmark_location }} until that VM is deleted. Fetch them with scp -r, as
      docs/access.md shows

- name: Publish the location as an artifact of the job
  ansible.builtin.set_stats:
    data:
      benchmark_results: "{{ __benchmark_location }}"
    aggregate: false
