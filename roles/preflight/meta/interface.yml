---
results:
  _preflight_account: the result of the account check, with the deployment's resources, the user's subnets and the instance types
  _preflight_software_images: the IDs of upstream's AMIs with λFS and HopsFS
  _preflight_visible_images: those of them that the account sees, or none if that is unknown
  _preflight_tiers: the instances that the settings ask for, by tier
