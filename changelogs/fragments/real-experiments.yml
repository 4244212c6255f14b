---
minor_changes:
  - experiment - the run and the figure report a changed library that the NameNodes lack because their image is the same.
  - eks_openwhisk - images in private ECR are pinned to their digests. This needs ``ecr:DescribeImages``, which the generated
    policy now has; without it, the run warns.
bugfixes:
  - experiment - the reset between runs no longer fails on stale caches of λFS and HopsFS+Cache. It deletes in parallel in NDB,
    and is part of the estimate. The NameNodes restart before and after a series.
  - experiment - ``/benchmark`` is removed if the experiment created it, so verification runs the basic test again. Delete the
    empty one of an earlier release yourself.
  - experiment - ``cache_hit_rate`` is empty for ``write`` and ``mkdir``, for which λFS always reports 1.
  - benchmark - the error quotes the log of a failed follower, and a run without NameNode logs is reported.
  - eks_openwhisk - nodes no longer reuse their copy of a NameNode image that has no digest.
  - driver_vm - ``hdfs dfs`` no longer prints "Permission denied" for its log file.
  - site - a reformat restarts the NameNodes, whose caches held the erased file system.
  - lab - the logs of real NameNodes reach benchmark results and support bundles.
