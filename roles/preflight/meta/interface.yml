---
results:
  _preflight_account: the result of the account check, with the deployment's resources and the instance types
  _preflight_published: the listing of those AMIs of upstream that the account sees, if they were queried
  _preflight_software_images: the IDs of upstream's AMIs with λFS and HopsFS
  _preflight_tiers: the instances that the settings ask for, by tier
