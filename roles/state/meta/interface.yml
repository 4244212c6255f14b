---
inputs:
  _state_checkpoint: first or second, in a playbook that checks for unfinished operations twice
  _state_finished: the operations that operation.yml records as finished
  _state_has_restarted: for unfinished.yml, whether the run has already tried to turn off an experiment's caches
  _state_note: further values that operation.yml stores with a started operation
  _state_sizing_pending: the sizing values that sizing.yml does not record yet
  _state_sizing_stage: the stage whose sizing is recorded
  _state_started: the operations that operation.yml records as started
results:
  _state_deployment: the identity of the deployment; defined after identity.yml
  _state_release: the listing of the security groups, and `pending_tags` for a group that has to be created
  _state_unfinished: the unfinished operations, what this run does about them, and whether its databases are recorded
