"""Real Kubernetes nodes: a kubelet and containerd in one container for each instance of a node group."""
