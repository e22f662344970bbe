"""Site search source for published reports and dashboards."""

from collections.abc import Iterable, Iterator

from cms.core.rich_text import html_to_text
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.search import registry
from cms.site.search.view_source import SearchableView, register_views
from observatory.models import Edition, ObservatoryPage

REPORT_SEARCH_KIND = SearchKind("rapports", "Rapports d’activité", order=70, icon="document")


def get_edition_entries(ids: Iterable[int]) -> Iterator[registry.Entry]:
    if not (page_url := ObservatoryPage.address()):
        return
    for edition in Edition.objects.published().with_superseded().filter(pk__in=ids, superseded=False):
        headlines = [
            f"{item['label']} : {item['value']}" + (f" ({item['limit']})" if item.get("limit") else "")
            for item in edition.content["headlines"]
        ]
        texts = [html_to_text(item["text"]) for item in edition.content["chapters"] if item["text"]]
        yield registry.Entry(
            edition.pk,
            REPORT_SEARCH_KIND,
            title=edition.content["title"],
            url=f"{page_url}rapports/{edition.pk}/",
            text=" · ".join([*texts, *headlines]),
            keywords=f"bilan annuel indicateurs {edition.year}",
            date=edition.published_on,
        )


def get_same_year_edition_ids(edition: Edition) -> Iterable[int]:
    """Return the editions to reindex when one changes, since it may supersede others of its year."""
    return Edition.objects.filter(year=edition.year).values_list("pk", flat=True)


registry.register(
    registry.Source(
        "editions",
        model=Edition,
        kinds=(REPORT_SEARCH_KIND,),
        entries=get_edition_entries,
        dependencies=((Edition, get_same_year_edition_ids),),
        page_type=ObservatoryPage,
    )
)
register_views(
    "observatory_views",
    ObservatoryPage,
    [
        SearchableView(
            "rapports/",
            "Rapports d’activité et tableaux de bord",
            "Chaque année, le réseau rend compte de son activité et de ses résultats.",
            keywords="rapport annuel, bilan",
        ),
        SearchableView(
            "bulletins/",
            "Bulletins de l’observatoire",
            "Tous les bulletins sur l’activité des réunions de concertation.",
            keywords="archives",
        ),
        SearchableView(
            "methode/",
            "Méthode de calcul de l’observatoire",
            "Les données recueillies, et la façon dont les quinzaines sont comparées.",
            keywords="méthodologie",
        ),
        SearchableView(
            "sentinelles/",
            "Enquêtes sentinelles",
            "Des correspondants signalent au réseau les difficultés dans les soins.",
            keywords="synthèses",
        ),
    ],
)
