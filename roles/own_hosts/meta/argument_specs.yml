---
argument_specs:
  main:
    short_description: Use the user's own machines in place of AWS (internal)
    description:
      - Rejects what only AWS has, inspects the hosts, and derives their addresses, IDs and settings.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.6.0
    options: {}
