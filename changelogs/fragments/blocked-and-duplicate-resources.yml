---
bugfixes:
  - >-
    Preflight now rejects a launch whose public addresses VPC Block Public Access would block, and names the exclusion or the
    setting that helps. Until now, the instances were billed and SSH timed out.
  - >-
    If EC2 creates a VPC, an internet gateway or an Elastic IP and still responds with an error, the run no longer creates a
    second one.
