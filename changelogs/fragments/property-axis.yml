---
minor_changes:
  - >-
    Any property of ``hdfs-site.xml`` or ``core-site.xml`` can be the axis of an experiment, with numbers, booleans or words as
    values, and so can the settings that stand for one, such as ``lambdafs_random_http_percent``.
  - A system that an experiment's axis does not affect is measured once, as the flat baseline of the figure and the ratios.
  - >-
    An experiment's results have ``repeat/experiment.yml`` and ``repeat/settings.yml``, with which two commands repeat it. Run an
    earlier experiment again to add them; its stored runs are not repeated.
  - hadoop_config - the option ``temporary_properties`` overrides properties until the next call for the same file.
