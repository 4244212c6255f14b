---
security_fixes:
  - >-
    aws_network - an existing VPC without an internet gateway is rejected. Earlier releases attached one without tags, which the
    teardown left behind. If you have deployed into such a VPC, delete that gateway after the teardown.
