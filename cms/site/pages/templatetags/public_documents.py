"""The `readable` template filter, which returns a document if it is public and None otherwise."""

from django import template

from cms.site.pages.restrictions.public_documents import get_document_if_unrestricted

register = template.Library()
register.filter("readable", get_document_if_unrestricted)
