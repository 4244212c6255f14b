---
- name: Plan the installation of NDB
  lambdafs.cluster._host_plan:
    name: ndb_common
    check: "{{ __ndb_common_preflight | default(false) }}"
    inputs:
      upgrading: "{{ _ndb_common_upgrading }}"
      peer_plans: "{{ _ndb_common_plan_names }}"
  register: _ndb_common_plan
