---
minor_changes:
  - An experiment's key ``metrics`` reads your own counters from the NameNodes' logs, each with a regular expression. For λFS,
    run ``site.yml`` once before, because the log keeper now records since when its logs are complete.
  - A benchmark stores the NameNodes' last lines before the run in ``namenodes-before/``, and the checksums of its logs and
    samples under ``collected`` in its manifest.
bugfixes:
  - An incomplete copy of a run's latency samples gave wrong latencies, which its ``summary.json`` then kept. A summary is now
    written only from samples that are proven complete, and one of 0.10.0 is replaced if its run has more samples.
  - The first drawing of results of 0.9.0 takes time in proportion to the number of runs.
