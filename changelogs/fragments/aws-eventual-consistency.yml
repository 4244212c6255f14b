---
bugfixes:
  - >-
    A run no longer fails when AWS answers that a resource which it has just created does not exist. The request is
    repeated for two minutes, and nothing is created twice.
minor_changes:
  - >-
    lab - ``LAMBDAFS_LAB_INCONSISTENT`` makes the AWS API eventually consistent.
