"""The view of Wagtail pages, error pages, robots.txt, security.txt and the upload check for nginx."""

from datetime import timedelta
from email.utils import parseaddr

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.template.loader import render_to_string
from django.utils import timezone
from django.views.decorators.http import require_safe
from wagtail.models import Site
from wagtail.views import serve

from cms.core.shared_cache import cached
from cms.patches.wagtail_internals import cache_site, cache_site_root_paths
from cms.security.denials import log_access_denied
from cms.site.pages.models import NetworkSettings

#: RFC 9116 §2.5.5 recommends that a security.txt expire in less than a year.
SECURITY_TXT_LIFETIME = timedelta(days=180)


def serve_page(request: HttpRequest, path: str) -> HttpResponseBase:
    """Call Wagtail's view with the site already found, which saves each page up to three queries."""
    site, root_paths = cached(
        f"site of {request.get_host()} {request.get_port()}",
        lambda: (Site.find_for_request(request), Site.get_site_root_paths()),
    )
    cache_site(request, site)
    cache_site_root_paths(request, root_paths)
    if site and path:  # On the way to another page, the blocks of the home page are not needed.
        site.root_page.specific = site.root_page.specific_deferred
    return serve(request, path)


def page_not_found(request, exception=None):
    return render(request, "404.html", status=404)


def permission_denied(request, exception=None):
    log_access_denied(request)
    return render(request, "403.html", status=403)


def bad_request(request, exception=None):
    """Render the 400 page without the request context, because the request could not be parsed."""
    reference = getattr(request, "reference", "")
    return HttpResponse(render_to_string("400.html", {"reference": reference}), status=400)


def csrf_failure(request, reason=""):
    return render(request, "403_csrf.html", status=403)


def server_error(request):
    """Render the 500 page without the request context.

    The context processors query the database, which may be what failed.
    """
    reference = getattr(request, "reference", "")
    return HttpResponse(render_to_string("500.html", {"reference": reference}), status=500)


def robots_txt(request: HttpRequest) -> HttpResponse:
    """Serve robots.txt: disallow the back office and account pages, or the whole site in demo mode."""
    disallowed = ["/"] if settings.DEMO else ["/admin/", "/compte/", "/espace/"]
    lines = ["User-agent: *", *(f"Disallow: {path}" for path in disallowed)]
    if not settings.DEMO:
        lines += ["", f"Sitemap: {settings.SITE_URL}/sitemap.xml"]
    lines.append("")
    return HttpResponse("\n".join(lines), content_type="text/plain; charset=utf-8")


@require_safe
def security_txt(request: HttpRequest) -> HttpResponse:
    """Serve security.txt, which gives the contact for reporting vulnerabilities (RFC 9116)."""
    network_email = NetworkSettings.objects.values_list("email", flat=True).first()
    email = network_email or parseaddr(settings.DEFAULT_FROM_EMAIL)[1]
    lines = [
        f"Contact: mailto:{email}",
        f"Expires: {timezone.now() + SECURITY_TXT_LIFETIME:%Y-%m-%dT00:00:00Z}",
        "Preferred-Languages: fr, en",
        f"Canonical: {settings.SITE_URL}/.well-known/security.txt",
        "",
    ]
    return HttpResponse("\n".join(lines), content_type="text/plain; charset=utf-8")


@require_safe
def check_upload_permission(request: HttpRequest) -> HttpResponse:
    """Respond 204 if the user has access to the back office, and 403 otherwise.

    nginx calls this view before it buffers an upload.
    """
    if request.user.has_perm("wagtailadmin.access_admin"):
        return HttpResponse(status=204)
    log_access_denied(request)
    return HttpResponse(status=403)
