---
DOCUMENTATION:
  name: hadoop_properties
  short_description: Generate the Hadoop properties for λFS and HopsFS
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Generates the properties of C(hdfs-site.xml), C(core-site.xml) or C(ndb-config.properties) from the facts of a
      deployment.
    - The number of deployments is the total that λFS uses. Fault-tolerant deployments, which λFS would add to it, are
      disabled.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: kind, role
  options:
    _input:
      description:
        - Facts of the deployment. The keys are C(deployments), C(zookeeper) (list of C(host:port)), C(endpoint) (action
          URL without the deployment number), C(own_address), C(namenodes) (HopsFS NameNodes, list of C(host:port)),
          C(ndb_connectstring), C(ndb_sql_host), C(ndb_sql_port), C(ndb_user), C(ndb_password), C(ndb_database),
          C(conf_dir), C(dal_jar) (path of the NDB storage driver), and C(extra) (properties that are merged last).
        - Each file needs only some of them.
        - The optional C(write_only_deployments) defaults to V(2), C(access_time_precision_ms) to V(0), and
          C(namenode_cache) to V(false).
        - Other optional keys are C(random_http_percent) and C(straggler_mitigation) for λFS clients, and C(hopsfs_cache)
          (true if omitted) and C(hopsfs_handlers) for HopsFS.
        - The optional C(namenode_key) is the key that λFS's clients send to the NameNodes.
        - The optional C(ndb_datanodes) (list of C(host:port)) is written for NameNodes, so that a change restarts them.
      type: dict
      required: true
    kind:
      description: The file to generate properties for.
      type: str
      choices: [hdfs_site, core_site, ndb_config]
      required: true
    role:
      description: Whether the file is for a λFS client, a serverless NameNode, or any HopsFS VM.
      type: str
      choices: [client, namenode, hopsfs]
      required: true

EXAMPLES: |
  - name: Show core-site.xml of a HopsFS client
    ansible.builtin.debug:
      msg: >-
        {{ {'own_address': '10.0.1.7', 'namenodes': ['10.0.1.8:8020']}
           | lambdafs.cluster.hadoop_properties('core_site', 'hopsfs') }}

RETURN:
  _value:
    description: Maps property names to values.
    type: dict
    sample: {fs.default.name: "hdfs://10.0.1.8:8020", hadoop.security.authentication: simple}
