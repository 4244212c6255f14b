"""The containers that serve as the lab's VMs, and their network."""
