"""Factories for crisis pages and crisis records."""

from datetime import date, timedelta

from cms.site.editorial.models import Crisis, CrisisItem, CrisisPage
from cms.site.pages.models import Theme
from tests.public_site import add_page

FIRST = date(2020, 3, 17)


def create_crisis_page(site, items=0, *, live=True, **fields):
    """Create a crisis page with one item a day, across three sources, two themes and every audience."""
    page = add_page(
        site.home,
        CrisisPage(title="Épidémie", slug="epidemie", introduction="Ce qui change.", live=live, **fields),
    )
    add_items(page, items)
    return page


def add_items(page, count):
    """Append `count` items to the page."""
    themes = list(Theme.objects.filter(kind="subject")[:2])
    audiences = ("everyone", "patients", "professionals")
    before = page.items.count()
    for number in range(before, before + count):
        page.items.add(
            CrisisItem(
                title=f"Consigne {number}",
                source=("ARS", "INCa", "Ministère")[number % 3],
                theme=themes[number % 2],
                audience=audiences[number % 3],
                published_on=FIRST + timedelta(days=number),
                text="<p>Appelez avant de venir.</p>",
            )
        )
    revision = page.save_revision()
    if page.live:
        revision.publish()


def create_prepared_crisis(page, **fields):
    return Crisis.objects.create(title="Épidémie", message="Les soins continuent.", page=page, **fields)
