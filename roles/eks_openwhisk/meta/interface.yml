---
inputs:
  _eks_openwhisk_mixed_load: whether reading and write-only deployments can be busy at once; true by default
  _eks_openwhisk_temporary: >-
    for replace_namenodes.yml, a `jar` on eks_openwhisk_client with its `checksum`, and further `jvm_options`.
    They are not recorded
  _eks_openwhisk_used_deployments: the number of NameNode deployments that share the capacity; all by default
  _eks_openwhisk_write_only_deployments: how many of them take the writes; lambdafs_write_only_deployments by default
results:
  _eks_openwhisk_capacity: the result of the capacity check, with the pool memory, the limits and a NameNode's size
  _eks_openwhisk_certificate_info: the properties of the TLS certificate; defined after inspect_certificate.yml
  _eks_openwhisk_found_host: the host of the OpenWhisk API, from the Kubernetes Service
  _eks_openwhisk_git: the result of the chart's checkout
  _eks_openwhisk_jar_is_url: whether eks_openwhisk_namenode_jar is a URL
  _eks_openwhisk_jars: the registered deployments, and their jar's expected checksum and given path; after inspect_jars.yml
  _eks_openwhisk_listed_releases: the result of helm list
  _eks_openwhisk_namenode_key: the secret key that the NameNodes require; empty if the release has none yet
  _eks_openwhisk_namenodes: each deployment's running NameNodes and limit, and the token_problem; defined after status.yml
  _eks_openwhisk_own_certificate: whether the user supplies the TLS certificate
  _eks_openwhisk_registered: the NameNode deployments that OpenWhisk has as actions
  _eks_openwhisk_release: the comparison of the Helm release with the settings
  _eks_openwhisk_release_values: the result of helm get values
  _eks_openwhisk_renewing: whether a rotation of the certificate is unfinished
  _eks_openwhisk_status_nodes: the Kubernetes nodes; defined after status.yml
