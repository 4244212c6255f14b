---
# nginx reads its certificate only at startup. No restart is needed if the load balancer serves a certificate from IAM
- name: Apply the certificate to nginx
  block:
    - name: Restart nginx if its certificate changed
      kubernetes.core.k8s:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        state: patched
        api_version: apps/v1
        kind: Deployment
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        name: "{{ __eks_openwhisk_service }}"
        definition:
          spec:
            template:
              metadata:
                annotations:
                  lambdafs.cluster/certificate: >-
                    {{ lookup('ansible.builtin.file', __eks_openwhisk_certificate_path, rstrip=false) | hash('sha256') }}
        wait: true
        wait_timeout: "{{ eks_openwhisk_timeout }}"
      no_log: true
      when:
        - __eks_openwhisk_certificate_path is file
        - __eks_openwhisk_iam is skipped
        - not (ansible_check_mode and _eks_openwhisk_release is changed)
  rescue:
    - name: Diagnose the failure
      ansible.builtin.import_tasks: diagnose.yml
