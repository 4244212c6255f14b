---
argument_specs:
  main:
    version_added: 0.2.0
    short_description: Verify, transfer and unpack a software archive (internal)
    description:
      - This role is internal to the collection's roles and may change in any release.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: {}
