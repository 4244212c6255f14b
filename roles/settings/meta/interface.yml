---
inputs:
  _settings_directories: the directories that data_volume.yml puts on the data volume, each with the unit that uses it
  _settings_volume: the device, label, path, fstype and opts of the volume that volume.yml formats and mounts
