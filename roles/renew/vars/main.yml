---
# The account as an SQL node has reported it
__renew_account: >-
  {{ groups['all'] | map('extract', hostvars) | map(attribute='_ndb_sql_account', default={}) | select | first
     | default({'exists': false}) }}
__renew_not_after: "{{ (_eks_openwhisk_certificate_info | default({})).not_after | default('') }}"
__renew_soon: "{{ '%Y%m%d%H%M%SZ' | strftime(now().timestamp() + renew_certificate_days | int * 86400, utc=true) }}"

# `interrupted` means that a new secret was generated, but not all of its users have it yet
__renew_found:
  certificate:
    exists: "{{ __renew_not_after | length > 0 }}"
    user_supplied: "{{ _eks_openwhisk_own_certificate | default(false) }}"
    interrupted: "{{ _eks_openwhisk_renewing | default(false) }}"
    due: "{{ __renew_not_after < __renew_soon }}"
    state: >-
      OpenWhisk API certificate expires on
      {{ [__renew_not_after[:4], __renew_not_after[4:6], __renew_not_after[6:8]] | join('-') }}
    setting: eks_openwhisk_tls_certificate_file
  namenode_key:
    exists: "{{ __renew_not_after | length > 0 }}"
    user_supplied: false
    interrupted: "{{ 'namenode_key' in _state_unfinished.rotating | default([]) }}"
    due: false
    state: key of the λFS NameNodes does not expire
  ndb_password:
    exists: "{{ __renew_account.exists }}"
    user_supplied: "{{ lambdafs_ndb_password is truthy }}"
    interrupted: "{{ __renew_account.old_valid | default(false) or not __renew_account.is_current | default(true) }}"
    due: "{{ __renew_account.age_days | default(0) >= renew_password_days | int }}"
    state: NDB password of the file systems is {{ __renew_account.age_days | default(0) }} days old
    setting: lambdafs_ndb_password
  ssh_key:
    exists: "{{ _driver_vm_key_stat.stat.exists }}"
    user_supplied: "{{ driver_vm_ssh_key | lambdafs.cluster._local_path != __lambdafs_state_dir ~ '/vm_ssh_key' }}"
    interrupted: "{{ _driver_vm_key_renewing }}"
    due: false
    state: SSH key pair of drivers and clients does not expire
    setting: driver_vm_ssh_key
__renew_plan: "{{ __renew_found | lambdafs.cluster._renewal_plan(renew_now | lambdafs.cluster._as_list) }}"
