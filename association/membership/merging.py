"""Merge rules for organisations: the fields to compare, and what happens to each related table."""

from collections.abc import Collection

from django.urls import reverse

from association.correspondence.requests.duplicates import keep_fuller_requests
from association.finance.successors import get_mergers
from association.membership import merged_memberships
from association.membership.joining.services.applications import APPLICATION_SOURCE
from association.membership.models import Membership
from association.membership.representatives.merged_representatives import merge_representatives
from association.membership.representatives.services import (
    get_told_of_merge,
    get_unexpired_terms,
    notify_previous_holders,
)
from association.membership.rules.lifecycle import Status
from association.merging import registry
from association.merging.registry import (
    MergeableModel,
    MergeField,
    MergeRelation,
    RecordLabels,
    RecordSummary,
    RelationLabels,
)
from association.merging.steps import (
    ConflictNotice,
    DropStep,
    MergeObstacle,
    MergeSides,
    MoveStep,
    get_period_steps,
    merge_periods,
    move_all_rows,
)
from association.organisations.contact_details import CONTACT_DETAILS
from association.organisations.models import Organisation
from association.organisations.rules.duplicates import REASON_LABELS
from association.organisations.services.duplicates import find_duplicate_organisations
from cms.core.french import elide

LEGAL_ENTITY = Organisation.Kind.LEGAL_ENTITY


def format_postal_address(organisation: Organisation) -> str:
    return ", ".join(organisation.address_lines)


def format_coordinates(organisation: Organisation) -> str:
    return f"{organisation.latitude}, {organisation.longitude}"


POSTAL_ADDRESS_FIELDS = ("street", "address_extra", "postcode", "city", "department")
MERGE_FIELDS = (
    MergeField("display_name", "Nom affiché", ("display_name",)),
    MergeField("name", "Raison sociale", ("name",)),
    MergeField("short_name", "Sigle", ("short_name",)),
    MergeField("kind", "Personnalité juridique et rattachement", ("kind", "parent")),
    MergeField("type", "Type", ("type",)),
    MergeField("finess", "N° FINESS", ("finess",)),
    MergeField("siret", "N° SIRET", ("siret",)),
    MergeField("rna", "N° RNA", ("rna",)),
    MergeField("service_code", "Code service Chorus Pro", ("service_code",)),
    MergeField("order_number", "N° d’engagement", ("order_number", "order_year")),
    MergeField("requires_service_code", "Exige un code service", ("requires_service_code",)),
    MergeField("requires_order_number", "Exige un n° d’engagement", ("requires_order_number",)),
    MergeField("sector", "Secteur", ("sector",)),
    MergeField("cancer_status", "Statut en cancérologie", ("cancer_status",)),
    MergeField("is_regional_referral_centre", "Pôle régional de recours", ("is_regional_referral_centre",)),
    MergeField("address", "Adresse", POSTAL_ADDRESS_FIELDS, display=format_postal_address),
    MergeField("position", "Position", ("latitude", "longitude"), display=format_coordinates),
    *(MergeField(detail.name, detail.label, (detail.name,)) for detail in CONTACT_DETAILS),
    MergeField(
        "membership",
        "Adhésion",
        read=merged_memberships.get_comparison_values,
        display=merged_memberships.describe_open_membership,
    ),
    MergeField("closed_on", "Fermée le", ("closed_on",)),
    MergeField("suspension", "Activité suspendue", ("suspended_from", "suspended_until")),
    MergeField(
        "manual_fields", "Champs protégés", ("manual_fields",), display=Organisation.describe_manual_fields
    ),
    MergeField("source", "Source", ("source", "source_date")),
    MergeField("notes", "Notes internes", ("notes",), can_keep_both=True),
)


def is_verified(organisation: Organisation) -> bool:
    """Return whether the organisation was ever a member, or its data did not come from an applicant."""
    once_member = Membership.objects.filter(organisation=organisation).exclude(active_from=None)
    return organisation.source != APPLICATION_SOURCE or once_member.exists()


