---
__software_archive_is_url: "{{ _software_archive_source is match('https?://') }}"
__software_archive_file: "{{ _software_archive_dest }}.tar"
__software_archive_staging: "{{ _software_archive_dest }}.new"
