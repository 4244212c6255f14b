---
minor_changes:
  - >-
    ``python scripts/draw.py DIRECTORY`` draws the tables and figures of experiments from their results, on any machine and
    without a deployment. It also draws an unfinished experiment, combines several, and renames series.
  - experiment_report - without ``prices``, an experiment has the prices of its last report.
bugfixes:
  - experiment_report - two copies of an experiment whose directories have the same name are no longer averaged.
  - experiment_report - without matplotlib, the panels of an earlier report are no longer deleted.
  - >-
    An edited experiment file no longer replaces results silently. The plan names the valid runs that no longer match and the
    points that the baseline lacks, the table of ratios counts those runs, and the earlier tables stay in ``earlier/``.
  - Lowering ``repetitions`` no longer drops valid runs from the tables.
