"""Generation of the nginx configuration from deploy/nginx/maillage.conf and the settings."""

import re
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path

from django.conf import settings
from django.http import HttpResponse
from django.test import RequestFactory
from django.utils.module_loading import import_string

from cms.core import upload_limits
from cms.security.token_urls import TOKEN_PREFIX_PATTERN
from cms.site.page_cache import accel_redirect, files
from cms.site.page_cache.cached_page import require_revalidation

NGINX_TEMPLATE_PATH = Path(settings.BASE_DIR) / "deploy" / "nginx" / "maillage.conf"
#: These middleware classes add no header to a cached page, so get_page_headers() skips them.
SKIPPED_MIDDLEWARE = (
    "cms.security.middleware.RequestReferenceMiddleware",
    "cms.site.page_cache.middleware.PageCacheMiddleware",
)
#: The page headers that static files (styles, scripts and images) get too.
STATIC_FILE_HEADERS = ("Content-Security-Policy", "Strict-Transport-Security", "X-Content-Type-Options")
HTTPS_PART_PATTERN = re.compile(r"^ *# --- HTTPS\n.*?^ *# --- end of HTTPS\n", re.MULTILINE | re.DOTALL)
SHARED_PART_PATTERN = re.compile(r"^# --- shared\n.*?^# --- end of shared\n", re.MULTILINE | re.DOTALL)
#: This version of nginx introduced `http2 on`, and warns about `listen … http2`.
HTTP2_DIRECTIVE_VERSION = (1, 25, 1)
#: What the files of one request may weigh, in each location that takes uploads.
MAX_FILE_BYTES_BY_PLACEHOLDER = {
    "PUBLIC_FORM_SIZE": upload_limits.MAX_PUBLIC_FORM_BYTES,
    "STAFF_FORM_SIZE": upload_limits.MAX_STAFF_FORM_BYTES,
    "REGISTER_FORM_SIZE": max(upload_limits.MAX_NATIONAL_FILE_BYTES, upload_limits.MAX_TRIAL_REGISTER_BYTES),
    "VIDEO_FORM_SIZE": upload_limits.MAX_VIDEO_BYTES,
    "WORDPRESS_FORM_SIZE": upload_limits.MAX_WORDPRESS_FORM_BYTES,
}


def render_nginx_config(
    *,
    upstream: str,
    certificates: str,
    plain: str | None = None,
    front: str | None = None,
    logs: str = "/var/log/nginx",
    shared: bool = False,
) -> str:
    """Return the text of the nginx configuration.

    Args:
        upstream: The address that gunicorn listens on.
        certificates: The folder that contains fullchain.pem and privkey.pem.
        plain: An address to listen on without HTTPS, when a reverse proxy in front terminates TLS.
        front: The IP address or network of that proxy. Only its X-Forwarded-For header is trusted.
        logs: The folder of the nginx logs.
        shared: Whether this nginx serves other sites, whose behaviour must not change.
    """
    hosts = [host for host in settings.ALLOWED_HOSTS if host not in ("*", "[::1]")]
    secure = settings.SITE_URL.startswith("https:")
    headers = get_page_headers(secure=secure, host=hosts[0])
    added_headers = files.get_nginx_headers(headers)
    text = NGINX_TEMPLATE_PATH.read_text()
    if not shared:
        text = SHARED_PART_PATTERN.sub("", text)
    if plain:
        text = HTTPS_PART_PATTERN.sub("", text)
        listen = [f"listen {plain};"]
    else:
        listen = get_https_directives(get_nginx_version(), shared=shared)
    if front:
        listen += [f"set_real_ip_from {front};", "real_ip_header X-Forwarded-For;"]
    values = {
        "UPSTREAM": upstream,
        "CSRF_COOKIE": re.escape(settings.CSRF_COOKIE_NAME),
        "HEADERS_HASH": files.hash_headers(headers),
        "HOSTS": " ".join(hosts),
        "SITE_URL": settings.SITE_URL,
        "LISTEN": "\n    ".join(listen),
        "SCHEME": "https" if secure else "$scheme",
        "CERTIFICATES": certificates,
        "TOKEN_PREFIX": TOKEN_PREFIX_PATTERN,
        "LOGS": logs,
        "STATIC_ROOT": str(settings.STATIC_ROOT).rstrip("/"),
        "PAGES_DIR": str(settings.PAGES_DIR),
        "ACCEL_REDIRECT_PREFIX": accel_redirect.INTERNAL_URL_PREFIX,
        "HEADERS": _format_add_header_lines(added_headers),
        "STATIC_HEADERS": _format_add_header_lines(
            (name, value) for name, value in added_headers if name in STATIC_FILE_HEADERS
        ),
    }
    for name, max_bytes in MAX_FILE_BYTES_BY_PLACEHOLDER.items():
        # The margin also lets a file just past its limit reach the form, which refuses it and keeps the text.
        values[name] = str(max_bytes + upload_limits.MAX_FORM_TEXT_BYTES)
    for name, value in values.items():
        text = text.replace(f"@{name}@", value)
    return text


def get_nginx_version() -> tuple[int, ...]:
    """Return the version of this machine's nginx, or an empty tuple if it has none."""
    program = shutil.which("nginx") or shutil.which("nginx", path="/usr/sbin")
    if program is None:
        return ()
    process = subprocess.run([program, "-v"], capture_output=True, text=True, check=False)  # noqa: S603
    return tuple(int(number) for number in re.findall(r"\d+", process.stderr)[:3])


def get_https_directives(version: tuple[int, ...], *, shared: bool) -> list[str]:
    """Return the directives that make the site listen on port 443, as this version of nginx writes them."""
    listen = ["listen 443 ssl;", "listen [::]:443 ssl;"]
    if version >= HTTP2_DIRECTIVE_VERSION:
        return [*listen, "http2 on;"]
    if shared:
        # The earlier form would turn HTTP/2 on for every site of the port.
        return listen
    return ["listen 443 ssl http2;", "listen [::]:443 ssl http2;"]


def get_page_headers(*, secure: bool, host: str) -> dict[str, str]:
    """Return the headers of a cached page, by running a dummy request through the real middleware."""

    def page(request):
        response = HttpResponse(headers={"Content-Type": files.HTML_CONTENT_TYPE})
        request.session.get("anything")  # The base template reads the session too, which adds Vary: Cookie.
        require_revalidation(response)
        return response

    handler = page
    middleware = [dotted_path for dotted_path in settings.MIDDLEWARE if dotted_path not in SKIPPED_MIDDLEWARE]
    for name in reversed(middleware):
        handler = import_string(name)(handler)
    request = RequestFactory().get("/", secure=secure, HTTP_HOST=host)
    return dict(handler(request).items())


def _format_add_header_lines(headers: Iterable[tuple[str, str]]) -> str:
    return "\n".join(
        f"        add_header {name} {_quote_header_value(value)} always;" for name, value in headers
    )


def _quote_header_value(value: str) -> str:
    if set(value) & set('"\\$'):
        raise ValueError(f"nginx cannot say this header as it is: {value}")
    return f'"{value}"'
