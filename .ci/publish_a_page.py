"""Sign in to a new site over HTTP, publish a page, and read it as a visitor. `.ci/habits` runs this."""

import os
import sys

import requests
from requests.adapters import HTTPAdapter, Retry

SITE_URL = sys.argv[1]
TITLE = "Notre première page"
EXAMPLE_FOOTER = "Avec le soutien de la Région Exemple"

session = requests.Session()
session.trust_env = False
session.mount("http://", HTTPAdapter(max_retries=Retry(120, read=0, backoff_factor=1, backoff_max=1)))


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
home = get("/api/v2/pages/?slug=accueil", "Accueil").json()["items"][0]
submit(
    "/compte/login/",
    {"login": os.environ["DJANGO_SUPERUSER_EMAIL"], "password": os.environ["DJANGO_SUPERUSER_PASSWORD"]},
)
get("/admin/", "/loans/")
submit(
    f"/admin/pages/add/pages/standardpage/{home['id']}/",
    {"title": TITLE, "slug": "bienvenue", "body-count": "0", "action-publish": "action-publish"},
)
session.cookies.clear()
get("/bienvenue/", TITLE)
