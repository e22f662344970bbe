"""The site search source for the governing bodies that have a public page."""

from collections.abc import Iterable, Iterator

from django.utils.timezone import localdate

from association.governance.bodies import public_directory
from association.governance.models import Body, GovernancePage
from association.governance.register.models import RegisterEntry
from association.governance.register.public_decisions import get_public_decisions
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.search import registry
from cms.site.search.view_source import SearchableView, register_views

BODY_SEARCH_KIND = SearchKind("instances", "Instances", order=55, icon="user")


def get_search_entries(ids: Iterable[int]) -> Iterator[registry.Entry]:
    """Yield the search entries of the published bodies among these ids, if the governance page is public."""
    page = filter_public_pages(GovernancePage.objects.all()).first()
    page_url = page.get_url() if page else None
    if not page_url:
        return
    for body in public_directory.get_published_bodies().filter(pk__in=ids):
        yield registry.Entry(
            body.pk,
            BODY_SEARCH_KIND,
            title=body.name,
            url=f"{page_url}{body.slug}/",
            text=body.mission,
            keywords=f"{body.short_name} {body.get_kind_display()} gouvernance {describe_decisions(body)}",
        )


def describe_decisions(body: Body) -> str:
    """Return the words that find a body by its published decisions: what they are, and their years."""
    dates = (
        get_public_decisions(body).prefetch_related(None).values_list("item__meeting__starts_at", flat=True)
    )
    years = sorted({str(localdate(starts_at).year) for starts_at in dates})
    return " ".join(["décisions résolutions", *years]) if years else ""


registry.register(
    registry.Source(
        "bodies",
        model=Body,
        kinds=(BODY_SEARCH_KIND,),
        entries=get_search_entries,
        dependencies=((RegisterEntry, lambda entry: [entry.body_id]),),
        page_type=GovernancePage,
    )
)
register_views(
    "governance_views",
    GovernancePage,
    [
        SearchableView(
            "textes-fondateurs/",
            "Textes fondateurs",
            "Objet du réseau, conditions d’adhésion et engagements des membres.",
            keywords="statuts, règlement intérieur, charte, convention constitutive",
        ),
    ],
)
