"""French descriptions of what a charter is missing, each linked to the screen and field that fix it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse

from cms.backoffice.link_permissions import link_if_allowed
from cms.core.french import elide, euros
from training.charter.documents import format_percent
from training.charter.rules.completeness import CharterRequirement, UnmetRequirement
from training.charter.rules.independence import IndustryShare

if TYPE_CHECKING:
    from training.charter.models import FundingCharter


#: For each kind of missing item: (sentence for describe_missing_item(); screen that fixes it; id of the
#: field on that screen).
MISSING_ITEM_MESSAGES = {
    CharterRequirement.TEXT: ("Faire adopter un texte de la charte", "text", ""),
    CharterRequirement.THEMES: ("Choisir au moins un thème", "course", "id_themes"),
    CharterRequirement.OBJECTIVES: ("Renseigner les objectifs", "course", "id_objectives"),
    CharterRequirement.TEAM: ("Ajouter les intervenants", "course", "id_team-FORMS"),
    CharterRequirement.LEAD: ("Désigner un responsable scientifique", "course", "id_team-FORMS"),
    CharterRequirement.TITLE: ("Retirer du titre le nom d’une entreprise : {name}", "course", "id_title"),
    CharterRequirement.COMMITMENT: ("Engagement à prendre : {name}", "budget", "id_commitments"),
    CharterRequirement.BUDGET: ("Indiquer le budget de la formation", "budget", "id_budget"),
    CharterRequirement.OVER_BUDGET: (
        "Corriger le budget : les financements le dépassent",
        "budget",
        "id_budget",
    ),
    CharterRequirement.FUNDING: (
        "Déclarer un financement industriel, ou qu’il n’y en a aucun",
        "budget",
        "id_nothing_received",
    ),
    CharterRequirement.UNSIGNED_FUNDER: ("Faire signer la charte en vigueur {to}", "funder", "id_signed_on"),
    CharterRequirement.AGREEMENT: ("Indiquer la convention signée avec {name}", "line", "id_agreement"),
    CharterRequirement.DECLARATION: ("Demander ses liens d’intérêts {to}", "ask", ""),
    CharterRequirement.EXAMINATION: ("Examiner les liens d’intérêts {of}", "examine", "id_relevance"),
    CharterRequirement.MITIGATION: (
        "Indiquer la mesure prise pour les liens {of}",
        "examine",
        "id_mitigation",
    ),
    CharterRequirement.COURSE_SHARE: ("du budget de cette formation", "line", "id_amount"),
    CharterRequirement.YEAR_SHARE: ("des formations de l’année", "line", "id_amount"),
    CharterRequirement.PAYER_SHARE: ("des formations de l’année", "line", "id_amount"),
}
#: The URL names of the screens that apply to a single row.
ROW_URL_NAMES = {
    "funder": "funder:signature",
    "line": "fundingcharter:line",
    "ask": "fundingcharter:ask",
    "examine": "fundingcharter:examine",
}


def describe_missing_item(item: UnmetRequirement) -> str:
    sentence, *_ = MISSING_ITEM_MESSAGES[item.requirement]
    if isinstance(item.subject, IndustryShare):
        return _describe_excess(item.subject, sentence)
    return sentence.format(name=item.subject, of=elide("de", item.subject), to=elide("à", item.subject))


def _describe_excess(share: IndustryShare, total: str) -> str:
    """Describe in French a share that exceeds the board's threshold, and by how many euros to reduce it."""
    payer = f"{share.payer} finance" if share.payer else "Les entreprises financent"
    possessive = "ses" if share.payer else "leurs"
    return (
        f"{payer} {format_percent(share.percentage)} {total}, alors que le conseil a fixé un maximum de "
        f"{format_percent(share.limit.blocking_threshold_percent)} : "
        f"réduire {possessive} financements de {euros(share.excess)}"
    )


def get_missing_item_url(item: UnmetRequirement, charter: FundingCharter) -> str:
    """Return the URL of the screen that fixes a missing item, with the field as its fragment."""
    _, screen, field = MISSING_ITEM_MESSAGES[item.requirement]
    if screen in ROW_URL_NAMES:
        if item.key is None:
            # The item comes from an earlier version only, so link to the detail page, which lists it.
            return reverse("fundingcharter:inspect", args=[charter.pk])
        url = reverse(ROW_URL_NAMES[screen], args=[item.key])
    else:
        url = {
            "text": reverse("chartertext:index"),
            "course": reverse("course:edit", args=[charter.course_id]),
            "budget": reverse("fundingcharter:budget", args=[charter.pk]),
        }[screen]
    return f"{url}#{field}" if field else url


def render_missing_item_link(item: UnmetRequirement, charter: FundingCharter) -> str:
    return link_if_allowed(get_missing_item_url(item, charter), describe_missing_item(item))
