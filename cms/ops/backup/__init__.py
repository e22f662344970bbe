"""Backup and restore of the database and the uploaded files, as one signed archive (docs/runbook.md).

The entry points are `services.back_up` and `services.restore`, which `manage.py backup` and `manage.py
restore` call. An archive cannot be used to sign in: sessions and the bodies of confidential e-mails are
excluded when it is written (see excluded_data.py). The app also deletes orphan files and adds deployment
checks. `verification` and `key_proof` show that the archives can be restored (docs/backups.md).

PostgreSQL is restored with psql rather than `pg_restore --clean`, so that emptying, restoring and comparing
all the tables is one transaction. A SQLite archive is copied to PostgreSQL row by row: dumpdata would cut
microseconds, run signals and lose the sequences, and pgloader would not compare the values.
"""
