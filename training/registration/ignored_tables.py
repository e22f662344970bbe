"""Registration tables that no public page shows, so writing to them does not invalidate the page cache."""

from django.apps import apps

from cms.site.page_cache.sql_statements import register_ignored_tables

# The count of taken seats is stored on the session. Course pages show the ratings and the sign-up form.
SHOWN_MODELS = ("FeedbackAnswer", "Question", "SignUpTerms")
models = apps.get_app_config("registration").get_models()
tables = (model._meta.db_table for model in models if model.__name__ not in SHOWN_MODELS)
register_ignored_tables(*tables)
