---
bugfixes:
  - >-
    teardown.yml - on your own machines, your ``zoo.cfg.bak``, your own ``BasicTest.jar``, and your keys in an SQL node's data
    directory stay. Once your files are moved out of the data directories, ``site.yml`` accepts the empty directories.
