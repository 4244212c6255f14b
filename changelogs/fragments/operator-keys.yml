minor_changes:
  - The new setting ``lambdafs_operator_keys`` lists the public SSH keys of all operators. Every VM accepts them, including new
    clients, and removing one revokes it. With it, a colleague's run no longer rewrites the launch templates.
