"""The default governing bodies of a new site, with rules to check against the network's statutes.

No network's full statutes were found in published form. Every value is therefore only a proposal, to be
checked by the network.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.bodies.rules.statutes import RemoteParticipation
from association.governance.bodies.services.seats import create_offices, create_seats
from association.governance.models import Body, DecisionRule, ItemKind, RuleSet, UsualItem
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.membership.models import College
    from association.people.models import User

Kind = Body.Kind
Regime = DecisionRule.Regime
#: The `adopted_by` text of each default rule set, shown until the network adopts its own.
PROPOSED_RULES_NOTE = "Règles proposées à la création du site, à vérifier dans vos statuts"


@dataclass(frozen=True)
class ProposedBody:
    #: The field values of the Body and of its RuleSet.
    body: dict
    rules: dict
    #: The field values of each DecisionRule, by regime.
    decisions: dict
    #: The usual agenda, as (title, kind, minutes, documents expected). All its items are ordinary.
    agenda: list


#: The rules of the executive board, and of any body without a proposal (scientific council, committee).
OTHER_RULES = {
    "notice_days": 8,
    "proxy_cap": 1,
    "proxies_same_college": False,
    "remote_attendance": True,
    "remote_voting": True,
}
HALF_QUORUM = {"quorum_numerator": 1, "quorum_denominator": 2}
TWO_THIRDS = {"majority_numerator": 2, "majority_denominator": 3, "majority_strict": False}
PATIENT_SLOT_ITEM = ("Parole des associations de patients", ItemKind.PATIENTS, 15, False)
MINUTES_APPROVAL_ITEM = ("Approbation du procès-verbal de la séance précédente", ItemKind.DECISION, 5, True)
OTHER_BUSINESS_ITEM = ("Questions diverses", ItemKind.OTHER_BUSINESS, 10, False)

PROPOSED_BODIES = {
    Kind.ASSEMBLY: ProposedBody(
        {"name": "Assemblée générale", "short_name": "AG", "slug": "assemblee-generale"},
        {"notice_days": 15, "proxy_cap": 2},
        {
            Regime.ORDINARY: {},
            Regime.EXTRAORDINARY: TWO_THIRDS,
            Regime.DISSOLUTION: HALF_QUORUM | TWO_THIRDS,
        },
        [
            MINUTES_APPROVAL_ITEM,
            ("Rapport moral", ItemKind.DECISION, 15, True),
            ("Ratification des cooptations", ItemKind.DECISION, 5, False),
            ("Mouvements des adhérents", ItemKind.INFORMATION, 5, False),
            PATIENT_SLOT_ITEM,
            ("Rapport du trésorier et du commissaire aux comptes", ItemKind.INFORMATION, 15, True),
            ("Approbation des comptes, quitus et affectation du résultat", ItemKind.DECISION, 10, True),
            ("Conventions réglementées", ItemKind.DECISION, 5, False),
            ("Programme de travail", ItemKind.DECISION, 15, True),
            ("Budget et cotisations", ItemKind.DECISION, 10, True),
            OTHER_BUSINESS_ITEM,
            ("Date de la prochaine assemblée générale", ItemKind.INFORMATION, 5, False),
        ],
    ),
    Kind.BOARD: ProposedBody(
        {"name": "Conseil d’administration", "short_name": "CA", "slug": "conseil-d-administration"},
        {"notice_days": 8, "proxy_cap": 1},
        {Regime.ORDINARY: HALF_QUORUM},
        [
            MINUTES_APPROVAL_ITEM,
            ("Point d’activité", ItemKind.INFORMATION, 15, False),
            PATIENT_SLOT_ITEM,
            ("Admissions et départs d’adhérents", ItemKind.DECISION, 10, True),
            OTHER_BUSINESS_ITEM,
        ],
    ),
    Kind.EXECUTIVE_BOARD: ProposedBody(
        {"name": "Bureau", "short_name": "Bureau", "slug": "bureau", "role": Body.Role.EXECUTES},
        OTHER_RULES,
        {Regime.ORDINARY: HALF_QUORUM},
        [
            MINUTES_APPROVAL_ITEM,
            ("Préparation du conseil d’administration", ItemKind.DISCUSSION, 30, False),
            OTHER_BUSINESS_ITEM,
        ],
    ),
}


@transaction.atomic
def create_default_bodies(*, on: date) -> dict[Body.Kind, Body]:
    """Create the assembly, the board and the executive board, with rules in force from a date.

    Raises:
        BusinessRuleError: The site already has a body.
    """
    if Body.objects.exists():
        raise BusinessRuleError("Ce site a déjà des instances : créez les autres une à une.")
    return {
        kind: _create_body(kind, proposal, order, on)
        for order, (kind, proposal) in enumerate(PROPOSED_BODIES.items(), start=1)
    }


@transaction.atomic
def set_up_bodies(
    *,
    on: date,
    board_seats: Mapping[College | None, int],
    term_years: int,
    remote: RemoteParticipation,
    user: User | None = None,
) -> Body:
    """Create the default bodies with the seats of the board and the usual offices, and return the board.

    Args:
        board_seats: How many seats each college has, or none. It may be all zeros.
        remote: What the rules of the three bodies allow.

    Raises:
        BusinessRuleError: The site already has a body.
    """
    bodies = create_default_bodies(on=on)
    Body.objects.update(term_years=term_years)
    RuleSet.objects.update(**remote.rule_values)
    if any(board_seats.values()):
        create_seats(body=bodies[Kind.BOARD], numbers=board_seats, start_on=on, user=user)
    for college, number in board_seats.items():
        if college:
            college.board_seats = number
            college.save(update_fields=["board_seats"])
    create_offices(body=bodies[Kind.EXECUTIVE_BOARD], start_on=on, user=user)
    return bodies[Kind.BOARD]


@dataclass(frozen=True)
class ProposedRules:
    #: The field values of the RuleSet.
    values: dict
    #: The field values of each DecisionRule, by regime.
    decisions: dict[str, dict]


def get_proposed_rules(kind: str) -> ProposedRules:
    """Return the default rules of a kind of body."""
    defaults = {"speaking_slot": kind == Kind.ASSEMBLY}
    proposal = PROPOSED_BODIES.get(Kind(kind))
    if proposal is None:
        return ProposedRules(defaults | OTHER_RULES, {Regime.ORDINARY: HALF_QUORUM})
    return ProposedRules(defaults | proposal.rules, proposal.decisions)


def _create_body(kind: Body.Kind, proposal: ProposedBody, order: int, on: date) -> Body:
    body = Body.objects.create(kind=kind, order=order, **proposal.body)
    proposed = get_proposed_rules(kind)
    rules = RuleSet.objects.create(
        body=body, version=1, effective_on=on, adopted_by=PROPOSED_RULES_NOTE, **proposed.values
    )
    DecisionRule.objects.bulk_create(
        DecisionRule(rule_set=rules, regime=regime, **values) for regime, values in proposed.decisions.items()
    )
    UsualItem.objects.bulk_create(
        UsualItem(
            body=body,
            order=position,
            title=title,
            kind=item_kind,
            minutes=minutes,
            expects_documents=expects_documents,
        )
        for position, (title, item_kind, minutes, expects_documents) in enumerate(proposal.agenda, start=1)
    )
    return body
