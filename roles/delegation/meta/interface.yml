---
inputs:
  _delegation_caller: the public role that depends on this one, or ndb for those of NDB; it selects the hosts
