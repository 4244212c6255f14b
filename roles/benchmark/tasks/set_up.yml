---
- name: Report that the benchmark utility is not installed
  ansible.builtin.debug:
    msg: >-
      {{ benchmark_dir }}/{{ benchmark_jar }} does not exist, so the benchmark utility is not configured;
      set lambdafs_software or driver_vm_benchmark_archive to install it
  when: not __benchmark_installed

- name: Write the utility's configuration and create its output directories
  lambdafs.cluster._vm_files:
    record: true
    files: "{{ __benchmark_setup }}"
  when: __benchmark_installed

- name: Record the key for the teardown
  lambdafs.cluster._record_paths:
    paths: ["{{ __benchmark_key }}", "{{ __benchmark_key }}.pub"]
  when: __benchmark_installed and __benchmark_has_private_home

# The key is not authorized anywhere
- name: Generate the SSH key that the utility loads
  ansible.builtin.command:
    argv: [ssh-keygen, -q, -t, rsa, -b, "3072", -m, PEM, -N, "", -C, "benchmark utility", -f, "{{ __benchmark_key }}"]
    creates: "{{ __benchmark_key }}"
  become: true
  vars:
    ansible_become_user: "{{ lambdafs_ssh_user }}"
  throttle: 1 # the drivers may share the home
  when: __benchmark_installed

- name: Give the key of a former login to the current one
  ansible.builtin.file:
    path: "{{ __benchmark_key }}"
    owner: "{{ lambdafs_ssh_user }}"
    group: "{{ __lambdafs_ssh_group }}"
    follow: false
  when: __benchmark_installed and __benchmark_has_private_home and not ansible_check_mode
