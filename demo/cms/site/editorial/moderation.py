"""Pending editorial work: pages in moderation, a draft and pages due for review."""

from datetime import timedelta

from django.utils import timezone
from django.utils.text import slugify

from cms.site.pages.models import NewsIndexPage, NewsPage, StandardPage
from demo.cms.site.pages.text import apply_typography, build_paragraph

#: (title, summary, whether the page is submitted to the editorial committee).
DRAFTS = [
    ("Rencontre des infirmières de coordination : les inscriptions ouvrent bientôt",
     "Une journée d’échanges entre l’hôpital et la ville, en février, à Carcassonne.", True),
    ("Soins de support : l’annuaire s’ouvre aux professionnels libéraux",
     "Psychologues, diététiciennes, enseignants en activité physique adaptée : comment y figurer.", True),
    ("Bilan de l’année : ce que nous aimerions raconter", "Premières idées, à compléter avec chaque pôle.",
     False),
]  # fmt: skip

#: Pages whose review date is near or past: (slug, days from today).
REVIEWS = [("missions", -40), ("gouvernance", -5), ("le-reseau", 12), ("accessibilite", 25)]


def create_pending_pages(author):
    index = NewsIndexPage.objects.get()
    for title, summary, submitted in DRAFTS:
        page = NewsPage(
            title=apply_typography(title),
            slug=slugify(title)[:60].strip("-"),
            summary=apply_typography(summary),
            body=[build_paragraph(f"<p>{summary}</p>")],
            owner=author,
            live=False,
        )
        index.add_child(instance=page)
        page.save_revision(user=author)
        if submitted:
            page.get_workflow().start(page, author)
    today = timezone.localdate()
    for slug, days in REVIEWS:
        for page in StandardPage.objects.filter(slug=slug):
            page.review_due = today + timedelta(days=days)
            page.owner = author
            page.save(update_fields=["review_due", "owner"])
