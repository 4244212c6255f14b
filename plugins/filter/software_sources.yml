---
DOCUMENTATION:
  name: software_sources
  version_added: 0.2.0
  short_description: Choose the archive for each part of a file system's software
  description:
    - Uses the archive named by the part's own setting, or else the archive in the software bundle.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: bundle, system
  options:
    _input:
      description:
        - C(source) and C(checksum) for each of C(lambdafs), C(hopsfs), C(jdk), C(ndb_client), C(benchmark) and
          C(basic_test).
      type: dict
      required: true
    bundle:
      description: The result of P(lambdafs.cluster.software_bundle#lookup); empty without a bundle.
      type: dict
      required: true
    system:
      description: The file system.
      type: str
      choices: [lambdafs, hopsfs]
      required: true

EXAMPLES: |
  - name: Print the source of Hadoop
    ansible.builtin.debug:
      msg: "{{ (given | lambdafs.cluster.software_sources(bundle, 'lambdafs')).hadoop.source }}"

RETURN:
  _value:
    description:
      - C(source), C(checksum), C(setting) and C(bundled) for each of C(hadoop), C(jdk), C(ndb_client), C(benchmark) and
        C(basic_test). The source of a part that nothing provides is empty.
    type: dict
