---
breaking_changes:
  - >-
    An experiment rejects a property that is in neither the configuration nor the jars of a system that it is set for, and names
    the nearest one. Correct the name. If your code composes it at run time, list it in the file's key ``declared_properties``.
  - >-
    In an experiment's file, the value of a property arrives as you typed it, on the axis and in ``workload_extra``. ``022`` was
    ``18``, and ``"1.10"`` was ``1.1``. Unquoted ``yes``, ``no``, ``on``, ``off`` and ``1_000`` are rejected: write ``true``,
    ``false`` or ``1000``, or quote the text. To keep the stored runs of a value such as ``0.50`` or ``True``, write ``0.5`` or
    ``true``.
  - >-
    ``benchmark_workload_extra`` rejects a value that the utility would not read as written, such as a list, null, or text with a
    backslash. Give a number, a boolean or plain ASCII text.
minor_changes:
  - >-
    ``python scripts/check.py FILE`` checks an experiment's file, and prints its runs, duration and cost, in seconds and without
    a deployment.
bugfixes:
  - Ratios and figures no longer round a value of the axis that has more than ten digits.
