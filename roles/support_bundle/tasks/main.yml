---
- name: Build the status report
  timeout: "{{ support_bundle_timeout }}"
  block:
    - name: Print the status
      ansible.builtin.import_role:
        name: lambdafs.cluster.status
  rescue:
    - name: Record why the status is incomplete
      ansible.builtin.set_fact:
        __support_bundle_problems: "{{ __support_bundle_problems + [ansible_failed_result | lambdafs.cluster._failure_text] }}"

- name: Name the archive
  ansible.builtin.set_fact:
    __support_bundle_path: >-
      {{ __support_bundle_directory }}/{{ lambdafs_cluster_name }}-support-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}.tar.gz

- name: Remove the secrets and write the archive
  lambdafs.cluster._support_bundle:
    path: "{{ __support_bundle_path }}"
    state_dir: "{{ __lambdafs_state_dir }}"
    max_bytes: "{{ __support_bundle_bytes }}"
    registered: __support_bundle_found
    status: "{{ _status_report | default({}) }}"
    problems: "{{ __support_bundle_problems }}"
    collections: >-
      {{ dict(__support_bundle_collections
              | zip(query('community.general.collection_version', *__support_bundle_collections))) }}
  register: __support_bundle_written

- name: Print the path of the archive and what it lacks
  ansible.builtin.debug:
    msg:
      archive: "{{ 'not written in check mode' if ansible_check_mode else __support_bundle_path }}"
      missing: "{{ __support_bundle_written.missing }}"
