---
minor_changes:
  - >-
    The new playbook ``namenode_jar.yml`` deploys a rebuilt NameNode jar, invokes a NameNode, and fails with its exception if it
    does not start.
  - >-
    eks_openwhisk - ``eks_openwhisk_namenode_jvm_options`` sets the JVM options of λFS's NameNodes, including their heap.
    Experiments count it as tuning. The next ``site.yml`` restarts OpenWhisk's invokers once, and with them the NameNodes.
  - >-
    ``docs/installation.md`` sets up a project directory for the installed collection, which has the checkout's ``ansible.cfg``
    and loads its settings without ``-e``.
