---
bugfixes:
  - whisk_deployments - upload a large jar to fewer deployments at a time. Eight parallel uploads of a 30 MB jar made the
    OpenWhisk controller run out of memory and exit.
  - lambdafs_probe - retry a NameNode whose container failed to start or crashed, which OpenWhisk reports with HTTP status 400.
