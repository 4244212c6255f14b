"""The lab's AWS API: moto, the fixes to it, and the middleware that adds IAM, prices and eventual consistency."""
