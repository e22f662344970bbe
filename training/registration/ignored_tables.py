"""Registration tables that no public page shows, so writing to them does not invalidate the page cache."""

from django.apps import apps

from cms.site.page_cache.sql_statements import register_ignored_tables

# The count of taken seats is stored on the session. Course pages show the ratings and the registration form.
SHOWN_ON_COURSE_PAGES = ("feedbackanswer", "signupterms", "question", "option")
models = apps.get_app_config("registration").get_models(include_auto_created=True)
tables = (model._meta.db_table for model in models if model._meta.model_name not in SHOWN_ON_COURSE_PAGES)
register_ignored_tables(*tables)
