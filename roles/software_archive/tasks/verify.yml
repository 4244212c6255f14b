---
# For a file on the control node. A download is verified on the host
- name: Compute the checksum of the local software file
  ansible.builtin.stat:
    path: "{{ _software_archive_source }}"
    checksum_algorithm: "{{ _software_archive_checksum.partition(':')[0] }}"
    follow: true
    get_mime: false
    get_attributes: false
  register: __software_archive_local
  connection: local
  delegate_to: localhost
  become: false

- name: Verify the checksum of the local software file
  ansible.builtin.assert:
    that: __software_archive_found == _software_archive_checksum
    fail_msg: >-
      {{ _software_archive_source }} has {{ __software_archive_found }}, expected {{ _software_archive_checksum }}:
      correct {{ _software_archive_setting }} or its checksum
    quiet: true
  vars:
    __software_archive_found: >-
      {{ _software_archive_checksum.partition(':')[0] ~ ':' ~ __software_archive_local.stat.checksum
         if __software_archive_local.stat.checksum is defined else 'no checksum because it is not a readable file' }}
