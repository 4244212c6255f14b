---
minor_changes:
  - >-
    ``python scripts/draw.py DIRECTORY`` draws the tables and figures of experiments from their results, on any machine and
    without a deployment. It also draws an unfinished experiment, combines several, and renames series.
    ``docs/examples/limit`` has results of the real λFS to try it on.
  - experiment_report - without ``prices``, an experiment has the prices of its last report.
  - >-
    Each point of an experiment states how many of λFS's loaded deployments were at their limit (``deployments_at_limit`` and
    ``loaded_deployments`` in the tables). Points without a ratio and captions now name the saturated tiers too.
bugfixes:
  - experiment_report - two copies of an experiment whose directories have the same name are no longer averaged.
  - experiment_report - without matplotlib, the panels of an earlier report are no longer deleted.
  - >-
    An edited experiment file no longer replaces results silently. The plan names the valid runs that no longer match and the
    points that the baseline lacks, the table of ratios counts those runs, and the earlier tables stay in ``earlier/``.
  - Lowering ``repetitions`` no longer drops valid runs from the tables.
  - >-
    The experiments ``operations-paper`` and ``operations-trial`` sent every ``mkdir`` to one deployment of λFS. Each thread
    now has its own parent directory, so their runs of ``mkdir`` are measured again.
  - >-
    Captions count only the NameNodes that an operation loads. They no longer say that λFS did not scale out where its limit
    was 1, or explain columns that are not plotted.
