---
minor_changes:
  - status - ``status_html`` writes the page as one HTML file, which begins with whether the deployment answers.
  - status - the report has the zone of each VM, and under ``problems`` what differs from the settings.
  - status - shows the tags that users gave to VMs.
bugfixes:
  - status - a relative ``status_file`` begins at the working directory; it began at the playbook, or failed without a
    directory.
  - status - the directory of ``status_file`` keeps its mode where it exists; it became readable by its owner alone.
