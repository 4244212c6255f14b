---
bugfixes:
  - >-
    A run without ``lambdafs_tags`` no longer removes the tags that an earlier run has set, and gives them to new
    resources. To remove all of them, set ``lambdafs_tags: {}``.
