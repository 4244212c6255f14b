---
# The plan's keyring is /etc/apt/keyrings/mysql.asc
# MySQL's repository key expires every two years, and is then published again under another name
- name: Install a valid MySQL repository key
  when: not ansible_check_mode and not _ndb_common_plan.has_valid_key
  block:
    - name: Record the key's files for the teardown
      lambdafs.cluster._record_paths:
        paths: ["{{ _ndb_common_plan.keyring }}", "{{ _ndb_common_plan.keyring }}.new"]

    - name: Download the MySQL repository key
      lambdafs.cluster._download:
        url: "{{ __ndb_common_key_url }}"
        setting: ndb_common_apt_key
        dest: "{{ _ndb_common_plan.keyring }}.new"
        owner: root
        group: root
        mode: "0644"
      register: __ndb_common_key
      retries: 3
      delay: 5
      until: __ndb_common_key is succeeded
      changed_when: false

    - name: Read the downloaded key with GnuPG
      ansible.builtin.command:
        argv: [gpg, --show-keys, --with-colons, "{{ _ndb_common_plan.keyring }}.new"]
      register: __ndb_common_downloaded
      changed_when: false

    - name: Check the fingerprint and the expiry of the repository key
      ansible.builtin.assert:
        that: __ndb_common_problems | length == 0
        fail_msg: "{{ __ndb_common_problems | join }}"
        quiet: true
      vars:
        __ndb_common_problems: >-
          {{ __ndb_common_downloaded.stdout | lambdafs.cluster._repository_key_problems(
               ndb_common_apt_key_fingerprint, ndb_common_apt_key, ndb_common_apt_repository) }}

    - name: Install the MySQL repository key
      ansible.builtin.copy:
        src: "{{ _ndb_common_plan.keyring }}.new"
        dest: "{{ _ndb_common_plan.keyring }}"
        remote_src: true
        owner: root
        group: root
        mode: "0644"
