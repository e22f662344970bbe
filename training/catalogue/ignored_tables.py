"""The catalogue tables that no public page displays. Writing to them does not clear the page cache."""

from cms.site.page_cache.sql_statements import register_ignored_tables
from training.catalogue.models import TrainingNeed

register_ignored_tables(TrainingNeed._meta.db_table)
