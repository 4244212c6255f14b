"""A fake OpenWhisk API server: `python -m lab.openwhisk`.

It implements OpenWhisk's REST API for namespaces, packages, actions, activations, web actions, limits and invokers, and
the body size limit of the proxy in front of it. It runs no action code: a local Python function handles invocations
(`handlers.py`). It has no triggers, rules, sequences or container image actions.
"""
