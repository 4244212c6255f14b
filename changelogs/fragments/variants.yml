---
major_changes:
  - >-
    The key ``variants`` of an experiment lists jars, bundles, properties, JVM options and settings. One command deploys them in
    turns, compares them with the first one, and restores the deployment.
breaking_changes:
  - >-
    Each repetition of an experiment has restarted NameNodes and its own warm-up runs, so that the confidence interval covers the
    variation between starts. An experiment measures stored runs that shared their NameNodes again, and keeps their tables in
    ``earlier/``. To keep the duration of a file with ``warmup_trials``, set ``warmups: 0``.
minor_changes:
  - The table of ratios says what each interval covers, and ``ratios.csv`` has that in the column ``ci_covers``.
  - An experiment prints which run starts, and what is changed for it.
  - The key ``clients`` of an experiment is optional, and 0 by default.
