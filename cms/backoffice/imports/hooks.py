"""Registration of the import URLs and audit actions in the back office."""

from django.urls import include, path
from wagtail import hooks

from cms.backoffice.imports import urls
from cms.core import audit
from cms.imports.audit_entries import ACTIONS

audit.register(ACTIONS)


@hooks.register("register_admin_urls")
def register_import_urls():
    return [path("imports/", include(urls))]
