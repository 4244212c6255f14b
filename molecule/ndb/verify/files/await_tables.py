#!/usr/bin/env python3
"""Waits until a database has this many tables; runs on an SQL node. Arguments: socket, database, number."""

import sys
from time import sleep

import pymysql

# Seconds
_POLL_INTERVAL = 0.05


def main() -> None:
    """Wait for the tables."""
    socket, database, number = sys.argv[1:]
    with pymysql.connect(unix_socket=socket, user="root", autocommit=True) as server, server.cursor() as cursor:
        print("watching", flush=True)
        found = 0
        while found < int(number):
            sleep(_POLL_INTERVAL)
            cursor.execute("SELECT COUNT(*) FROM information_schema.TABLES WHERE TABLE_SCHEMA = %s", (database,))
            found = cursor.fetchone()[0]
    print(f"{found} tables", flush=True)


if __name__ == "__main__":
    main()
