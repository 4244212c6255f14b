---
bugfixes:
  - >-
    Hadoop now finds ``libndbclient.so`` wherever ``export_software.yml`` does, such as in ``/usr/lib``, where upstream's
    instructions put it. Until now, the format failed on such an image unless ``driver_vm_library_path`` named the directory.
  - >-
    An exported bundle now has the libraries that ``libndbclient.so``, Hadoop and Java link to, such as OpenSSL 1.1, and a host
    uses those that it lacks. Each host checks the native libraries of new archives before it switches to them. If that rejects
    an earlier bundle, export it again, or install the libraries that the error names.
  - >-
    HopsFS NameNodes with Java 8u382 no longer crash on kernels such as Ubuntu 24.04's on AWS. Java 8u372 to 8u411 get
    ``-XX:-UseContainerSupport`` in ``JAVA_TOOL_OPTIONS``, so ``site.yml`` restarts their NameNodes once.
