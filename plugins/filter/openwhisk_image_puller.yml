---
DOCUMENTATION:
  name: openwhisk_image_puller
  short_description: Build the DaemonSet that pre-pulls runtime images on the invoker nodes
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Returns a DaemonSet with one idle container for each image in a runtimes manifest.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: settings
  options:
    _input:
      description: Runtime families, in the format of OpenWhisk's runtimes manifest.
      type: dict
      required: true
    settings:
      description:
        - The keys C(release), C(affinity), C(invoker_label), C(image_registry) and C(image_digests), which are settings
          of the C(eks_openwhisk) role without the role prefix.
      type: dict
      required: true

EXAMPLES: |
  - name: Print the DaemonSet
    ansible.builtin.debug:
      msg: "{{ eks_openwhisk_runtimes | lambdafs.cluster.openwhisk_image_puller(settings) }}"

RETURN:
  _value:
    description: The DaemonSet.
    type: dict
