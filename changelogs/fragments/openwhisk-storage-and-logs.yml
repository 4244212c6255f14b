---
breaking_changes:
  - >-
    eks_openwhisk - on your own machines, ``eks_openwhisk_persistence`` now defaults to ``true``, so that λFS serves again by
    itself after a restart of CouchDB or a reboot of a node. The volumes use the default StorageClass or, without one, a
    directory of one node, which the teardown deletes. The next ``site.yml`` initializes OpenWhisk's database again, so the
    nodes must reach GitHub. If the database holds actions or keys of your own, the run names them and changes nothing. Move
    them as "Storage" in ``docs/openwhisk.md`` describes, or set ``eks_openwhisk_persistence`` to ``false``.
  - >-
    helm_release - an upgrade that would delete a PersistentVolumeClaim with data is rejected. To remove one on purpose, run
    ``kubectl delete pvc NAME --wait=false`` first.
security_fixes:
  - >-
    eks_openwhisk - λFS's NameNodes no longer log their key at any log level, or the NDB password when they cannot reach NDB.
    The next ``site.yml`` restarts nginx, CouchDB and the invokers with their NameNodes. Earlier logs on the nodes can hold
    both secrets, so rotate them with ``playbooks/renew.yml -e renew_now=namenode_key,ndb_password``.
  - >-
    eks_openwhisk - CouchDB no longer logs OpenWhisk's API keys, unless ``eks_openwhisk_persistence`` is ``false``, and the
    Job that initializes it no longer logs its password. If you collect pod logs, delete the earlier ones of both.
  - >-
    eks_openwhisk - in a newly initialized CouchDB, the three unused accounts that can read the API keys no longer have
    published passwords.
minor_changes:
  - >-
    helm_release - the option ``node_volumes`` stores a release's volumes in a directory of one node.
bugfixes:
  - >-
    eks_openwhisk - a forgotten ``eks_openwhisk_storage_class`` no longer deletes OpenWhisk's volumes. A run also rejects an
    omitted value that selects OpenWhisk's database and, on your own cluster, an omitted namespace or release name.
