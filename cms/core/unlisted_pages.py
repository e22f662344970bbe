"""The headers of public pages that neither a cache nor a search engine may keep."""

from django.http import HttpResponseBase
from django.utils.cache import add_never_cache_headers


def forbid_caching_and_indexing(response: HttpResponseBase) -> HttpResponseBase:
    """Add the headers that keep a response out of caches and search engines, and return it."""
    response["X-Robots-Tag"] = "noindex, noarchive"
    add_never_cache_headers(response)
    return response
