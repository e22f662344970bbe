"""Views of the files generated from the directories, and of the list that a facility can embed."""

import csv
import io
import json
from collections.abc import Callable
from datetime import timedelta
from functools import wraps

from csp.decorators import csp_replace
from django.conf import settings
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.loader import render_to_string
from django.utils.cache import patch_cache_control
from django.utils.feedgenerator import Rss201rev2Feed
from django.utils.http import content_disposition_header
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.http import require_safe

from association.organisations.models import Organisation
from care.boards.services.sessions import make_local_datetime
from care.care_services.search import get_public_services
from care.models import CareService
from care.sharing import leaflets, open_data
from care.sharing.links import get_directory_urls, get_news_with_urls
from cms.core import shared_cache
from cms.core.dated import today
from cms.documents import exports
from cms.site.pages.models import NetworkSettings
from cms.site.pages.serving.cacheable import cacheable
from cms.site.pages.syndication.feed_items import clean_xml_text

FEED_MAX_AGE = timedelta(days=92)
MAX_FEED_ITEMS = 100


def _cached_file_view(make: Callable[..., tuple[bytes, str, str]]) -> Callable[..., HttpResponse]:
    """Turn a slow function that returns (content, media type, file name) into a view.

    The function receives the URL parameters, and its result is cached for all visitors.
    """

    @require_safe
    @cacheable()
    @wraps(make)
    def view(request, **parameters):
        if request.GET:
            return redirect(request.path)
        key = f"care.file:{request.path}:{today()}"
        content, media_type, name = shared_cache.cached(key, lambda: make(**parameters))
        disposition = content_disposition_header(media_type != "application/pdf", name)
        return HttpResponse(content, content_type=media_type, headers={"Content-Disposition": disposition})

    return view


@_cached_file_view
def leaflet_file(name):
    leaflet = leaflets.build_leaflet(name)
    if leaflet is None:
        raise Http404
    return leaflet.as_pdf(), "application/pdf", f"{name[:80]}-{today()}.pdf"


def _get_directory_urls_or_404() -> dict[str, str | None]:
    """Return the URLs of the directories, provided that the directory of care services is public."""
    urls = get_directory_urls()
    if not urls["careservice"]:
        raise Http404
    return urls


def _rows():
    urls = _get_directory_urls_or_404()
    return open_data.get_rows(urls["careservice"], urls["tumorboard"])


@_cached_file_view
def data_csv():
    """Build the open data CSV.

    It is meant for programs, so numbers keep a decimal point. Formulas are escaped in case it is opened in a
    spreadsheet.
    """
    text = io.StringIO()
    writer = csv.writer(text, delimiter=";")
    writer.writerow(open_data.FIELD_DESCRIPTIONS)
    for row in _rows():
        writer.writerow(
            exports.escape_formula(value) if isinstance(value, str) else value for value in row.values()
        )
    return text.getvalue().encode("utf-8-sig"), exports.CSV_CONTENT_TYPE, f"offre-de-soins-{today()}.csv"


@_cached_file_view
def data_json():
    payload = {
        "publisher": NetworkSettings.current().name,
        "date": today().isoformat(),
        "licence": open_data.OPEN_DATA_LICENCE,
        "demonstration": settings.DEMO,
        "fields": open_data.FIELD_DESCRIPTIONS,
        "services": _rows(),
    }
    return (
        json.dumps(payload, ensure_ascii=False).encode(),
        "application/json",
        f"offre-de-soins-{today()}.json",
    )


@require_safe
@cacheable()
def serve_news_feed(request):
    directory_url = _get_directory_urls_or_404()["careservice"]
    title = clean_xml_text(f"{NetworkSettings.current().name} – Mises à jour des annuaires")
    rss = Rss201rev2Feed(title=title, link=f"{directory_url}nouveautes/", description=title, language="fr")
    for news, url in get_news_with_urls(today() - FEED_MAX_AGE)[:MAX_FEED_ITEMS]:
        rss.add_item(
            title=clean_xml_text(str(news.entry)),
            link=url,
            description=news.description,
            unique_id=f"{url}#{news.on}",
            pubdate=make_local_datetime(news.on),
        )
    response = HttpResponse(content_type="application/rss+xml; charset=utf-8")
    rss.write(response, "utf-8")
    return response


@require_safe
@xframe_options_exempt
@csp_replace({"frame-ancestors": ["*"]})
def embedded_list(request, slug):
    """Render a facility's services for an iframe.

    Any site may frame this page, so it is rendered without the request: it shows no user data and offers no
    action.
    """
    directory_url = _get_directory_urls_or_404()["careservice"]
    organisations = Organisation.objects.filter(pk__in=CareService.objects.validated().values("organisation"))
    organisation = get_object_or_404(organisations, slug=slug)
    context = {
        "organisation": organisation,
        "services": get_public_services().filter(organisation=organisation).prefetch_related("care_types"),
        "address": directory_url,
        "network": NetworkSettings.current(),
        "demo": settings.DEMO,
    }
    response = HttpResponse(
        render_to_string("care/sharing/embedded.html", context), headers={"X-Robots-Tag": "noindex"}
    )
    patch_cache_control(response, private=True, max_age=900)
    return response
