"""Installation and upgrade (`manage.py prepare`), and the baseline migration that fills a new database.

The baseline creates the tables as the migrations in its `replaces` leave them, and adds the first rows. Each
app goes on from an empty migration whose name ends in "baseline". After the last migration, a `post_migrate`
receiver adds the cache table, the roles, the reference data and the first pages, which follow the code and
the settings.

Each later operation slows every new database. When that matters, write another baseline, with an empty
migration for each app. It replaces the last one and the later migrations, as 0002 does.
"""