def get_merge_obstacles(survivor: Organisation, absorbed: Organisation, values: dict) -> list[str]:
    """Return the French reasons, if any, that forbid the merge.

    The organisations may be distinct however similar they look, or the merged record may be invalid.

    Args:
        values: The field values that the surviving organisation would have after the merge.
    """
    messages = []
    both_ids = (survivor.pk, absorbed.pk)
    if survivor.parent_id == absorbed.pk or absorbed.parent_id == survivor.pk:
        messages.append("L’une dépend de l’autre : ce sont un site et son entité juridique.")
    elif Membership.objects.filter(organisation__in=both_ids, merged_into__in=both_ids).exists():
        messages.append(
            "L’adhésion de l’une a été reprise par l’autre : ce sont deux organisations distinctes."
        )
    elif any({former, successor} == set(both_ids) for former, successor, _ in get_mergers()):
        messages.append("L’une a été absorbée par l’autre : ce sont deux organisations distinctes.")
    if values["kind"] != LEGAL_ENTITY and Organisation.objects.filter(parent__in=both_ids).exists():
        messages.append("Des sites sont rattachés : la fiche conservée doit rester une entité juridique.")
    if values["parent_id"] and Membership.objects.open().filter(organisation__in=both_ids).exists():
        messages.append(
            "Une adhésion est en cours : la fiche conservée ne peut pas devenir le site d’une autre entité."
        )
    return messages


def plan_proposals_merge(sides: MergeSides) -> list:
    """Move the change proposals, or block the merge if both organisations have a pending one."""
    waiting = [
        any(row.state == "waiting" for row in rows) for rows in (sides.survivor_rows, sides.absorbed_rows)
    ]
    if all(waiting):
        return [
            MergeObstacle(
                "Deux propositions de modification sont en attente : répondez d’abord à l’une d’elles."
            )
        ]
    return move_all_rows(sides)


def plan_contacts_merge(sides: MergeSides) -> list:
    """Append the absorbed organisation's contacts to those of the surviving one, dropping duplicates."""

    def key(row):
        return (row.role, row.name, row.label, row.phone, row.email, row.public)

    known = {key(row) for row in sides.survivor_rows}
    rank = max((row.sort_order or 0 for row in sides.survivor_rows), default=-1)
    steps: list[DropStep | MoveStep] = []
    for row in sides.absorbed_rows:
        if key(row) in known:
            steps.append(DropStep(row))
        else:
            rank += 1
            steps.append(MoveStep([row], {"sort_order": rank}))
    return steps


def plan_licences_merge(sides: MergeSides) -> list:
    """Merge the overlapping periods of a treatment licence that both organisations have."""
    periods = merge_periods(
        sides, key=lambda row: (row.activity_id, row.number), fill=("source", "source_date")
    )
    return get_period_steps(sides, periods)


def plan_affiliations_merge(sides: MergeSides) -> list:
    """Merge the overlapping affiliations that a person has with both organisations in the same function."""
    periods = merge_periods(
        sides,
        key=lambda row: (row.person_id, row.function),
        fill=("service", "practice_mode", "source", "confirmed_on"),
    )
    for period in periods:
        # A person has at most one main affiliation, so the surviving row inherits the flag from a dropped
        # one.
        if period.value("end_on") is None and any(row.main and row.end_on is None for row in period.dropped):
            period.changes["main"] = True
        elif period.value("end_on") is None and period.row.main and period.row.end_on is not None:
            period.changes["main"] = False
    duplicates = [period for period in periods if period.dropped]
    steps = get_period_steps(sides, periods)
    if duplicates:
        number = len(duplicates)
        people_label = elide("de", duplicates[0].row.person) if number == 1 else f"de {number} personnes"
        steps.append(
            ConflictNotice(f"Le poste {people_label} figure sur les deux fiches : un seul est conservé.")
        )
    return steps


def plan_partnerships_merge(sides: MergeSides) -> list:
    periods = merge_periods(sides, key=lambda row: row.kind, fill=("subject",))
    collisions = [
        ConflictNotice(f"« {period.row.get_kind_display()} » est en double : un seul est conservé.")
        for period in periods
        if period.dropped
    ]
    return [*get_period_steps(sides, periods), *collisions]


