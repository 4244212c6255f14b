---
security_fixes:
  - >-
    eks_openwhisk - nginx answers 404 on the routes of OpenWhisk's API gateway (``/v2``, ``/v1/health-check``, and ``/api``
    outside ``/api/v1``), because its management routes check no key. λFS does not use them. Run ``site.yml`` to apply this.
    Call your own actions as web actions instead of through ``wsk api``.
