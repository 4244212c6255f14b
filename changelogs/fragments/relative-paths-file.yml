---
bugfixes:
  - benchmark role - ``benchmark_paths_file`` can be a path relative to the working directory, or start with ``~``.
