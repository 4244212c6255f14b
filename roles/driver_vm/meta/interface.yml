---
inputs:
  _driver_vm_jar_class: the main class of the jar that find_jar.yml searches for
  _driver_vm_jar_path: the path of that jar if the user gave one, otherwise empty
  _driver_vm_keeps_home: whether remove.yml leaves the login user's home unchanged; false by default
  _driver_vm_was_complete: whether preflight found nothing to install; undefined unless the run includes the installation
results:
  _driver_vm_build: the build that the host runs; defined after inspect_build.yml
  _driver_vm_facts: the addresses and settings from which Hadoop's configuration is computed
  _driver_vm_jar: the result of find_jar.yml
  _driver_vm_key_renewing: whether a rotation of the SSH key is unfinished
  _driver_vm_key_stat: the result of stat for the SSH key; defined after inspect_key.yml
  _driver_vm_plan: the DriverPlan of this host; defined after preflight.yml or inspect.yml
