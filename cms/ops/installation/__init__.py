"""Installation and upgrade (`manage.py prepare`), with a schema snapshot that avoids the slow migrations.

`snapshots/` has one SQL file per database engine, with every table, index and initial row that the migrations
create. `manage.py prepare` loads it into an empty database, then applies any later migrations. A database
that already has tables is migrated as usual. `make snapshots` and each release rewrite the files.
"""
