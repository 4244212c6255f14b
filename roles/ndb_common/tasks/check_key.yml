---
# Changes nothing, and needs no GnuPG. A failed download is ignored, because the control node may have no route to the
# VMs' mirror. apt_key.yml checks the key again on each VM
- name: Fetch the MySQL repository key
  lambdafs.cluster._download:
    url: "{{ ndb_common_apt_key }}"
    setting: ndb_common_apt_key
  register: __ndb_common_published_key
  failed_when: false

- name: Fetch the renewals of an expired MySQL repository key
  lambdafs.cluster._download:
    url: "{{ ndb_common_apt_key | lambdafs.cluster._key_url_of_year(item) }}"
    setting: ndb_common_apt_key
  loop: "{{ ndb_common_apt_key | lambdafs.cluster._key_renewal_years(__ndb_common_published_key.content | default('')) }}"
  register: __ndb_common_renewals
  failed_when: false

- name: Check that the MySQL repository key is valid
  ansible.builtin.assert:
    that: __ndb_common_problems | length == 0
    fail_msg: "{{ __ndb_common_problems | join }}"
    quiet: true
  vars:
    __ndb_common_problems: >-
      {{ __ndb_common_published_key.content | lambdafs.cluster._gpg_key_listing
         | lambdafs.cluster._repository_key_problems(
             ndb_common_apt_key_fingerprint, ndb_common_apt_key, ndb_common_apt_repository) }}
  when: __ndb_common_published_key.content is defined and __ndb_common_key_url == ndb_common_apt_key