REPRESENTATIVE_RELATED_FIELDS = ("organisation", "person")
REPRESENTATIVE_LABELS = RelationLabels(singular="mandat de représentant", plural="mandats de représentant")
MERGE_RELATIONS = (
    MergeRelation(
        "membership.Membership",
        "organisation",
        merged_memberships.plan_memberships_merge,
        singular="adhésion",
        plural="adhésions",
    ),
    MergeRelation(
        "membership.Membership", "merged_into", singular="adhésion reprise", plural="adhésions reprises"
    ),
    MergeRelation("organisations.Organisation", "parent", singular="site rattaché", plural="sites rattachés"),
    MergeRelation(
        "organisations.OrganisationContact",
        "organisation",
        plan_contacts_merge,
        singular="contact",
        plural="contacts",
    ),
    MergeRelation(
        "organisations.Partnership",
        "organisation",
        plan_partnerships_merge,
        related=("organisation",),
        singular="partenariat",
        plural="partenariats",
    ),
    MergeRelation(
        "organisations.TreatmentLicence",
        "organisation",
        plan_licences_merge,
        related=("activity",),
        singular="autorisation",
        plural="autorisations",
    ),
    MergeRelation(
        "membership.ChangeProposal",
        "organisation",
        plan_proposals_merge,
        singular="proposition de modification",
        plural="propositions de modification",
    ),
    MergeRelation(
        "membership.Application",
        "organisation",
        singular="candidature en ligne",
        plural="candidatures en ligne",
    ),
    MergeRelation(
        "membership.Confirmation",
        "organisation",
        keep_fuller_requests,
        related=("organisation", "campaign"),
        singular="confirmation annuelle",
        plural="confirmations annuelles",
    ),
    MergeRelation(
        "membership.Representative",
        "organisation",
        merge_representatives,
        related=REPRESENTATIVE_RELATED_FIELDS,
        **REPRESENTATIVE_LABELS,
    ),
    MergeRelation(
        "people.Affiliation",
        "organisation",
        plan_affiliations_merge,
        related=("person",),
        singular="poste",
        plural="postes",
    ),
)


def get_organisation_summaries(keys: Collection[int]) -> dict[int, RecordSummary]:
    """Return the summaries of organisations by primary key, in two queries."""
    organisations = Organisation.objects.filter(pk__in=keys).select_related("type", "parent")
    statuses = dict(
        Membership.objects.open().filter(organisation__in=keys).values_list("organisation", "status")
    )
    return {
        org.pk: RecordSummary(str(org), get_detail_url(org), get_summary_lines(org, statuses.get(org.pk)))
        for org in organisations
    }


def get_detail_url(organisation: Organisation) -> str:
    return reverse("organisation:inspect", args=[organisation.pk])


def get_summary_lines(organisation: Organisation, status: str | None) -> list[str]:
    numbers = ("FINESS", organisation.finess), ("SIRET", organisation.siret), ("RNA", organisation.rna)
    identifiers = ", ".join(f"{name} {number}" for name, number in numbers if number)
    category = " · ".join(str(part) for part in (organisation.get_kind_display(), organisation.type) if part)
    lines = [
        organisation.reference,
        category,
        *organisation.address_lines,
        organisation.phone,
        identifiers or "Sans identifiant",
        f"Adhésion : {Status(status).label.lower()}" if status else "",
    ]
    return [line for line in lines if line]


registry.register(
    MergeableModel(
        label="organisations.Organisation",
        permission="merging.merge_organisation",
        labels=RecordLabels("organisations", "organisations"),
        fields=MERGE_FIELDS,
        detect=find_duplicate_organisations,
        summary=get_organisation_summaries,
        reasons=REASON_LABELS,
        derived=("slug", "search_text"),
        prepare=Organisation.prepare_for_save,
        obstacles=get_merge_obstacles,
        verification_rank=is_verified,
        snapshot=lambda survivor, absorbed: get_unexpired_terms([survivor.pk, absorbed.pk]),
        after_merge=lambda survivor, before: notify_previous_holders(before, merged_into=survivor.pk),
        after_undo=lambda survivor, absorbed, before, merged_at: notify_previous_holders(before),
        get_told=get_told_of_merge,
        select_related=("type", "parent", "department"),
    )
)
registry.register_relations("organisations.Organisation", *MERGE_RELATIONS)
registry.register_relations(
    "people.Person",
    MergeRelation(
        "membership.Representative",
        "person",
        merge_representatives,
        related=("organisation", "person"),
        **REPRESENTATIVE_LABELS,
    ),
    MergeRelation(
        "membership.SigningLink", "person", singular="lien de signature", plural="liens de signature"
    ),
    MergeRelation(
        "membership.Confirmation",
        "recipient",
        singular="confirmation demandée",
        plural="confirmations demandées",
    ),
)
