---
# The cluster according to the inventory. It needs no facts and no plan, so --limit works
_ndb_common_nodes: >-
  {{ {'mgmd': ndb_common_mgmd_hosts, 'datanode': ndb_common_datanode_hosts, 'sql': ndb_common_sql_hosts}
     | lambdafs.cluster._describe_nodes(hostvars) }}
_ndb_common_connectstring: >-
  {{ _ndb_common_nodes | selectattr('kind', '==', 'mgmd') | map(attribute='host')
     | map('regex_replace', '$', ':' ~ ndb_common_mgmd_port) | join(',') }}
_ndb_common_own: "{{ _ndb_common_nodes | selectattr('name', '==', inventory_hostname) }}"

_ndb_common_client_file:
  copy: "{{ role_path }}/../../plugins/module_utils/ndb/management.py"
  path: /usr/local/lib/lambdafs/ndb_management.py
# site.yml continues what upgrade.yml has begun, because only site.yml repairs a node that is down
_ndb_common_upgrading: >-
  {{ ndb_common_upgrade | bool if hostvars['localhost'].__lambdafs_scope is not defined
     else hostvars['localhost'].__lambdafs_scope.playbook == 'upgrade'
          or 'ndb' in hostvars['localhost']._state_unfinished.upgrading | default([]) }}
# The variables that may hold a host's NDB plan. _ndb_common_plan is first, because it is the newest after an installation
_ndb_common_plan_names: [_ndb_common_plan, _ndb_mgmd_plan, _ndb_datanode_plan, _ndb_sql_plan]

# The host and the packages that repository.yml checks. new_hosts.yml overrides both for a VM that does not exist yet
__ndb_common_host: "{{ _ndb_common_plan.server }}"
__ndb_common_apt: "{{ _ndb_common_plan.apt }}"
__ndb_common_suite_url: >-
  {{ ndb_common_apt_repository }}/{{ __ndb_common_host.distribution }}/dists/{{ __ndb_common_host.codename }}

# ndb_common_apt_key, or the renewal that check_key.yml has found for it
__ndb_common_key_url: >-
  {{ ndb_common_apt_key
     | lambdafs.cluster._renewed_key_url(__ndb_common_renewals.results | default([]), ndb_common_apt_key_fingerprint) }}

# The AMIs of the new instances that will install MySQL's packages, by tier. A custom AMI may include the NDB binaries
__ndb_common_package_images: >-
  {{ preflight_images | dict2items | selectattr('key', 'in', _preflight_account.launching | select('match', 'ndb_') | list)
     | selectattr('value.name', 'search', '/ubuntu-|^debian-' if ndb_common_install_method == 'auto' else '')
     if ndb_common_install_method == 'package' or ndb_common_install_method == 'auto' and ndb_common_archive is falsy else [] }}
