---
inputs:
  _software_archive_checksum: the checksum of the source, as ALGORITHM:DIGITS
  _software_archive_dest: the installation directory, or the path of a single file
  _software_archive_mode: the permissions of a single file; 0644 by default
  _software_archive_setting: the name of the setting that has the source, for error messages
  _software_archive_source: a URL, or a path on the control node
  _software_archive_top_dir: the directory in the archive that is installed; by default its only one, whatever its name
