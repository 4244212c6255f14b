---
# Runs helm directly: kubernetes.core.helm_info would also return the manifests with their keys, and its older versions fail with
# Helm 4
- name: Read the status of the OpenWhisk Helm release
  lambdafs.cluster._isolated:
    module: ansible.builtin.command
    arguments:
      argv:
        - helm
        - list
        # Every state is named, because Helm 3 hides some by default and Helm 4 has no --all
        - --deployed
        - --failed
        - --pending
        - --superseded
        - --uninstalled
        - --uninstalling
        - --output=json
        - --kubeconfig={{ __lambdafs_kubeconfig }}
        - --namespace={{ lambdafs_openwhisk_namespace }}
        - --selector=name={{ lambdafs_openwhisk_release }}
  register: _eks_openwhisk_listed_releases
  check_mode: false
  changed_when: false
