---
bugfixes:
  - >-
    A failed AWS request gets the advice for its cause, such as an expired login, a wrong clock, a service control policy,
    throttling or the network. Several errors used to blame the credentials or their permissions for all of these.
  - >-
    A file that you may not read, or a full disk, is no longer reported with the advice to delete or replace the file. Such a
    backup is listed as ``UNREADABLE``, and credentials that expire during a run no longer make a backup in S3 count as damaged.
