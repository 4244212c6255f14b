---
minor_changes:
  - >-
    experiment - the figure and the ratios have the p99 latency, and single operations get a latency distribution
    (``distribution.*``). The figure has one cost panel; ``panels/`` still has every cost and the mean latency.
  - >-
    experiment - ``ratios.txt`` has a line for each measure, with the absolute values. ``ratios.csv`` has further rows
    with the ``metric`` ``latency_p99_ms``, so select its rows by that column.
  - >-
    experiment - the tables have the columns ``series``, ``variant`` and ``point``, which are never empty. Captions
    state the load.
bugfixes:
  - >-
    experiment - a system has the same color in every figure, and a panel has its file name from the first run on.
  - >-
    experiment - a drawing no longer overwrites an edited table or caption, writes no text that a spreadsheet evaluates,
    and names a value of a wrong type in ``experiment.json``.
  - >-
    experiment - the first drawing of the results of release 0.9.0 no longer reports lost numbers when it has all of
    them.
