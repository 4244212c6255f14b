"""The images, archives and repositories that the lab builds once and caches."""
