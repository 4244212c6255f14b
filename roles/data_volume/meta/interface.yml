---
inputs:
  _data_volume_directories: the directories that mount.yml puts on the data volume, each with the unit that uses it
  _data_volume_disk: the device, label, path, fstype and opts of the volume that format.yml formats and mounts
