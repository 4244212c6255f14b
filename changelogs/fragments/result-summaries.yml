---
minor_changes:
  - >-
    experiment - each run is reduced to ``summary.json`` when it ends. Tables, figures and progress lines no longer read the
    latency samples, and a copy without logs and samples gives the same results. Draw earlier results once with
    ``scripts/draw.py`` before you delete their logs.
  - >-
    experiment - ``results.csv`` has the columns ``testbed``, ``missing`` and ``upper_bounds``, which names ``cache_hit_rate``
    as one.
breaking_changes:
  - >-
    benchmark - ``outcome.latency_ms`` and ``latency_counts`` of a manifest include λFS's operations of 0 ms. The percentiles
    are omitted where the samples are not one for each operation, as for ``write`` and ``random_workload``; ``samples`` names
    the bias.
  - >-
    experiment - a damaged manifest of a run stops the experiment and the drawing, which used to skip that run silently.
    Restore the file, or move the run's directory away.
bugfixes:
  - >-
    experiment - a drawing no longer destroys tables and figures whose logs or samples are gone. A report with a number that
    the new one lacks or changes is kept in ``earlier/``.
  - >-
    experiment - a missing, truncated or compressed log or file of samples is named, and the values that need it are empty.
    They used to be computed from the other files.
  - >-
    experiment - a series has one baseline at all points. It used to change at a point where the baseline was measured later.
  - >-
    experiment - runs of deployments with another name, region or driver are separate series, and are no longer averaged.
  - >-
    experiment - figures ignore the user's ``matplotlibrc``, and have plain ticks and distinct colors for any number of
    values.
  - >-
    experiment - every directory in ``earlier/`` can be drawn, and a build's ``label`` in ``experiment.json`` can be a number.
