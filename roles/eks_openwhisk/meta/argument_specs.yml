---
argument_specs:
  main:
    version_added: 0.1.0
    short_description: Install OpenWhisk on the EKS cluster
    description:
      - Installs or upgrades the OpenWhisk Helm release with its credentials and certificate, and sets the fact
        C(lambdafs_openwhisk_api_host) to the host name of its API.
      - Runs on the control node, in a play without privilege escalation.
    author: &author
      - lambdafs.cluster developers (@lambdafs)
    options:
      eks_openwhisk_chart:
        type: str
        default: helm/openwhisk
        description:
          - Path of the chart in the Git checkout. Without a Git repository, a directory, an archive, the URL of an archive, or
            a chart name in O(eks_openwhisk_chart_repository).
      eks_openwhisk_chart_git:
        type: str
        default: https://github.com/Scusemua/openwhisk-deploy-kube.git
        description:
          - URL or path of a Git repository that contains the chart. Leave it empty to use another source.
      eks_openwhisk_chart_git_version:
        type: str
        default: fd0576db87a1520921e231014ce1d89c9eb278c4
        description:
          - Commit, tag or branch of that repository.
          - The default is a commit of λFS's fork of the chart that supports OpenWhisk's scheduler.
      eks_openwhisk_chart_repository:
        type: str
        default: ''
        description:
          - URL of a chart repository.
      eks_openwhisk_chart_version:
        type: str
        default: ''
        description:
          - Version of the chart in that repository.
      eks_openwhisk_chart_checksum:
        type: str
        default: ''
        description:
          - SHA-256 of the chart archive. If empty, the archive is not verified.
      eks_openwhisk_values:
        type: dict
        default: {}
        description:
          - Helm values that are merged over those derived from the other settings.
          - Keys and passwords are rejected here.
      eks_openwhisk_timeout:
        type: int
        default: 1800
        description:
          - Seconds to wait for the release's pods and Jobs, including image pulls.
      eks_openwhisk_confirm_new_cluster:
        type: str
        default: ""
        version_added: 0.7.0
        description:
          - On your own machines, the ID of a Kubernetes cluster that replaces the deployment's. Any other cluster is rejected,
            with a message that has its ID. Nothing is removed from the old cluster.
      eks_openwhisk_image_check:
        type: bool
        description:
          - Whether the preflight checks query the registries for every image that the chart and the NameNodes need.
          - By default only for a chart from Git, because your own chart may use images that only the cluster can reach.
      eks_openwhisk_image_check_timeout:
        type: float
        default: 30
        description:
          - Seconds to wait for all registries. A registry that does not respond in time causes a warning.
      eks_openwhisk_image_registry:
        type: str
        default: ''
        description:
          - Registry mirror for all images, with an optional path, such as C(mirror.example/openwhisk).
          - Each image must have the same path as in its own registry, with Docker Hub's official images under C(library).
      eks_openwhisk_image_digests:
        type: dict
        default: {}
        description:
          - Digests to pin images to, keyed by the image name in the chart, such as C(openwhisk/controller:ef725a6).
      eks_openwhisk_image_pull_ahead:
        type: bool
        default: true
        description:
          - Whether to pre-pull the images of O(eks_openwhisk_runtimes) on every invoker node, so that no NameNode waits for a
            download. The images must contain C(tail).
      eks_openwhisk_kept_logs_mb:
        type: int
        default: 1024
        description:
          - Disk space on each invoker node, in MiB, for the logs of NameNodes whose pods are gone. The oldest are deleted first.
          - With V(0), no logs are kept, and a benchmark stores none.
      eks_openwhisk_client:
        type: str
        default: '{{ groups[''driver_lambdafs''] | default([]) | first | default(''localhost'') }}'
        description:
          - Inventory name of the host that calls the OpenWhisk API. Defaults to the first λFS driver, or the control node.
      eks_openwhisk_ingress_type:
        type: str
        choices: [LoadBalancer, NodePort]
        default: LoadBalancer
        description:
          - Whether the API is exposed through a load balancer or through a port on every node.
      eks_openwhisk_internal:
        type: bool
        default: true
        description:
          - Whether the load balancer is reachable only from inside the VPC.
          - Changing this replaces the load balancer, and therefore its host name. Only for AWS.
      eks_openwhisk_source_cidrs:
        type: list
        elements: str
        default: []
        description:
          - IPv4 ranges that the load balancer admits besides the deployment's own. Those are its subnets for an internal one,
            and its λFS drivers, λFS clients and NAT gateway for a public one.
          - If empty, a public one admits the ranges that have SSH access to the instances. Only for AWS.
      eks_openwhisk_api_host:
        type: str
        default: ''
        description:
          - Host name of the API. If empty, the load balancer's name or IP address is used, or a node's address and the NodePort.
      eks_openwhisk_load_balancer_timeout:
        type: int
        default: 600
        description:
          - Seconds to wait for the load balancer's host name, and for the API to respond there.
      eks_openwhisk_probe_timeout:
        type: int
        default: 600
        description:
          - Seconds that the verify stage waits for healthy invokers and for the response of a temporary test action.
      eks_openwhisk_tls_names:
        type: list
        elements: str
        default: []
        description:
          - Additional DNS names or IP addresses for the certificate. It already covers the region's load balancers, the
            Service, and the IP address of the API.
      eks_openwhisk_tls_certificate_file:
        type: path
        default: ''
        description:
          - Your own certificate (PEM) on the control node. If empty, a self-signed certificate is generated.
      eks_openwhisk_tls_chain_file:
        type: path
        default: ''
        description:
          - Intermediate certificates (PEM) of O(eks_openwhisk_tls_certificate_file), if any.
      eks_openwhisk_tls_key_file:
        type: path
        default: ''
        description:
          - Private key of O(eks_openwhisk_tls_certificate_file).
      eks_openwhisk_tls_days:
        type: int
        default: 3650
        description:
          - Validity of the self-signed certificate, in days.
      eks_openwhisk_iam_certificate:
        type: bool
        default: true
        description:
          - Whether to upload the certificate to IAM and terminate TLS at the load balancer. Only for AWS.
      eks_openwhisk_auth_system:
        type: str
        no_log: true
        default: ''
        description:
          - API key of the namespace C(whisk.system), as C(UUID:SECRET) with a 64-character secret. Generated once if empty.
      eks_openwhisk_auth_guest:
        type: str
        no_log: true
        default: ''
        description:
          - API key of the namespace C(guest), in the same form. Generated once if empty.
      eks_openwhisk_database_password:
        type: str
        no_log: true
        default: ''
        description:
          - Password of OpenWhisk's database. Generated once if empty.
      eks_openwhisk_memory_limits_mb:
        type: dict
        default: {min: 128, std: 256, max: 45000}
        description:
          - Minimum, default and maximum memory of an action, in MB.
      eks_openwhisk_time_limits_ms:
        type: dict
        default: {min: 50, std: 120000, max: 600000}
        description:
          - Minimum, default and maximum timeout of an action, in milliseconds.
      eks_openwhisk_log_limits_mb:
        type: dict
        default: {min: 0, std: 15, max: 15}
        description:
          - Minimum, default and maximum log size of an activation, in MB.
      eks_openwhisk_concurrency_limits:
        type: dict
        default: {min: 1, std: 1, max: 100}
        description:
          - Minimum, default and maximum number of concurrent activations in one container.
      eks_openwhisk_invocations_per_minute:
        type: int
        default: 999999
        description:
          - Maximum number of invocations per minute in a namespace.
      eks_openwhisk_concurrent_invocations:
        type: int
        default: 999999
        description:
          - Maximum number of concurrent invocations in a namespace. λFS's clients do not repeat a rejected one.
      eks_openwhisk_runtimes:
        type: dict
        default:
          namenode:
            - kind: generic-namenode:10
              default: true
              deprecated: false
              requireMain: true
              image:
                prefix: scusemua
                name: java8action
                tag: latest
              attached:
                attachmentName: jarfile
                attachmentType: application/java-archive
        description:
          - Runtime families to add to those of the chart, in the format of OpenWhisk's runtimes manifest.
      eks_openwhisk_invoker_image:
        type: str
        default: openwhisk/invoker:ef725a6
        description:
          - Invoker image, as C(name:tag).
          - The default is built from the same commit as the chart's controller.
      eks_openwhisk_invoker_replicas:
        type: int
        default: 1
        description:
          - Number of invokers, each on its own node. One invoker starts NameNodes on all invoker nodes.
          - With more, each has a part of the pool, and a hash of their names divides the deployments unevenly.
      eks_openwhisk_invoker_heap_mb:
        type: int
        default: 2048
        description:
          - Java heap of an invoker, in MB.
      eks_openwhisk_invoker_days:
        type: int
        default: 60
        description:
          - Age in days after which a run restarts an invoker, and with it the NameNodes that it started. Invokers are restarted
            one at a time.
          - An invoker's Kubernetes token expires after 90 days.
      eks_openwhisk_restart_asked:
        type: int
        default: 0
        description:
          - Time at which a rolling restart was requested, in seconds since the epoch on the control node, or V(0) for none.
          - The entry point C(rolling_restart) restarts the controllers and invokers that started before it.
      eks_openwhisk_invoker_options:
        type: str
        default: -Dwhisk.spi.LogStoreProvider=org.apache.openwhisk.core.containerpool.logging.LogDriverLogStoreProvider
        description:
          - Java options of the invoker.
      eks_openwhisk_concurrency:
        type: bool
        default: true
        description:
          - Whether one container may run several activations at a time.
      eks_openwhisk_pool_memory_mb:
        type: int
        default: 0
        description:
          - Memory that an invoker allocates to containers, in MB. V(0) uses its share of the invoker nodes' memory.
          - A smaller pool lowers the default O(eks_openwhisk_namenode_limit).
      eks_openwhisk_idle_container:
        type: str
        default: 60 minutes
        description:
          - How long an idle warm container is kept.
      eks_openwhisk_pause_grace:
        type: str
        default: 10 seconds
        description:
          - How long a container waits for an invocation before the invoker marks it as paused. With the scheduler, only paused
            containers can be evicted. On Kubernetes a paused NameNode keeps running and serving TCP requests.
      eks_openwhisk_pod_start_timeout:
        type: int
        default: 300
        description:
          - Seconds that an action's pod may take to start, including the image pull.
      eks_openwhisk_controller_replicas:
        type: int
        default: 1
        description:
          - Number of controllers.
      eks_openwhisk_controller_heap_mb:
        type: int
        default: 2048
        description:
          - Java heap of a controller, in MB.
      eks_openwhisk_nginx_replicas:
        type: int
        default: 1
        description:
          - Number of nginx servers in front of the controllers.
      eks_openwhisk_scheduler:
        type: bool
        default: false
        description:
          - Whether OpenWhisk's scheduler, which needs etcd, distributes the invocations instead of the controller.
          - It can exceed O(eks_openwhisk_namenode_limit), and does not work with the images
            C(scusemua/invoker).
      eks_openwhisk_event_providers:
        type: bool
        default: false
        description:
          - Whether the alarm and Kafka event providers are installed; λFS uses none. If true, the chart's
            C(install-packages) Job runs too, and the release fails if that Job cannot reach GitHub and npm.
      eks_openwhisk_persistence:
        type: bool
        default: true
        description:
          - Whether the database and the queues are stored on persistent volumes. Without them, a restart of CouchDB erases
            all actions and keys, and its log has the API keys.
      eks_openwhisk_storage_class:
        type: str
        default: ''
        description:
          - StorageClass of the volumes. If empty, the cluster's default is used, or V(lambdafs-node) if your own cluster
            has none. V(lambdafs-node) stores them in a directory of one node.
      eks_openwhisk_volume_sizes_mib:
        type: dict
        default: {db: 16000, kafka: 8196, etcd: 1024, zookeeper: 256, redis: 256}
        description:
          - Size of each service's volume in MiB, by the service's name in the chart.
      eks_openwhisk_affinity:
        type: bool
        default: true
        description:
          - Whether pods are scheduled by the node label C(openwhisk-role).
      eks_openwhisk_core_label:
        type: str
        default: core
        description:
          - Value of C(openwhisk-role) on the nodes that run OpenWhisk's core services.
      eks_openwhisk_invoker_label:
        type: str
        default: invoker
        description:
          - Value of C(openwhisk-role) on the nodes that run invokers and NameNodes.
      eks_openwhisk_namenodes:
        type: int
        description:
          - Number of NameNode deployments. Defaults to C(lambdafs_namenode_deployments).
      eks_openwhisk_namenode_prefix:
        type: str
        default: namenode
        description:
          - Name of the NameNode actions, without the deployment number.
      eks_openwhisk_namenode_jar:
        type: str
        default: ''
        description:
          - The NameNode jar, as a URL, or a path on the control node or on O(eks_openwhisk_client).
          - If empty, a deployment keeps the jar that it was last given, until C(site.yml) or C(namenode_jar.yml) gets a bundle.
          - Otherwise, and with V(none), the jar of the λFS build on O(eks_openwhisk_client) is used, from upstream's AMI or the
            Hadoop archive.
      eks_openwhisk_namenode_jar_checksum:
        type: str
        default: ''
        description:
          - SHA-256 of the jar. Required if the jar is a URL.
      eks_openwhisk_namenode_main:
        type: str
        default: org.apache.hadoop.hdfs.serverless.OpenWhiskHandler
        description:
          - Main class of the jar.
      eks_openwhisk_namenode_kind:
        type: str
        default: generic-namenode:10
        description:
          - Runtime kind of the NameNode actions.
      eks_openwhisk_namenode_memory_mb:
        type: int
        description:
          - Memory of a NameNode, in MB; it also becomes the parameter C(actionMemory).
          - It does not change the Java heap; O(eks_openwhisk_namenode_jvm_options) does.
          - V(20000) by default, V(10000) with C(lambdafs_size=trial).
      eks_openwhisk_namenode_jvm_options:
        type: list
        elements: str
        default: []
        description:
          - JVM options of the NameNodes. They override those of the image.
          - To change the default image's heap of 7500 MB, set C(-Xms), C(-Xmx) and C(-XX:MaxNewSize) together.
      eks_openwhisk_namenode_millicpus:
        type: int
        description:
          - CPU of a NameNode, in thousandths of a core. Other actions get less, by their memory, but at least a tenth.
          - V(3000) by default, V(1000) with C(lambdafs_size=trial).
      eks_openwhisk_namenode_concurrency:
        type: int
        default: 0
        description:
          - Concurrent HTTP requests that one NameNode serves before OpenWhisk starts another.
          - V(0) selects V(4), as upstream does. The default image accepts V(50); a higher number is used with a warning.
      eks_openwhisk_namenode_limit:
        type: int
        default: 0
        description:
          - The most NameNodes of one deployment. With V(0), the deployments share the room on the invoker nodes equally.
      eks_openwhisk_namenode_write_limit:
        type: int
        default: 0
        description:
          - The most NameNodes of a write-only deployment.
          - V(0) selects O(eks_openwhisk_namenode_limit) or, if that is V(0) too, a share of the room that the others leave.
      eks_openwhisk_namenode_timeout_ms:
        type: int
        default: 120000
        description:
          - Timeout of a request, in milliseconds.
      eks_openwhisk_namenode_logs_mb:
        type: int
        default: 15
        description:
          - Maximum log size of one activation, in MB.
      eks_openwhisk_namenode_prune:
        type: bool
        description:
          - Whether to remove deployments numbered O(eks_openwhisk_namenodes) or higher. Defaults to C(lambdafs_namenode_prune).
  preflight:
    version_added: 0.1.0
    short_description: Validate Helm, the settings, the capacity and the images
    description:
      - Needs no cluster. Runs on the control node and changes nothing.
    author: *author
    options: {}
  plan:
    version_added: 0.2.0
    short_description: Preview an upgrade of OpenWhisk
    description:
      - Compares the release with the settings, and fails if the upgrade cannot succeed. Runs on the control node and changes
        nothing.
    author: *author
    options: {}
  rolling_restart:
    version_added: 0.2.0
    short_description: Restart OpenWhisk's controllers, schedulers and invokers, one pod at a time
    description:
      - Restarts the pods that started before C(eks_openwhisk_restart_asked). Before each restart, a test action must respond
        and all invokers must be healthy. If OpenWhisk runs no action at all, that is checked only after the last restart.
        Runs on the control node.
    author: *author
    options: {}
  recover:
    version_added: 0.3.0
    short_description: Restart the OpenWhisk pods that do not recover by themselves
    description:
      - Restarts the pods that are older than etcd, nginx if it is older than the controller's Service, and invokers that stay
        unhealthy. Runs on the control node.
    author: *author
    options: {}
  stop_namenodes:
    version_added: 0.3.0
    short_description: Stop the NameNodes of surplus deployments
    description:
      - Deletes their pods, and waits until ZooKeeper has dropped them. Runs on the control node.
    author: *author
    options: {}
  client:
    version_added: 0.1.0
    short_description: Install OpenWhisk's API key and certificate on a host
    description:
      - Writes the SSH user's C(~/.wskprops) and the certificate. Runs on the drivers, after the entry point C(main).
    author: *author
    options: {}
  namenodes:
    version_added: 0.1.0
    short_description: Register one action for each NameNode deployment
    description:
      - Registers the deployments with OpenWhisk. With C(eks_openwhisk_namenode_prune), removes those beyond the count.
    author: *author
    options: {}
  find:
    version_added: 0.1.0
    short_description: Load the credentials of the release and the host name of its API
    description:
      - Performs the first and last step of the entry point C(main). Runs on the control node and changes nothing.
    author: *author
    options: {}
  status:
    version_added: 0.1.0
    short_description: Query the status of OpenWhisk
    description:
      - Reads the release, the host name of the API and the registered deployments. Runs on the control node and changes
        nothing.
    author: *author
    options: {}
  remove:
    version_added: 0.1.0
    short_description: Remove OpenWhisk and its volumes from the EKS cluster
    description:
      - Removes the release, the namespace and its persistent volumes, before the cluster is deleted. Runs on the control node.
    author: *author
    options: {}
  uninstall:
    version_added: 0.7.0
    short_description: Remove OpenWhisk from a Kubernetes cluster of your own
    description:
      - Removes the release, its action pods, Secrets and claims, the NameNodes' logs on the nodes, and the namespace if the
        deployment has created it. Reports what stays. Runs on the control node, and needs the state directory.
    author: *author
    options: {}
  verify:
    version_added: 0.1.0
    short_description: Verify that OpenWhisk serves every NameNode deployment
    description:
      - Invokes a temporary web action, counts healthy invokers and bound volumes, and sends a request to every deployment.
    author: *author
    options: {}
  inspect_certificate:
    short_description: Read the expiry date of the API's certificate
    description:
      - Runs on the control node and changes nothing.
    author: *author
    version_added: 0.1.0
    options: {}
  renew_certificate:
    short_description: Generate and upload a new TLS key and certificate
    description:
      - The entry point C(client) then installs both certificates, and C(main) switches to the new one. Runs on the control
        node.
    author: *author
    version_added: 0.1.0
    options: {}
  renew_namenode_key:
    short_description: Generate a new key for the NameNodes
    description:
      - The entry points C(main) and C(namenodes) then give it to the clients and the NameNodes. Runs on the control node.
    author: *author
    version_added: 0.10.0
    options: {}
  discard_old_certificate:
    short_description: Finish a certificate rotation
    description:
      - The entry point C(client) then installs only the new certificate. Runs on the control node, after C(main).
    author: *author
    version_added: 0.1.0
    options: {}
