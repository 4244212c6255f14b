---
__software_export_dir: "{{ software_export_dir | lambdafs.cluster._local_path }}"
__software_export_incoming: "{{ __software_export_dir }}/.lambdafs-incoming"
_software_export_drivers: "{{ (groups['driver_lambdafs'] | default([]))[:1] + (groups['driver_hopsfs'] | default([]))[:1] }}"
__software_export_archives: >-
  {{ _software_export_drivers | map('extract', hostvars, '__software_export_copied') | select('defined') }}
