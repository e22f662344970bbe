"""Addresses of the demonstration, as one JSON object.

python -m benchmarks.demo_pages site     those of bench-site, with the queries of a first visit
python -m benchmarks.demo_pages audit    those of audit-site: a page of each type, screens that are no pages
python -m benchmarks.demo_pages themes [theme]    the site's themes; with a theme, switches to it
"""

import json
import re
import sys

import django

django.setup()

from django.apps import apps  # noqa: E402
from django.core.cache import cache  # noqa: E402
from django.db import connection  # noqa: E402
from django.db.models import Count  # noqa: E402
from django.test import Client  # noqa: E402
from django.test.utils import CaptureQueriesContext  # noqa: E402
from wagtail.models import Site  # noqa: E402

from cms.site.pages.models.base import BasePage  # noqa: E402

MEASURED = {"home": "pages.HomePage", "news_index": "pages.NewsIndexPage"}
LONG_GUIDELINE_SLUG = "adenocarcinome-du-colon-du-diagnostic-a-la-surveillance"
SEARCH = "/recherche/?q=cancer"
#: Pages found through a link: name, type of the linking page, and URL pattern.
LINKED = [
    ("fiche d’un adhérent", "membership.MembersPage", r'href="(/[\w-]+/(?!partenaires/)[\w-]+/)"'),
    ("partenaires", "membership.MembersPage", r'href="(/[\w-]+/partenaires/)"'),
    ("fiche d’un groupe", "groups.GroupsPage", r'href="(/[\w-]+/[\w-]+/)"'),
]
OTHERS = {
    "recherche": SEARCH,
    "recherche sans résultat": "/recherche/?q=xylophone",
    "bulletin d’adhésion": "/adherer/",
    "connexion": "/compte/login/",
    "page introuvable": "/nulle-part/",
}
client = Client(headers={"host": "localhost"})


def get_first_page_url(model, **filters):
    """Return the URL of the first live public page of a type, or None."""
    page = model.objects.live().public().filter(**filters).order_by("path").first()
    return page and page.get_url(current_site=Site.objects.get(is_default_site=True))


def measured():
    paths = {name: get_first_page_url(apps.get_model(label)) for name, label in MEASURED.items()}
    paths |= {
        "article": get_first_page_url(apps.get_model("pages.NewsPage"), image__isnull=False),
        "course": get_congress_url(),
        "guideline": get_first_page_url(apps.get_model("knowledge.GuidelinePage"), slug=LONG_GUIDELINE_SLUG),
        "search": SEARCH,
    }
    return {name: (path, queries(path)) for name, path in paths.items() if path}


def get_congress_url():
    """Return the URL of the online course that has the longest timetable, the congress, or None."""
    catalogue = get_first_page_url(apps.get_model("catalogue.CataloguePage"))
    courses = apps.get_model("catalogue.Course").objects.online()
    course = courses.alias(rows=Count("programme_items")).order_by("-rows", "pk").first()
    return f"{catalogue}{course.slug}/" if catalogue and course else None


def queries(path):
    client.get(path)  # the code of the page is loaded, its images are resized
    cache.clear()
    with CaptureQueriesContext(connection) as asked:
        client.get(path)
    return len(asked)


def audited():
    models = sorted(apps.get_models(), key=lambda model: model._meta.label)
    types = {
        str(model._meta.verbose_name): get_first_page_url(model)
        for model in models
        if issubclass(model, BasePage)
    }
    return {name: path for name, path in types.items() if path} | linked() | OTHERS


def linked():
    urls = {}
    for name, label, pattern in LINKED:
        url = get_first_page_url(apps.get_model(label))
        below = [href for href in re.findall(pattern, client.get(url).text) if href.startswith(url)]
        if below:
            urls[name] = below[0]
    return urls


def themes(choice=None):
    """Switch the site to a theme if one is given. Returns the current theme and the list of all."""
    network = apps.get_model("pages.NetworkSettings").load()
    field = network._meta.get_field("site_theme")
    if choice:
        network.site_theme = field.clean(choice, network)
        network.save()
    return {"current": network.site_theme, "all": [value for value, _ in field.choices]}


if __name__ == "__main__":
    print(json.dumps({"site": measured, "audit": audited, "themes": themes}[sys.argv[1]](*sys.argv[2:])))
