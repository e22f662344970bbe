"""Warnings shown before a charter is approved: late filings, changed funders and conflicts of interest."""

from collections.abc import Collection, Iterable, Iterator, Mapping

from association.records.names import normalize_for_search
from cms.core.dated import today
from training.charter.backoffice.legal_routes import describe_legal_route
from training.charter.models import Funder, FundingCharter, FundingLine
from training.charter.services.content import get_charter_interests, get_charter_lines
from training.charter.services.legal import get_required_filings


def get_points_to_check(charter: FundingCharter) -> list[str]:
    """Return a French sentence for each unusual point in a charter."""
    lines = get_charter_lines(charter)
    payers = {line.funder_id: line.funder for line in lines}
    return [
        *_get_late_filing_warnings(lines),
        *_get_funder_warnings(payers),
        *_get_interest_warnings(charter, payers.values()),
    ]


def _get_late_filing_warnings(lines: Iterable[FundingLine]) -> Iterator[str]:
    for line, route in get_required_filings(lines):
        if route.is_late(today(), line.filed_on):
            yield f"{line.funder} : {describe_legal_route(line, route)}."


def _get_funder_warnings(payers: Mapping[int, Funder]) -> Iterator[str]:
    """Warn about funders last signed under another name or kind, or whose kind no SIREN number proves."""
    signed = FundingLine.objects.filter(funder__in=payers, charter__signed_at__isnull=False)
    signed_as = {}
    for line in signed.select_related("charter").order_by("charter__signed_at"):
        for signed_line in line.charter.content["funding"]:
            if signed_line["reference"] == line.reference:
                signed_as[line.funder_id] = signed_line["payer"], signed_line["kind"]
    for key, payer in payers.items():
        now = payer.name, payer.get_kind_display()
        if signed_as.get(key, now) != now:
            yield (
                f"{payer} ({now[1]}) figure dans une version signée sous le nom de {signed_as[key][0]} "
                f"({signed_as[key][1]})."
            )
        if payer.kind not in (Funder.Kind.INDUSTRY, Funder.Kind.PUBLIC) and not payer.siren:
            yield f"{payer} ({now[1]}) n’a pas de n° SIREN : vérifiez que ce n’est pas une entreprise."


def _get_interest_warnings(charter: FundingCharter, payers: Collection[Funder]) -> Iterator[str]:
    for interest in get_charter_interests(charter):
        links = interest.declaration.links.all() if interest.declaration else ()
        for link in links:
            for payer in match_funders_by_name(link.company, payers):
                yield f"{interest.person} déclare un lien avec {payer}, qui finance cette formation."


def match_funders_by_name(company: str, payers: Iterable[Funder]) -> list[Funder]:
    """Return the funders whose name contains, or is contained in, a company name typed as free text."""
    typed = f" {normalize_for_search(company)} "
    return [
        payer
        for payer in payers
        if f" {normalize_for_search(payer.name)} " in typed
        or typed in f" {normalize_for_search(payer.name)} "
    ]
