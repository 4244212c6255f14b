---
minor_changes:
  - >-
    experiment - prints each system's or build's ratio to its baseline, with a 95% confidence interval and the ratio in the λFS
    paper, and writes ``ratios.txt`` and ``ratios.csv``. The intervals need scipy, from ``requirements-figures.txt``.
  - experiment - with the key ``paper_figure``, which included experiments set, captions list the differences from that figure.
bugfixes:
  - >-
    experiment - ``mixed-*`` and ``faults-*`` run the paper's mix, with 4.77% instead of 2% writes, and at the size ``paper`` its
    1,024 client threads. A new run moves their stored results to ``NAME-earlier``. The default mix of other files is unchanged.
