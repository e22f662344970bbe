"""Warnings about a charter: late filings, doubtful funders and budgets, undeclared companies, conflicts."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from decimal import Decimal

from association.records.names import normalize_for_search
from cms.core.dated import today
from cms.core.french import add_article, agree, elide, euros, format_count, format_list, format_percent
from training.catalogue.models import Course
from training.charter.companies import (
    get_named_companies,
    get_undeclared_seats,
    get_unreviewed_companies,
)
from training.charter.legal_routes import LATE_FILING_ADVICE, describe_legal_route
from training.charter.models import Funder, FundingCharter, FundingLine
from training.charter.rules.company_names import get_main_companies, get_usual_name
from training.charter.rules.lifecycle import CharterState
from training.charter.rules.sessions import get_max_plausible_budget
from training.charter.services.content import get_charter_interests, get_charter_lines
from training.charter.services.legal import get_required_filings
from training.charter.services.years import get_next_session_year

#: The first digit of the SIREN number of a legal entity under public law (INSEE).
PUBLIC_SIREN_PREFIXES = ("1", "2")


def get_points_to_check(charter: FundingCharter) -> list[str]:
    """Return a French sentence for each unusual point in a charter."""
    lines = get_charter_lines(charter)
    payers = {line.funder_id: line.funder for line in lines}
    return [
        *_get_interest_warnings(charter, payers.values()),
        *_get_late_filing_warnings(lines),
        *_get_funder_warnings(payers),
        *_get_budget_warnings(charter, lines),
        *(
            f"La présentation, le titre d’un intervenant ou un lien cite {name}, qui ne figure pas parmi les "
            "financeurs : vérifiez que cette entreprise ne paie rien et ne reçoit aucune inscription."
            for name in get_named_companies([charter.course_id])[charter.course_id]
            if name not in {get_usual_name(payer.name) for payer in payers.values()}
        ),
        *_get_seat_warnings(charter, lines),
    ]


def get_warnings_since_signature(charter: FundingCharter) -> list[str]:
    """Return a French sentence for each thing that a published charter does not cover."""
    if charter.state != CharterState.PUBLISHED:
        return []
    warnings = list(_get_seat_warnings(charter, get_charter_lines(charter)))
    if names := get_unreviewed_companies([charter]).get(charter.pk):
        warnings.append(
            f"La page cite {format_list(names)}, et le site le signale. Retirez "
            "cette mention, ou faites signer une nouvelle version du dossier."
        )
    warnings += _get_expiry_warnings(charter)
    year = get_next_session_year(charter.course_id)
    if year > charter.year and charter.course.sessions.not_cancelled().filter(starts_at__year=year).exists():
        warnings.append(
            f"Une session a lieu en {year}, alors que le dossier de financement porte sur {charter.year}. "
            "Dans le dossier, cliquez sur « Préparer une autre année »."
        )
    return warnings


def _get_expiry_warnings(charter: FundingCharter) -> Iterator[str]:
    """Ask for a new version of an expired charter, unless its course is finished."""
    if charter.valid_until is None or charter.valid_until >= today():
        return
    course = Course.objects.filter(pk=charter.course_id)
    if course.finished().exists():
        return
    effect = "restent ouvertes" if course.online().exists() else "sont fermées"
    yield (
        f"Le dossier de financement a expiré. Les inscriptions {effect}. "
        "Dans le dossier, cliquez sur « Créer une nouvelle version »."
    )


def _get_seat_warnings(charter: FundingCharter, lines: Iterable[FundingLine]) -> Iterator[str]:
    declared = {
        get_usual_name(line.funder.name)
        for line in lines
        if line.category == FundingLine.Category.REGISTRATION
    }
    for company, count in Counter(seat.company for seat in get_undeclared_seats([charter])).items():
        if company not in declared:
            yield (
                f"{company} paie {format_count(count, 'place')}. Ajoutez ce financement au dossier, dans la "
                "catégorie « Frais d’inscription », ou corrigez le payeur."
            )


def _get_budget_warnings(charter: FundingCharter, lines: Iterable[FundingLine]) -> Iterator[str]:
    """Warn about a budget that was raised while companies pay, or that the hours and seats cannot explain."""
    industry = sum(line.amount for line in lines if line.funder.kind == Funder.Kind.INDUSTRY)
    lowest = min((Decimal(old_budget) for old_budget, *_ in charter.budget_changes), default=None)
    if industry and lowest and lowest < charter.budget:
        share = format_percent(industry, lowest, decimals=0)
        yield (
            f"Le budget est passé de {euros(lowest)} à {euros(charter.budget)}. Sans cette hausse, les "
            f"entreprises en financeraient {share} : demandez-en le détail."
        )
    sessions = charter.course.sessions.not_cancelled().filter(starts_at__year=charter.year)
    sizes = [(session.hours, session.capacity) for session in sessions.prefetch_related("slots")]
    sizes = sizes or [(charter.course.hours, None)]
    if charter.budget and charter.budget > get_max_plausible_budget(sizes):
        per_hour = charter.budget / sum(hours for hours, _ in sizes)
        yield (
            f"Le budget de {euros(charter.budget)} représente {euros(per_hour)} par heure. "
            "Demandez-en le détail : un budget surestimé réduit la part des entreprises."
        )


def _get_late_filing_warnings(lines: Sequence[FundingLine]) -> Iterator[str]:
    """Warn about each late filing, then once about all the companies whose filing is not recorded."""
    names: list[str] = []
    for line, route in get_required_filings(lines):
        if not route.is_late(today(), line.filed_on):
            continue
        if line.filed_on:
            yield f"{line.funder} : {describe_legal_route(line, route).lower()}."
        elif str(line.funder) not in names:
            names.append(str(line.funder))
    if names:
        yield (
            f"Le délai est passé pour {elide('que', format_list(map(add_article, names)))} "
            f"{agree(len(names), 'soumette sa', 'soumettent leur')} convention à l’ordre professionnel ou à "
            "l’agence régionale de santé (loi « anti-cadeaux ») : demandez si c’est fait. "
            f"{LATE_FILING_ADVICE}."
        )


def _get_funder_warnings(payers: Mapping[int, Funder]) -> Iterator[str]:
    """Warn about funders last signed under another name or kind, or whose kind no SIREN number proves."""
    signed = FundingLine.objects.filter(funder__in=payers, charter__signed_at__isnull=False)
    signed_as = {}
    for line in signed.select_related("charter").order_by("charter__signed_at"):
        for signed_line in line.charter.signed_content["funding"]:
            if signed_line["reference"] == line.reference:
                signed_as[line.funder_id] = signed_line["payer"], signed_line["kind"]
    for key, payer in payers.items():
        kind = payer.get_kind_display()
        signed_name, signed_kind = signed_as.get(key, (payer.name, kind))
        if signed_name != payer.name or signed_kind != kind:
            yield (
                f"{payer} ({kind}) figure dans une version signée sous le nom "
                f"{elide('de', signed_name)} ({signed_kind})."
            )
        if payer.kind != Funder.Kind.INDUSTRY and get_usual_name(payer.name) in get_main_companies().values():
            yield f"{payer} ({kind}) porte le nom d’une entreprise de santé : vérifiez sa nature."
        elif payer.kind != Funder.Kind.INDUSTRY and not payer.siren:
            yield f"{payer} ({kind}) n’a pas de n° SIREN : vérifiez que ce n’est pas une entreprise."
        elif payer.kind == Funder.Kind.PUBLIC and not payer.siren.startswith(PUBLIC_SIREN_PREFIXES):
            yield (
                f"Le n° SIREN {elide('de', payer)} ({payer.siren}) ne commence ni par 1 ni par 2, "
                "contrairement à celui de la plupart des organismes publics : vérifiez-le dans l’Annuaire "
                "des entreprises."
            )


def _get_interest_warnings(charter: FundingCharter, payers: Collection[Funder]) -> Iterator[str]:
    for interest in get_charter_interests(charter):
        links = interest.declaration.links.all() if interest.declaration else ()
        for link in links:
            for payer in match_funders_by_name(link.company, payers):
                yield (
                    f"{interest.person} déclare un lien avec {add_article(payer)}, qui finance "
                    f"{charter.course.demonstrative_name}."
                )


def match_funders_by_name(company: str, payers: Iterable[Funder]) -> list[Funder]:
    """Return the funders whose name contains, or is contained in, a company name typed as free text."""
    typed = f" {normalize_for_search(company)} "
    return [
        payer
        for payer in payers
        if f" {normalize_for_search(payer.name)} " in typed
        or typed in f" {normalize_for_search(payer.name)} "
    ]
