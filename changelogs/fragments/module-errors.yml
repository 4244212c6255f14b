---
bugfixes:
  - A module that meets an unexpected exception returns its cause in ``msg``, so that best-effort reports name what they
    could not read.
