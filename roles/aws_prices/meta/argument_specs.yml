---
argument_specs:
  main:
    short_description: Look up AWS prices
    description:
      - Queries the AWS Price List API for the prices in the region. If that fails, the collection's bundled list is used.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.2.0
    options:
      aws_prices_ask:
        type: bool
        default: true
        description:
          - Whether to query the AWS Price List API, which requires the C(pricing:GetProducts) permission. Otherwise the
            bundled list is used. Only for AWS.
      aws_prices_instance_types:
        type: list
        elements: str
        default: []
        description:
          - Instance types whose prices are needed. Only for AWS.
