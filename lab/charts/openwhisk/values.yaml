---
# Names and defaults as openwhisk-deploy-kube has them, as far as the fake uses them
whisk:
  ingress:
    apiHostName: ""
    apiHostPort: 31001
    apiHostProto: https
    type: LoadBalancer
    # As in λFS's chart, of an account that is nobody's here
    annotations:
      service.beta.kubernetes.io/aws-load-balancer-backend-protocol: http
      service.beta.kubernetes.io/aws-load-balancer-ssl-ports: https-api
      service.beta.kubernetes.io/aws-load-balancer-ssl-cert: arn:aws:iam::000000000000:server-certificate/another
      service.beta.kubernetes.io/aws-load-balancer-internal: 0.0.0.0/0
    awsSSL: "true"
  auth:
    system: ""
    guest: ""
  limits:
    actionsInvokesPerminute: 60
    actionsInvokesConcurrent: 30
    triggersFiresPerminute: 60
    actionsSequenceMaxlength: 50
    actions:
      time: {min: 100ms, max: 5m, std: 1m}
      memory: {min: 128m, max: 512m, std: 256m}
      concurrency: {min: 1, max: 1, std: 1}
      log: {min: 0m, max: 10m, std: 10m}
  containerPool:
    userMemory: 2048m
  runtimes: runtimes.json

k8s:
  domain: cluster.local
  dns: kube-dns.kube-system
  persistence:
    enabled: true
    hasDefaultStorageClass: true
    explicitStorageClass: null

docker:
  registry:
    name: ""

utility:
  imageName: openwhisk/ow-utils
  imageTag: ef725a6

busybox:
  imageName: busybox
  imageTag: latest

zookeeper:
  persistence: {size: 256Mi}

kafka:
  imageName: wurstmeister/kafka
  imageTag: 2.12-2.3.1
  replicaCount: 1
  persistence: {size: 512Mi}

db:
  imageName: lab.local/couchdb
  imageTag: "2.3"
  wipeAndInit: true
  auth:
    username: whisk_admin
    password: ""
  persistence: {size: 2Gi}

apigw:
  apiPort: 9000
  mgmtPort: 8080

nginx:
  imageName: nginx
  imageTag: 1.21.1
  replicaCount: 1
  httpPort: 80
  httpsPort: 443
  httpsNodePort: 31001

controller:
  imageName: lab.local/openwhisk-controller
  imageTag: "1"
  port: 8080
  replicaCount: 1

scheduler:
  imageName: openwhisk/scheduler
  imageTag: ef725a6
  enabled: true

etcd:
  external: false
  imageName: coreos/etcd
  imageTag: v3.4.0
  leaseTimeout: 1
  persistence: {size: 256Mi}

invoker:
  imageName: openwhisk/invoker
  imageTag: ef725a6
  options: ""
  containerFactory:
    enableConcurrency: false
    kubernetes:
      isolateUserActions: true
      replicaCount: 1

redis:
  persistence: {size: 256Mi}

affinity:
  enabled: true
  coreNodeLabel: core
  invokerNodeLabel: invoker
