---
inputs:
  _experiment_cached_system: for cache_off.yml, lambdafs or hopsfs
  _experiment_is_last_attempt: whether end_attempt.yml must end the series; false by default
  _experiment_lost_driver: for end_attempt.yml, whether a VM was unreachable, so that the driver has left the play
  _experiment_system: lambdafs, hopsfs or hopsfs_cache, for the entry points that run on a driver
results:
  _experiment_continues: whether the series needs another attempt; defined after end_attempt.yml
  _experiment_interrupted: whether an interrupted experiment has left changes to undo
  _experiment_wanted: the systems that have runs without a result
