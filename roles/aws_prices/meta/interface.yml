---
inputs:
  _aws_prices_spot_types: the instance types whose current Spot prices are needed
