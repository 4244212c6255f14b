---
bugfixes:
  - >-
    eks_openwhisk - the queue no longer runs a request whose client has left. That happened on a busy node, or when a slot became
    free at the same time. ``site.yml`` replaces the pod of nginx once, so the API is down briefly.
minor_changes:
  - >-
    eks_openwhisk - the queue's image is ``haproxy:3.0.26`` instead of ``haproxy:3.2.22``, because the tests run that long-term
    series. Add it to a mirror of the images before you run ``site.yml``.
