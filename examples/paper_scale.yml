---
# The scale of the λFS paper's evaluation; see docs/paper.md. To print its vCPU quota and cost, and create nothing:
#   ansible-playbook site.yml --check -e @examples/paper_scale.yml
lambdafs_size: paper

# At most 76 NameNodes, two on each r5.4xlarge. Figure 8a has 5000 millicores and 6000 MB
lambdafs_eks_invoker_count: 38
eks_openwhisk_namenode_millicpus: 6250
eks_openwhisk_namenode_memory_mb: 30000
lambdafs_straggler_mitigation: true

# 512 vCPUs, which an experiment with hopsfs_namenodes: 32 adds while it measures HopsFS
lambdafs_hopsfs_namenode_max_count: 32

# 76 and 32 NameNodes with their clients would exhaust the default of 110 API slots
ndb_mgmd_reserved_datanodes: 48
