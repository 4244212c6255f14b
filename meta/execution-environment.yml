---
# What ansible-builder installs for this collection in any execution environment
version: 3
dependencies:
  galaxy: requirements.yml
  python: requirements-libraries.in
  system: bindep.txt
