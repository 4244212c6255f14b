---
argument_specs:
  main:
    short_description: Format and mount a data volume (internal)
    description:
      - This role is internal to the collection's roles and may change in any release.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: {}
