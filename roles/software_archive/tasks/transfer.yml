---
- name: Record the software's paths for the teardown
  lambdafs.cluster._record_paths:
    paths: >-
      {{ [__software_archive_path, __software_archive_staging] if __software_archive_path is defined
         else [_software_archive_dest] }}
    checksum: "{{ '' if __software_archive_path is defined else _software_archive_checksum }}"

# Installs a single file as _software_archive_dest, or the archive for unpack.yml
- name: Copy the software to the host
  ansible.builtin.copy:
    src: "{{ _software_archive_source }}"
    dest: "{{ __software_archive_path | default(_software_archive_dest) }}"
    owner: root
    group: root
    mode: "{{ _software_archive_mode | default('0644') }}"
  when: not __software_archive_is_url

- name: Download the software
  lambdafs.cluster._download:
    url: "{{ _software_archive_source }}"
    setting: "{{ _software_archive_setting }}"
    dest: "{{ __software_archive_path | default(_software_archive_dest) }}"
    checksum: "{{ _software_archive_checksum }}"
    owner: root
    group: root
    mode: "{{ _software_archive_mode | default('0644') }}"
  register: __software_archive_download
  retries: 3
  delay: 5
  until: __software_archive_download is succeeded
  when: __software_archive_is_url
