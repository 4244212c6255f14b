# For mypy: the name under which the scripts of the NDB roles import the management client on a VM
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.management import *  # noqa: F403
