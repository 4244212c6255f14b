---
results:
  _preflight_account: the result of the account check, with the deployment's resources and the instance types
  _preflight_tiers: the instances that the settings ask for, by tier
