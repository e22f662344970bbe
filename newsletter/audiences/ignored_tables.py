"""The audience tables that no public page shows, so writing to them does not clear the page cache."""

from cms.site.page_cache.sql_statements import register_ignored_tables
from newsletter.audiences.models import Contact, Segment, SubscriptionPreference, Suppression

register_ignored_tables(
    *(model._meta.db_table for model in (Contact, Segment, Suppression, SubscriptionPreference))
)
