---
DOCUMENTATION:
  name: benchmark_config
  version_added: 0.1.0
  short_description: Compose the benchmark utility's config.yaml
  description:
    - Builds the utility's configuration from inventory data. HopsFS's branch of the utility supports fewer keys.
  author:
    - lambdafs.cluster developers (@lambdafs)
  options:
    _input:
      description: >-
        C(system), V(lambdafs) or V(hopsfs); C(endpoint), the NameNode's URL; C(hdfs_site), a path on the driver;
        C(commander_executes); C(followers), a list of addresses; C(user), their SSH user.
      type: dict
      required: true

EXAMPLES: |
  - name: Show config.yaml
    ansible.builtin.debug:
      msg: >-
        {{ {'system': 'lambdafs', 'endpoint': 'hdfs://10.0.0.1:9000/', 'hdfs_site': '/etc/hadoop/hdfs-site.xml',
            'commander_executes': true, 'followers': ['10.0.0.2'], 'user': 'ubuntu'}
           | lambdafs.cluster.benchmark_config }}

RETURN:
  _value:
    description: The content of the file.
    type: dict
