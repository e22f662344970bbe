"""The one list of what a charter needs before it is signed, with what is still missing, in French."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal
from typing import TYPE_CHECKING, cast

from django.urls import reverse

from cms.core.french import elide, euros, format_percent
from training.charter.rules.completeness import SHARE_REQUIREMENTS, UnmetRequirement
from training.charter.rules.completeness import CharterRequirement as Requirement
from training.charter.rules.independence import IndustryShare

if TYPE_CHECKING:
    from training.charter.models import FundingCharter


SEND_AGAIN_WARNING = (
    "Le dossier de financement a été modifié depuis son envoi : le lien du signataire ne fonctionne plus. "
    "Il faut le renvoyer à la signature."
)
MISSING_ITEM_MESSAGES = {
    Requirement.TEXT: "Indiquer la décision qui adopte le texte fourni",
    Requirement.TEAM: "Ajouter les intervenants sur la fiche",
    Requirement.TITLE: "Retirer du titre le nom d’une entreprise : {name}",
    Requirement.COMMITMENT: "Cocher tous les engagements",
    Requirement.BUDGET: "Indiquer le coût total",
    Requirement.OVER_BUDGET: "Corriger le budget, que les financements dépassent",
    Requirement.FUNDING: "Indiquer les entreprises qui contribuent, ou qu’il n’y en a aucune",
    Requirement.UNSIGNED_FUNDER: "Indiquer qui a accepté la charte pour {name}",
    Requirement.AGREEMENT: "Indiquer la convention signée avec {name}",
    Requirement.DECLARATION: "Obtenir la déclaration {of}",
    Requirement.EXAMINATION: "Examiner les liens {of}",
    Requirement.MITIGATION: "Indiquer la mesure prise pour les liens {of}",
    Requirement.COURSE_SHARE: "du budget de ce dossier",
    Requirement.YEAR_SHARE: "des formations de l’année",
    Requirement.PAYER_SHARE: "des formations de l’année",
}


@dataclass(frozen=True)
class Step:
    """One item of the list.

    Attributes:
        anchor: The part of the funding form where it is filled in, or "" for the form of the course.
        requirements: What it is made of.
        follows: The requirements without which it cannot be done yet.
        advice: What to say until those are met.
    """

    label: str
    anchor: str
    requirements: tuple[Requirement, ...]
    follows: tuple[Requirement, ...] = ()
    advice: str = ""


STEPS = (
    Step("Charte de financement du réseau", "charte", (Requirement.TEXT,)),
    Step(
        "Financeurs, montants et conventions",
        "financeurs",
        (Requirement.FUNDING, Requirement.AGREEMENT, *SHARE_REQUIREMENTS),
    ),
    Step(
        "Acceptation de la charte par chaque financeur",
        "financeurs",
        (Requirement.UNSIGNED_FUNDER,),
        follows=(Requirement.FUNDING,),
        advice="Indiquer qui l’a signée pour chaque financeur",
    ),
    Step("Budget", "budget", (Requirement.BUDGET, Requirement.OVER_BUDGET)),
    Step("Engagements du réseau", "engagements", (Requirement.COMMITMENT,)),
    Step("Titre et intervenants", "", (Requirement.TEAM, Requirement.TITLE)),
    Step(
        "Déclarations d’intérêts des intervenants",
        "intervenants",
        (Requirement.DECLARATION, Requirement.EXAMINATION, Requirement.MITIGATION),
        follows=(Requirement.TEAM,),
        advice="Obtenir la déclaration de chaque intervenant, et examiner ses liens",
    ),
)


def describe_missing_item(item: UnmetRequirement) -> str:
    sentence = MISSING_ITEM_MESSAGES[item.requirement]
    if isinstance(item.subject, IndustryShare):
        return _describe_excess(item.subject, sentence)
    return sentence.format(name=item.subject, of=elide("de", item.subject))


def describe_missing_items(items: list[UnmetRequirement]) -> list[str]:
    """Return a sentence for each missing item, without repeating any."""
    return list(dict.fromkeys(map(describe_missing_item, items)))


def _describe_excess(share: IndustryShare, total: str) -> str:
    """Describe in French a share that exceeds the board's threshold, and by how many euros to reduce it."""
    payer = f"{share.payer} finance" if share.payer else "Les entreprises financent"
    threshold = cast(Decimal, share.limit.blocking_threshold_percent)
    possessive = "ses" if share.payer else "leurs"
    return (
        f"{payer} {format_percent(share.percentage)} {total}, alors que le conseil a fixé un maximum de "
        f"{format_percent(threshold)} : "
        f"réduire {possessive} financements de {euros(share.excess)}"
    )


def describe_step(step: Step, unmet: list[UnmetRequirement]) -> list[str]:
    """Return what is left to do in a step. It is done if there is nothing."""
    if missing := [item for item in unmet if item.requirement in step.requirements]:
        return describe_missing_items(missing)
    if any(item.requirement in step.follows for item in unmet):
        return [step.advice]
    return []


def get_form_url(charter: FundingCharter, anchor: str = "") -> str:
    """Return the URL of the funding form, or of one of its parts."""
    return reverse("fundingcharter:financement", args=[charter.pk], fragment=anchor or None)


def get_step_url(step: Step, charter: FundingCharter) -> str:
    if step.anchor:
        return get_form_url(charter, step.anchor)
    return reverse("course:edit", args=[charter.course_id])
