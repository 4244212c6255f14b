---
__software_archive_is_url: "{{ _software_archive_source is match('https?://') }}"
# Not the vendor's names, under which the host's owner may keep a copy
__software_archive_temporary: "{{ _software_archive_dest | dirname }}/.lambdafs-{{ _software_archive_dest | basename }}"
__software_archive_file: "{{ __software_archive_temporary }}.tar"
__software_archive_staging: "{{ __software_archive_temporary }}.new"
