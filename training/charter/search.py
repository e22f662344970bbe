"""The site search source for funders, each indexed under every name it has in the public register."""

from collections import defaultdict
from collections.abc import Collection, Iterator

from django.utils.http import urlencode

from cms.core.french import format_list
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.search import registry
from training.charter import register
from training.charter.models import Funder, FundingCharter, FundingLine, FundingRegisterPage

PAYER_SEARCH_KIND = SearchKind("financeurs", "Financeurs des formations", order=78)


def get_funder_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
    """Yield an entry for each given funder that is in the register, if the register page is public."""
    page = filter_public_pages(FundingRegisterPage.objects.all()).first()
    register_url = page.get_url() if page else None
    if not register_url:
        return
    payers = dict(FundingLine.objects.filter(funder__in=ids).values_list("pk", "funder"))
    lines_by_payer = defaultdict(list)
    for dossier in register.latest_versions(register.get_dossiers()):
        for line in dossier.lines:
            if payer := payers.get(int(line.reference.removeprefix("FI"))):
                lines_by_payer[payer].append(line)
    for payer, lines in lines_by_payer.items():
        last = lines[0]
        courses = sorted({line.course for line in lines})
        yield registry.Entry(
            payer,
            PAYER_SEARCH_KIND,
            title=last.payer,
            url=f"{register_url}?{urlencode({register.PAYER: last.payer})}",
            text=f"{last.kind}. Finance {format_list(courses)}.",
            keywords=" ".join({line.payer for line in lines}) + " financement formations laboratoire",
        )


def get_charter_funder_ids(charter: FundingCharter) -> list[int]:
    """Return the funders to reindex when a signed charter changes, as on publication."""
    return list(charter.lines.values_list("funder", flat=True)) if charter.is_signed else []


registry.register(
    registry.Source(
        "payers",
        model=Funder,
        kinds=(PAYER_SEARCH_KIND,),
        entries=get_funder_entries,
        dependencies=((FundingCharter, get_charter_funder_ids),),
        page_type=FundingRegisterPage,
    )
)
