---
inputs:
  _experiment_system: lambdafs, hopsfs or hopsfs_cache, for the entry points that run on a driver
results:
  _experiment_interrupted: whether an interrupted experiment has left changes to undo
  _experiment_wanted: the systems that have runs without a result
