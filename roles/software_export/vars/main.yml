---
__software_export_dir: "{{ software_export_dir | lambdafs.cluster._local_path }}"
__software_export_incoming: "{{ __software_export_dir }}/.lambdafs-incoming"
_software_export_drivers: "{{ (groups['driver_lambdafs'] | default([]))[:1] + (groups['driver_hopsfs'] | default([]))[:1] }}"
__software_export_archives: >-
  {{ _software_export_drivers | map('extract', hostvars, '__software_export_copied') | select('defined') }}
# Other directories in which an image may have the NDB client library
__software_export_library_path: [/native, /usr/local/mysql/lib, /usr/local/lib, /usr/lib, /usr/lib/x86_64-linux-gnu]
