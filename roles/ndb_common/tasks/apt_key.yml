---
# MySQL's repository key expires every two years and is then republished. With an expired key, APT cannot update its cache
- name: Install a valid MySQL repository key
  when:
    - not ansible_check_mode
    - _ndb_common_server.apt_key | length > 0 or __ndb_common_new_repository | default(false)
    - _ndb_common_server.apt_key is not search(__ndb_common_valid_key, multiline=true)
  block:
    - name: Download the MySQL repository key
      ansible.builtin.get_url:
        url: "{{ ndb_common_apt_key }}"
        dest: "{{ __ndb_common_keyring }}.new"
        force: true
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
        argv: [gpg, --show-keys, --with-colons, "{{ __ndb_common_keyring }}.new"]
      register: __ndb_common_downloaded
      changed_when: false

    - name: Check the fingerprint of the repository key
      ansible.builtin.assert:
        that: __ndb_common_found == [ndb_common_apt_key_fingerprint]
        fail_msg: >-
          {{ ndb_common_apt_key }} holds the keys {{ __ndb_common_found | join(', ') }}, expected
          {{ ndb_common_apt_key_fingerprint }} only: check whether MySQL has changed its key
        quiet: true
      vars:
        # Each primary key (pub) is followed by its fingerprint (fpr), as GnuPG's doc/DETAILS describes
        __ndb_common_found: >-
          {{ __ndb_common_downloaded.stdout | regex_findall('^pub:[^\n]*\nfpr:+([0-9A-F]{40}):', multiline=true) }}

    - name: Check that the repository key is not expired or revoked
      ansible.builtin.assert:
        that: __ndb_common_downloaded.stdout is search(__ndb_common_valid_key, multiline=true)
        fail_msg: >-
          {{ ndb_common_apt_key }} has expired or is revoked, expected the key that MySQL uses now:
          set ndb_common_apt_key to its URL at {{ ndb_common_apt_repository | dirname }}
        quiet: true

    - name: Install the MySQL repository key
      ansible.builtin.copy:
        src: "{{ __ndb_common_keyring }}.new"
        dest: "{{ __ndb_common_keyring }}"
        remote_src: true
        owner: root
        group: root
        mode: "0644"
