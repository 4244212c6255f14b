# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The names that each program writes into its directories, as regular expressions for paths below them.

A directory is matched with a slash at its end. Backups and the results of benchmarks are not listed, so they stay.
"""

from __future__ import annotations

from ..file_system.leftovers import HADOOP_LOGS

ZOOKEEPER_DATA = r"myid|version-2/((log|snapshot)\.[0-9a-f]+(\.gz|\.snappy)?|(accepted|current)Epoch(\.tmp)?)?"
ZOOKEEPER_CONFIGURATION = r"zoo\.cfg(\.dynamic(\.[0-9a-f]+|\.next)?)?(\.tmp)?"
"""ZooKeeper writes zoo.cfg.bak only if zoo.cfg lists the members, which ours never does."""
NDB_DATA = (
    r"BACKUP/|ndb_\d+(\.pid|_(out|error|signal)\.log|_cluster\.log(\.\d+)?|_trace\.log\.(\d+(_t\d+)?|next)"
    r"|_config\.bin\.\d+(\.tmp)?)"
    r"|ndb_\d+_fs/((TS/)?(ts_\d+_data_file_\d+\.dat)?|(LG/)?(undo_log_\d+\.log)?|LCP/(\d+/(T\d+F\d+\.(Data|ctl))?)?"
    r"|D\d+/((DBDICT|DBDIH|DBLQH|NDBCNTR)/(T\d+/)?(S?\d*[SP]\d+\.(FragLog|FragList|TableList|SchemaLog|sysfile))?)?)?"
)
NDB_CONFIGURATION = r"config\.ini(\.previous)?"
SQL_DATA = (
    r"auto\.cnf|mysqld-auto\.cnf|mysql\.ibd|mysql_upgrade_(history|info)|ib_buffer_pool|ibdata1|ibtmp1|ib_logfile\d+"
    r"|undo_\d+|binlog\.(index|\d+)|#ib_\d+_\d+\.dblwr|#innodb_redo/(#ib_redo\d+(_tmp)?)?|#innodb_temp/(temp_\d+\.ibt)?"
)
SQL_DATABASES = r"(?!ndbinfo/)[^/]+/|(mysql|performance_schema|sys)/[^/]+\.(ibd|sdi|CSM|CSV|MYD|MYI)"
"""The deployment's databases are empty directories, because NDB holds their tables. All belong to the server's user."""
SQL_TABLES = r"(?!ndbinfo/)[\w@]+/([\w@#]+\.(ibd|sdi|ARZ|CSM|CSV|MYD|MYI))?|(?!mysql\.)[\w@]+\.ibd"
"""The user's tables and tablespaces, which no server opens without the dictionary. confirm_data_loss names them."""
SQL_CONFIGURATION = r"my\.cnf|init\.sql"
HADOOP_HOME = (
    r"etc/(hadoop/((core|hdfs)-site\.xml|ndb-config\.properties|hadoop-env\.sh)?)?"
    rf"|logs/({HADOOP_LOGS})?"
)
LOGS = r"(basic-test|format)-\d{8}T\d{6}Z\.log|experiment-workspace\.log"
BACKUP_MARKS = r"ndb-backup-\d+"
RUNTIME = r"lambdafs-(job/(lock|name|pid|progress|result)?|znodes-[^/]+\.gz|benchmark-cpu\.log|format\.lock)"
