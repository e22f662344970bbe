"""Sign in to a new site over HTTP, publish a page, and read it as a visitor. `.ci/habits` runs this.

It also opens what the package reads from cms/resources/: the manual, « Nouveautés », a PDF.
"""

import os
import sys

import requests
from requests.adapters import HTTPAdapter, Retry

SITE_URL = sys.argv[1]
TITLE = "Notre première page"
EXAMPLE_FOOTER = "Avec le soutien de la Région Exemple"

session = requests.Session()
session.trust_env = False
# The status is 503 while the site is being prepared, and until its worker has started.
retry = Retry(120, read=0, status_forcelist=[503], backoff_factor=1, backoff_max=1)
session.mount("http://", HTTPAdapter(max_retries=retry))


def get(path: str, expected_text: str) -> requests.Response:
    """Return a page, or exit unless it is served without a redirect and has this text."""
    response = session.get(SITE_URL + path, timeout=120, allow_redirects=False)
    if response.status_code != 200 or expected_text not in response.text:
        sys.exit(f"{path} should show {expected_text!r}, and answered {response.status_code} without it.")
    return response


def submit(path: str, fields: dict[str, str]) -> None:
    """Open a form and send it. Exit if it is refused."""
    get(path, "csrfmiddlewaretoken")
    token = {"csrfmiddlewaretoken": session.cookies["csrftoken"]}
    response = session.post(SITE_URL + path, fields | token, timeout=120, allow_redirects=False)
    if not response.is_redirect:
        sys.exit(f"The form of {path} was refused ({response.status_code}).")


get("/", EXAMPLE_FOOTER)
get("/static/cms/site/local.css", "funding-notice")
if "--home-only" in sys.argv:
    sys.exit()
get("/health/", '"ok": true')
home = get("/api/v2/pages/?slug=accueil", "Accueil").json()["items"][0]
submit(
    "/compte/login/",
    {"login": os.environ["DJANGO_SUPERUSER_EMAIL"], "password": os.environ["DJANGO_SUPERUSER_PASSWORD"]},
)
get("/admin/", "/loans/")
get("/admin/aide/premiers-pas/", "/static/help/home.webp")
get("/static/help/home.webp", "WEBP")
get("/admin/nouveautes/", "Ce que vous y gagnez")
get("/admin/regionalneed/document/", "%PDF-")
submit(
    f"/admin/pages/add/pages/standardpage/{home['id']}/",
    {
        "title": TITLE,
        "slug": "bienvenue",
        "introduction": "Bienvenue sur le site du réseau.",
        "audience": "everyone",
        "owner": "1",
        "body-count": "0",
        "action-publish": "action-publish",
    },
)
session.cookies.clear()
get("/bienvenue/", TITLE)
