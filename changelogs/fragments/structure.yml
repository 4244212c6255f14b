---
minor_changes:
  - The settings reference marks each setting that is only for AWS, and ``ansible-doc -l`` each internal module.
  - The manual has an index, ``docs/README.md``, and a page that leads to a software bundle step by step.
