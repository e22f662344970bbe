"""What the membership app itself tells in the yearly statement."""

from __future__ import annotations

from typing import Any

from django.db.models import F, Max, QuerySet

from association.involvements.year import Chapter, Year, YearFacts
from association.membership.dues.rules import DueState
from association.membership.models import Confirmation, Due, Membership, SigningLink
from cms.core.dated import today
from cms.core.french import UNKNOWN_DATE, format_since, french_date


def get_membership_facts(year: Year) -> dict[int, YearFacts]:
    """Attest today's membership, whatever the year. Of one that has ended, tell the dates but not why."""
    memberships: Any = Membership.objects.filter(organisation__in=year.members, active_from__lte=today())
    facts = {}
    for ended in memberships.filter(ended_on__lte=today()).select_related("merged_into").order_by("ended_on"):
        facts[ended.organisation_id] = YearFacts(
            Chapter.MEMBERSHIP,
            sentences=_describe_former_membership(ended),
            figures={"Collège": "Ancien membre"},
        )
    for active in memberships.active().with_college():
        facts[active.organisation_id] = YearFacts(
            Chapter.MEMBERSHIP,
            sentences=_describe_membership(active),
            figures={"Collège": active.college_short_name or active.college_name},
        )
    return facts


def _describe_membership(membership: Any) -> list[str]:
    text = f"Nous attestons que cette organisation est, au {french_date(today())}, membre du réseau"
    if membership.active_from != UNKNOWN_DATE:
        text += f" {format_since(membership.active_from)}"
    if membership.college_name:
        text += f", dans le collège « {membership.college_name} »"
    sentences = [f"{text}."]
    if membership.ended_on:
        sentences.append(f"Son adhésion prend fin le {french_date(membership.last_day)}.")
    return sentences


def _describe_former_membership(membership: Any) -> list[str]:
    text = f"Cette organisation a été membre du réseau jusqu’au {french_date(membership.last_day)}"
    if membership.active_from != UNKNOWN_DATE:
        text += f", {format_since(membership.active_from)}"
    if membership.merged_into:
        return [f"{text}.", f"Elle a ensuite fusionné dans « {membership.merged_into} »."]
    return [f"{text}."]


def get_dues_facts(year: Year) -> dict[int, YearFacts]:
    """Tell the latest year of dues paid in full. An old one is not told, since it would point to a debt."""
    dues: Any = Due.objects.filter(membership__organisation__in=year.members, year__gte=today().year - 1)
    paid = Due.objects.filter(pk__in=dues.in_state(DueState.PAID).values("pk"))
    latest = paid.order_by().values_list("membership__organisation").annotate(Max("year"))
    return {
        member: YearFacts(Chapter.MEMBERSHIP, sentences=[f"Sa cotisation de l’année {number} est réglée."])
        for member, number in latest
    }


def get_confirmation_steps(year: Year, awaited: QuerySet[Confirmation]) -> dict[int, YearFacts]:
    awaited = awaited.filter(organisation__in=year.members)
    return {
        member: YearFacts(
            Chapter.MEMBERSHIP,
            next_steps=[f"Confirmer ses coordonnées et ses représentants, d’ici le {french_date(deadline)}."],
        )
        for member, deadline in awaited.values_list("organisation", "campaign__due_on")
    }


def get_signature_steps(year: Year, awaited: QuerySet[SigningLink]) -> dict[int, YearFacts]:
    links = awaited.filter(membership__organisation__in=year.members)
    links = links.annotate(member=F("membership__organisation"))
    facts: dict[int, YearFacts] = {}
    link: Any
    for link in links.order_by("campaign"):
        steps = facts.setdefault(link.member, YearFacts(Chapter.MEMBERSHIP)).next_steps
        steps.append(f"Signer la nouvelle version d’un texte du réseau : {link.campaign.text}.")
    return facts
