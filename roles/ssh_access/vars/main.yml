---
__ssh_access_changes: >-
  {{ __ssh_access_authorized.content | b64decode
     | lambdafs.cluster._operator_key_changes(lambdafs_operator_keys | lambdafs.cluster._operator_keys) }}
