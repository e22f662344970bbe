"""The tables of the ledger do not invalidate the page cache, because no public page shows them."""

from django.apps import apps

from cms.site.page_cache.sql_statements import register_ignored_tables

register_ignored_tables(*(model._meta.db_table for model in apps.get_app_config("finance").get_models()))
