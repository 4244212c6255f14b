---
# The data volume: the one that an earlier run has formatted, or on AWS the instance's own
ndb_datanode_data_device: auto
ndb_datanode_filesystem: xfs

# Timeouts
ndb_datanode_start_timeout: 600
ndb_datanode_stop_timeout: 120

# Data loss protection
ndb_datanode_known_file: /var/lib/lambdafs/ndb-data-nodes.json
ndb_datanode_confirm_first_start: ""
