---
teardown_confirm: "{{ confirm_teardown | default('') }}"
teardown_wait_timeout: 1800
teardown_release_timeout: 1200
teardown_state_files:
  - .synced.json
  - eks_token
  - eks_token.json
  - known_hosts
  - kubeconfig
  - namenode
  - ndb_config.ini
  - ndb_password
  - offers.json
  - openwhisk
  - prices.json
  - restart_ndb
  - restart_zookeeper
  - ssh_config
  - ssh_config.pub
  - status.json
  - vm_ssh_key
  - vm_ssh_key.earlier
  - vm_ssh_key.pub
  - deployment.json
