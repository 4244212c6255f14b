---
# On-demand prices of AWS in US dollars, without taxes: an hour of a VM with Linux of the size large by family (other sizes
# cost in proportion), of a NAT gateway, a classic load balancer, a public IPv4 address, an EKS control plane and its
# surcharge for extended support; a GiB of a volume for a month. Generated from AWS's price list by `make prices`.
date: 2026-12-19
# Read on that date. A price on which sources disagree is omitted
sources:
  - skypilot-org/skypilot-catalog, catalogs/v8/aws/vms.csv at 00148f2 (VMs)
  - aws/karpenter-provider-aws, zz_generated.pricing_aws.go of 2026-01-19 (further families in us-east-1)
  - tables and quotations of AWS's price list in public repositories (the rest; gp2 costs 5/4 of gp3)
regions:
  af-south-1:
    instances: {c5: 0.114, m5: 0.127, m6i: 0.127, r5: 0.168, r6i: 0.168, t3: 0.1085}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ap-east-1:
    instances: {c5: 0.108, m5: 0.132, m6i: 0.132, r5: 0.167, r6i: 0.167, t3: 0.1168}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ap-northeast-1:
    instances: {c5: 0.107, m5: 0.124, m5a: 0.112, m6i: 0.124, r5: 0.152, r6i: 0.152, t3: 0.1088}
    volumes: {gp2: 0.12, gp3: 0.096}
    nat_gateway: 0.062
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ap-northeast-2:
    instances: {c5: 0.096, m5: 0.118, m5a: 0.106, m6i: 0.118, r5: 0.152, r6i: 0.152, t3: 0.104}
    volumes: {gp2: 0.114, gp3: 0.0912}
    nat_gateway: 0.059
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ap-northeast-3:
    instances: {c5: 0.107, m5: 0.124, m6i: 0.124, r5: 0.152, r6i: 0.152, t3: 0.1088}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ap-south-1:
    instances: {c5: 0.085, m5: 0.101, m5a: 0.0555, m6i: 0.101, r5: 0.13, r6i: 0.13, t3: 0.0896}
    volumes: {gp2: 0.114, gp3: 0.0912}
    nat_gateway: 0.056
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ap-southeast-1:
    instances: {c5: 0.098, m5: 0.12, m5a: 0.108, m6i: 0.12, r5: 0.152, r6i: 0.152, t3: 0.1056}
    volumes: {gp2: 0.12, gp3: 0.096}
    nat_gateway: 0.059
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ap-southeast-2:
    instances: {c5: 0.111, m5: 0.12, m5a: 0.108, m6i: 0.12, r5: 0.151, r6i: 0.151, t3: 0.1056}
    volumes: {gp2: 0.12, gp3: 0.096}
    nat_gateway: 0.059
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ap-southeast-3:
    instances: {c5: 0.098, m5: 0.12, m6i: 0.12, r5: 0.152, t3: 0.1056}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ap-southeast-4:
    instances: {c5: 0.111, m5: 0.12, r5: 0.151, t3: 0.1056}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  ca-central-1:
    instances: {c5: 0.093, m5: 0.107, m5a: 0.096, m6i: 0.107, r5: 0.138, r6i: 0.138, t3: 0.0928}
    volumes: {gp2: 0.11, gp3: 0.088}
    nat_gateway: 0.05
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  eu-central-1:
    instances: {c5: 0.097, m5: 0.115, m5a: 0.104, m6i: 0.115, r5: 0.152, r6i: 0.152, t3: 0.096}
    volumes: {gp2: 0.119, gp3: 0.0952}
    nat_gateway: 0.052
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  eu-north-1:
    instances: {c5: 0.091, m5: 0.102, m6i: 0.102, r5: 0.134, r6i: 0.134, t3: 0.0864}
    volumes: {gp2: 0.1045, gp3: 0.0836}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  eu-south-1:
    instances: {c5: 0.101, m5: 0.112, m5a: 0.101, m6i: 0.112, r5: 0.148, r6i: 0.148, t3: 0.0959}
    volumes: {gp2: 0.1155, gp3: 0.0924}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  eu-south-2:
    instances: {c5: 0.096, m5: 0.107, r5: 0.141, t3: 0.0912}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  eu-west-1:
    instances: {c5: 0.096, m5: 0.107, m5a: 0.096, m6i: 0.107, r5: 0.141, r6i: 0.141, t3: 0.0912}
    volumes: {gp2: 0.11, gp3: 0.088}
    nat_gateway: 0.048
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  eu-west-2:
    instances: {c5: 0.101, m5: 0.111, m5a: 0.1, m6i: 0.111, r5: 0.148, r6i: 0.148, t3: 0.0944}
    volumes: {gp2: 0.116, gp3: 0.0928}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  eu-west-3:
    instances: {c5: 0.101, m5: 0.112, m5a: 0.101, m6i: 0.112, r5: 0.148, r6i: 0.148, t3: 0.0944}
    volumes: {gp2: 0.116, gp3: 0.0928}
    nat_gateway: 0.05
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  me-central-1:
    instances: {c5: 0.106, m5: 0.118, m6i: 0.1177, r5: 0.1551, r6i: 0.1551, t3: 0.1004}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  me-south-1:
    instances: {c5: 0.106, m5: 0.118, m6i: 0.132, r5: 0.1551, r6i: 0.1551, t3: 0.1004}
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  us-east-1:
    instances:
      {c5: 0.085, c5a: 0.077, c5d: 0.096, c5n: 0.108, c6a: 0.0765, c6i: 0.085, c7a: 0.10264, c7i: 0.08925,
       c8i: 0.09371, i3: 0.156, i3en: 0.226, i4i: 0.172, m5: 0.096, m5a: 0.086, m5d: 0.113, m5n: 0.119, m6a: 0.0864,
       m6i: 0.096, m7a: 0.11592, m7i: 0.1008, m8i: 0.10584, r5: 0.126, r5a: 0.113, r5b: 0.149, r5d: 0.144, r5n: 0.149,
       r6a: 0.1134, r6i: 0.126, r7a: 0.15215, r7i: 0.1323, r8i: 0.13892, t2: 0.0928, t3: 0.0832, t3a: 0.0752}
    volumes: {gp2: 0.1, gp3: 0.08}
    nat_gateway: 0.045
    load_balancer: 0.025
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  us-east-2:
    instances: {c5: 0.085, m5: 0.096, m5a: 0.086, m6i: 0.096, r5: 0.126, r6i: 0.126, t3: 0.0832}
    volumes: {gp2: 0.1, gp3: 0.08}
    nat_gateway: 0.045
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  us-west-1:
    instances: {c5: 0.106, m5: 0.112, m5a: 0.101, m6i: 0.112, r5: 0.14, r6i: 0.14, t3: 0.0992}
    volumes: {gp2: 0.12, gp3: 0.096}
    nat_gateway: 0.048
    load_balancer: 0.028
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
  us-west-2:
    instances: {c5: 0.085, m5: 0.096, m5a: 0.086, m6i: 0.096, r5: 0.126, r6i: 0.126, t3: 0.0832}
    volumes: {gp2: 0.1, gp3: 0.08}
    nat_gateway: 0.045
    public_address: 0.005
    eks_cluster: 0.1
    eks_extended_support: 0.5
    load_balancer: 0.025
