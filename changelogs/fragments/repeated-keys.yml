---
bugfixes:
  - >-
    experiment - a repeated key in an experiment's file, or in an edited ``experiment.json``, is rejected with its lines. The last
    value used to replace the others silently.
