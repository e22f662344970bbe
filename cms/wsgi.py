"""The WSGI entry point, which uses the production settings by default."""

import os

from django.core.wsgi import get_wsgi_application
from django.urls import reverse

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cms.settings.production")

application = get_wsgi_application()
# Import the views and compile the URL patterns now. gunicorn's workers then share them, and their first
# request does not wait for them.
reverse("wagtailadmin_home")
