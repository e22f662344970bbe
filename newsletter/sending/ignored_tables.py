"""Campaign tables that no public page shows, so that writing to them does not clear the page cache."""

from cms.site.page_cache.sql_statements import register_ignored_tables
from newsletter.sending.models import Bounce, Campaign, Delivery, RateLimit, TrackedLink

MODELS_IGNORED_BY_PAGE_CACHE = (Campaign, Campaign.segments.through, Delivery, RateLimit, Bounce, TrackedLink)
register_ignored_tables(*(model._meta.db_table for model in MODELS_IGNORED_BY_PAGE_CACHE))
