---
# A deployment whose real nodes fit on two cores
lambdafs_size: trial
lambdafs_zookeeper_count: 1
lambdafs_driver_hopsfs_count: 0
lambdafs_eks_core_count: 1
lambdafs_namenode_deployments: 2
eks_openwhisk_namenode_memory_mb: 2560
eks_openwhisk_namenode_millicpus: 550
eks_openwhisk_pool_memory_mb: 8192
