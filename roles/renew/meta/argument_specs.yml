---
argument_specs:
  main:
    short_description: Generate new certificates, keys and passwords when they are due
    description:
      - Sets the fact C(renew_due) to the secrets that must be distributed, out of V(certificate), V(namenode_key),
        V(ndb_password) and V(ssh_key).
      - Runs on the control node, after the entry point C(inspect_password) of the role ndb_sql has run on the SQL nodes.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.2.0
    options:
      renew_now:
        type: list
        elements: str
        choices: [certificate, namenode_key, ndb_password, ssh_key]
        default: []
        description:
          - Secrets to rotate even if they are not due.
          - V(certificate) is the OpenWhisk API certificate and its key. V(ndb_password) is the password of the file systems'
            NDB account. V(namenode_key) is the key that λFS's clients send to the NameNodes, and V(ssh_key) the key pair with
            which drivers log in to clients; these two are never due.
      renew_certificate_days:
        type: int
        default: 30
        description: Number of days before its expiry at which the OpenWhisk API certificate is due for rotation.
      renew_password_days:
        type: int
        default: 365
        description: Age in days at which the password of the file systems' NDB account is due for rotation.
