---
minor_changes:
  - >-
    The manual's page "Measure your change to λFS" (``docs/comparison.md``) leads from an empty AWS account to a published
    comparison.
  - >-
    benchmark - ``benchmark_caveat`` gives figures a red warning only if it has the word "emulated" or "fake". Any other
    caveat is a plain title.
