---
minor_changes:
  - An experiment's key ``metrics`` reads your own counters from the NameNodes' logs, each with a regular expression. For λFS, run
    ``site.yml`` once before, because the log keeper now records since when its logs are complete.
  - A benchmark stores the NameNodes' last lines before the run in ``namenodes-before/``, and the checksums of its logs and samples under
    ``collected`` in its manifest.
