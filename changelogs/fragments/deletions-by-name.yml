---
bugfixes:
  - >-
    Backups, drills and restores no longer drop or skip a database of yours that is named like another with the prefix
    ``drill_``. If a drill of 0.7.0 or older was interrupted, and no backup has run since, drop its databases yourself.
  - >-
    ndb_sql - a first run no longer deletes a hidden namesake of ``ndb_sql_data_dir``, such as ``/scratch/.sql`` beside
    ``/scratch/sql``.
  - >-
    Benchmarks and the teardown no longer delete your files in ``/var/tmp/lambdafs-benchmark``. A benchmark asks you to move
    them first.
  - >-
    eks_openwhisk - a first installation on your own cluster is rejected if it would replace one of your Secrets.
