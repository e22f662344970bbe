"""The middleware of every request: reference, bounds of what is read, maintenance mode, privacy headers."""

import secrets

from django.conf import settings
from django.core.exceptions import RequestDataTooBig
from django.core.signals import request_started
from django.dispatch import receiver
from django.shortcuts import render

from cms.logs import reference
from cms.token_addresses import holds_token


class RequestReferenceMiddleware:
    """Gives each request a short reference, in its logs and on its error page."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        # Letters and digits a person can read over the telephone.
        request.reference = "".join(secrets.choice("ABCDEFGHJKMNPQRSTUVWXYZ23456789") for _ in range(8))
        token = reference.set(request.reference)
        try:
            response = self.get_response(request)
        finally:
            reference.reset(token)
        response["X-Request-Reference"] = request.reference
        return response


@receiver(request_started)
def forget_charset(environ, **kwargs):
    """Have every request read in UTF-8, as our pages are written, whatever its header says.

    Django takes any charset, for the address too: some take hours (punycode), and others would put in the
    cache the page of another address.
    """
    kind, *parameters = environ.get("CONTENT_TYPE", "").split(";")
    if parameters:
        boundary = [one for one in parameters if one.strip().lower().startswith("boundary=")]
        environ["CONTENT_TYPE"] = ";".join([kind, *boundary[:1]])


class HeavyFormMiddleware:
    """Refuses a form that would fill the memory as it is read, unless staff send it."""

    #: Such as « %E9 »: Python 3.11 takes 190 bytes to read each.
    MOST_ESCAPES = 100_000

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        return self.get_response(request)

    def process_view(self, request, *view):
        """Before the check against CSRF, which reads the form."""
        is_form = request.content_type == "application/x-www-form-urlencoded"
        is_heavy = is_form and request.body.count(b"%") > self.MOST_ESCAPES
        if is_heavy and not request.user.has_perm("wagtailadmin.access_admin"):
            raise RequestDataTooBig("A form with too many escaped characters.")


class MaintenanceMiddleware:
    """With MAINTENANCE=1, every address but /health/ and the static files answers 503."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        if settings.MAINTENANCE and request.path != "/health/":
            response = render(request, "503.html", status=503)
            response["Retry-After"] = "600"
            return response
        return self.get_response(request)


class PersonalPagesMiddleware:
    """Headers of privacy: no cache keeps the pages of a signed-in user (ASVS 14.3.2).

    What a page loads and links to learns where it comes from. If its address holds a key, that is the name of
    the site and no more, even in our own logs. (« no-referrer » would blank the Origin that CSRF checks.)
    """

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        response = self.get_response(request)
        response["Permissions-Policy"] = "camera=(), geolocation=(), microphone=(), payment=(), usb=()"
        if holds_token(request.path):
            response["Referrer-Policy"] = "strict-origin"
        if settings.SESSION_COOKIE_NAME in request.COOKIES and "Cache-Control" not in response:
            response["Cache-Control"] = "private, no-store"
        return response
