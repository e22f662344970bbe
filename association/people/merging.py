"""The rules for merging two people: which fields are compared, and how related rows are combined."""

import operator
from collections.abc import Callable, Collection, Iterable, Iterator
from datetime import date

from django.urls import reverse

from association.merging import registry
from association.merging.registry import (
    MergeableModel,
    MergeField,
    MergeRelation,
    RecordLabels,
    RecordSummary,
)
from association.merging.steps import (
    ChangeStep,
    ConflictNotice,
    DropStep,
    MergedPeriods,
    MergeObstacle,
    MergeSides,
    MoveStep,
    ServiceStep,
    drop_duplicates,
    get_period_steps,
    merge_periods,
    move_all_rows,
)
from association.people.merging_accounts import (
    get_told_of_merge,
    handle_merge_undone,
    notify_of_merge,
    plan_account_and_link_steps,
    snapshot_emails,
)
from association.people.models import Affiliation, Person, PersonEmail
from association.people.rules.duplicates import REASON_LABELS
from association.people.services.account_detaching import unpublish_profile
from association.people.services.departures import get_email_before_departure
from association.people.services.duplicates import find_duplicates
from cms.core.dated import active_on_q
from cms.core.french import format_since, french_date

NO_VERIFIED_EMAIL_MESSAGE = (
    "Ces deux personnes ont seulement été désignées par des adhérents ou des candidats, avec des adresses "
    "différentes : rien ne prouve qu’il s’agit de la même. Demandez-lui son adresse par un moyen sûr, "
    "ajoutez-la à la fiche qui ne l’a pas, puis fusionnez."
)
NO_EMAIL_LEFT_MESSAGE = (
    "La seule adresse connue, {}, n’est pas vérifiée : après la fusion le réseau n’écrirait plus à cette "
    "personne. Demandez-lui son adresse par un moyen sûr, ajoutez-la à l’autre fiche, puis fusionnez."
)
EMAIL_SUSPENDED_MESSAGE = (
    "Rien ne prouve que {} est à cette personne : le réseau n’y écrira plus, et les liens qui y ont été "
    "envoyés (convocations, inscriptions) sont à renvoyer. Si c’est bien la sienne, ajoutez-la d’abord à "
    "l’autre fiche."
)


def get_account_email(person: Person) -> str:
    return person.user.email


MERGE_FIELDS = (
    MergeField("name", "Prénom et nom", ("first_name", "last_name")),
    MergeField("title", "Civilité", ("title",)),
    MergeField("gender", "Genre", ("gender",)),
    MergeField("rpps", "N° RPPS", ("rpps",)),
    # Proposes the older account.
    MergeField("user", "Compte", ("user",), display=get_account_email, is_absorbed_better=operator.gt),
    MergeField("phone", "Téléphone", ("phone",)),
    MergeField("palliative_care", "Soins palliatifs", ("palliative_care",)),
    MergeField("source", "Source", ("source",)),
    MergeField("notes", "Notes internes", ("notes",), can_keep_both=True),
)


def pick_latest(field_name: str) -> Callable[..., date | None]:
    """Return a function that picks the later of two records' values for a date field."""
    return lambda *people: max(filter(None, (getattr(person, field_name) for person in people)), default=None)


def get_trust_rank(person: Person) -> tuple[int, int]:
    """Return a sort key for how reliable a record is. The higher record's values are proposed in a conflict.

    Verified records rank first, then those created by staff, then older ones. Somebody who signs up under a
    colleague's name therefore ranks below that colleague.
    """
    is_external = person.source in (Person.SIGNED_UP, Person.NAMED_BY_LEAD, *PersonEmail.THIRD_PARTY_SOURCES)
    # Staff review an application without verifying identities.
    is_applicant = person.source == PersonEmail.FROM_APPLICATION
    unverified_count = 0
    if not is_applicant:
        if is_external and person.needs_staff_confirmation:
            unverified_count += 1
        if person.has_unverified_identity:
            unverified_count += 1
    seniority = -person.pk if is_external else 0
    return (-unverified_count, seniority)


def merge_to_confirm(survivor: Person, absorbed: Person) -> str:
    """Return what staff must still verify after a merge. If the records differ, it is the work details."""
    values = {survivor.to_confirm, absorbed.to_confirm}
    return values.pop() if len(values) == 1 else Person.ToConfirm.WORK


def get_merge_obstacles(survivor: Person, absorbed: Person, values: dict) -> list[str]:
    """Return the French reason why two people cannot be merged, as a list that is empty if they can."""
    if survivor.is_erased or absorbed.is_erased:
        return ["Une fiche effacée ne peut pas être fusionnée."]
    if survivor.has_departed() != absorbed.has_departed():
        departed = survivor if survivor.has_departed() else absorbed
        other = absorbed if departed is survivor else survivor
        return [
            (
                f"{departed.departure_message} Indiquez-le aussi sur l’autre fiche ({other.reference}), puis "
                "fusionnez."
            )
        ]
    if survivor.has_departed() and (survivor.user_id or absorbed.user_id):
        return [
            (
                "Un compte aurait accès aux deux fiches sans que la "
                "personne partie en soit prévenue. Annulez "
                "d’abord le départ sur chaque fiche."
            )
        ]
    if survivor.has_departed() and get_email_before_departure(absorbed) not in (
        None,
        get_email_before_departure(survivor),
    ):
        return [
            (
                "Les deux fiches n’ont pas la même adresse de contact, et la personne partie ne serait pas "
                "prévenue du changement. Annulez d’abord le départ sur chaque fiche."
            )
        ]
    if survivor.rpps and absorbed.rpps and survivor.rpps != absorbed.rpps:
        return [
            "Ces deux fiches ont des numéros RPPS différents : ce sont deux personnes. "
            "Si un numéro est faux, corrigez-le d’abord."
        ]
    return []


def plan_email_merge(sides: MergeSides) -> list:
    """Return the merge steps that leave one row per e-mail address and keep the survivor's preferred one.

    An address that a member or an applicant entered for somebody else may belong to anybody, so it must be
    verified again unless the other record also has it. The same applies to the addresses of an unverified
    person whose account the merge closes.

    The merge is blocked if both records have only such addresses, because nothing shows which is right. It is
    also blocked if no usable address would remain, because the person would no longer receive e-mail.
    """
    survivor_by_address = {row.address.lower(): row for row in sides.survivor_rows}
    shared_addresses = survivor_by_address.keys() & {
        row.address.lower() for row in sides.absorbed_rows if not row.awaits_verification
    }
    shared_addresses -= {address for address, row in survivor_by_address.items() if row.awaits_verification}
    all_rows = (*sides.survivor_rows, *sides.absorbed_rows)
    both_from_third_parties = all(
        side.source in PersonEmail.THIRD_PARTY_SOURCES for side in (sides.survivor, sides.absorbed)
    )
    if (
        all_rows
        and both_from_third_parties
        and not shared_addresses
        and all(row.is_unverified_third_party or row.awaits_verification for row in all_rows)
    ):
        return [MergeObstacle(NO_VERIFIED_EMAIL_MESSAGE)]
    pending_values = {"source": PersonEmail.FROM_SPACE, "preferred": False, "verified_at": None}
    doubtful_rows = _get_doubtful_emails(sides, shared_addresses)
    lost_addresses = ", ".join(sorted({row.address for row in doubtful_rows if not row.awaits_verification}))
    if lost_addresses and all(row in doubtful_rows or row.awaits_verification for row in all_rows):
        return [MergeObstacle(NO_EMAIL_LEFT_MESSAGE.format(lost_addresses))]
    has_preferred = any(row.preferred for row in sides.survivor_rows if row not in doubtful_rows)
    drops = []
    changes = [ChangeStep(row, pending_values) for row in sides.survivor_rows if row in doubtful_rows]
    moves = []
    for row in sides.absorbed_rows:
        survivor_row = survivor_by_address.get(row.address.lower())
        if survivor_row is None and row in doubtful_rows:
            moves.append(MoveStep([row], pending_values))
            continue
        if survivor_row is None:
            moves.append(MoveStep([row], {"preferred": False} if row.preferred and has_preferred else {}))
            has_preferred = has_preferred or row.preferred
            continue
        drops.append(DropStep(row, into=survivor_row))
        if row in doubtful_rows or (survivor_row in doubtful_rows and row.awaits_verification):
            continue
        if survivor_row in doubtful_rows:  # The remaining row takes the status of the more reliable one.
            status = {name: getattr(row, name) for name in pending_values}
            status["preferred"] = row.preferred and not has_preferred
            changes = [step for step in changes if step.row != survivor_row]
            changes.append(ChangeStep(survivor_row, status))
            has_preferred = has_preferred or row.preferred
            continue
        # An unverified row must not downgrade what the network already knew about the address.
        reliable_rows = [
            item
            for item in (survivor_row, row)
            if not (item.awaits_verification or item.is_unverified_third_party)
        ] or [survivor_row]
        merged_values = {
            "verified_at": survivor_row.verified_at or row.verified_at,
            "source": next((item.source for item in reliable_rows if item.source), ""),
            "preferred": survivor_row.preferred or (row.preferred and not has_preferred),
        }
        has_preferred = has_preferred or merged_values["preferred"]
        change = {
            name: value for name, value in merged_values.items() if value != getattr(survivor_row, name)
        }
        if change:
            changes.append(ChangeStep(survivor_row, change))
    steps: list = [*drops, *changes, *moves]
    if lost_addresses:
        steps.append(ConflictNotice(EMAIL_SUSPENDED_MESSAGE.format(lost_addresses)))
    return steps


def _get_doubtful_emails(sides: MergeSides, shared_addresses: set[str]) -> list[PersonEmail]:
    """Return the rows to verify again after the merge, given the addresses that both records use."""
    all_rows = (*sides.survivor_rows, *sides.absorbed_rows)
    closed_pk = get_closed_unverified_pk(sides)
    doubtful_rows = [row for row in all_rows if row.is_unverified_third_party or row.person_id == closed_pk]
    reliable_rows = [row for row in all_rows if row not in doubtful_rows and not row.awaits_verification]
    if reliable_rows:
        # One impostor may have given the same address twice.
        shared_addresses = shared_addresses & {row.address.lower() for row in reliable_rows}
    return [row for row in doubtful_rows if row.address.lower() not in shared_addresses]


def get_closed_unverified_pk(sides: MergeSides) -> int | None:
    """Return the id of the person whose account the merge closes, if their identity was never verified."""
    if not (sides.survivor.user_id and sides.absorbed.user_id):
        return None
    closed = sides.survivor if sides.compared["user"].taken == "absorbed" else sides.absorbed
    return closed.pk if closed.has_unverified_identity else None


def plan_affiliation_merge(sides: MergeSides) -> list:
    """Return the merge steps that combine duplicate affiliations and leave one open-ended one as main."""
    same_job_organisations = find_same_job_organisations(sides)
    periods = merge_periods(
        sides,
        key=lambda row: (
            row.organisation_id,
            "" if row.organisation_id in same_job_organisations else row.function,
        ),
        fill=("function", "service", "practice_mode", "source", "confirmed_on"),
    )
    survivor_pks = {row.pk for row in sides.survivor_rows}
    main_candidates = [
        (row.pk not in survivor_pks, index)
        for index, period in enumerate(periods)
        for row in (period.row, *period.dropped)
        if row.main and row.end_on is None
    ]
    main_index = None
    if main_candidates:
        _, main_index = min(main_candidates)  # The survivor's affiliations sort first.
    for index, period in enumerate(periods):
        if period.value("end_on") is not None:
            continue
        is_main = index == main_index
        if is_main != period.row.main:
            period.changes["main"] = is_main
    return [
        *get_period_steps(sides, periods),
        *map(ConflictNotice, describe_affiliation_merge(periods, main_index, main_candidates)),
    ]


def find_same_job_organisations(sides: MergeSides) -> set[int]:
    """Return the ids of organisations where each record has one job title and at least one is blank.

    Both records are then taken to describe the same job.
    """
    survivor_functions = group_functions_by_organisation(sides.survivor_rows)
    absorbed_functions = group_functions_by_organisation(sides.absorbed_rows)
    return {
        organisation
        for organisation in survivor_functions.keys() & absorbed_functions.keys()
        if len(survivor_functions[organisation]) == len(absorbed_functions[organisation]) == 1
        and "" in survivor_functions[organisation] | absorbed_functions[organisation]
    }


def group_functions_by_organisation(rows: Iterable[Affiliation]) -> dict[int, set[str]]:
    functions: dict[int, set[str]] = {}
    for row in rows:
        functions.setdefault(row.organisation_id, set()).add(row.function)
    return functions


def describe_affiliation_merge(
    periods: list[MergedPeriods], main_index: int | None, main_candidates: list[tuple[bool, int]]
) -> Iterator[str]:
    """Yield French notices about the affiliations that are combined, and about which one stays main."""
    for period in periods:
        if period.dropped:
            start = period.value("start_on")
            end = period.value("end_on")
            until = f" jusqu’au {french_date(end)}" if end else ""
            yield (
                f"« {period.row} » est sur les deux fiches : un seul poste est conservé, "
                f"{format_since(start)}{until}."
            )
    if len({index for _, index in main_candidates}) > 1:
        yield f"Le poste principal reste « {periods[main_index].row} »."


def make_self_reported_plan(description: str) -> Callable[[MergeSides], list]:
    """Return a merge plan for rows that people submit themselves, such as consents.

    All rows move to the surviving record. Staff are warned if some come from an unverified account that the
    merge closes.

    Args:
        description: The French name of the rows, for that warning.
    """

    def plan(sides):
        unverified_pk = get_closed_unverified_pk(sides)
        if not any(row.person_id == unverified_pk for row in (*sides.survivor_rows, *sides.absorbed_rows)):
            return move_all_rows(sides)
        warning = (
            f"Le compte qui sera fermé, dont l’identité n’a pas été vérifiée, a fourni {description} : ces "
            "éléments passeront sur la fiche conservée. S’il ne s’agit pas de la même personne, ne "
            "fusionnez pas."
        )
        return [*move_all_rows(sides), ConflictNotice(warning)]

    return plan


def plan_profile_merge(sides: MergeSides) -> list:
    """Return the merge steps that leave one public profile.

    If it comes from an unverified account that the merge closes, it is unpublished until the person publishes
    it again.
    """
    notice = (
        "Les deux personnes ont une fiche publique : seule celle de la fiche conservée reste sur le site."
    )
    steps = drop_duplicates(lambda row: "one", lambda row: notice)(sides)
    remaining = next(iter(sides.survivor_rows or sides.absorbed_rows), None)
    if remaining is None or remaining.person_id != get_closed_unverified_pk(sides) or not remaining.published:
        return steps
    return [ServiceStep(remaining, "Retirée du site", lambda user: unpublish_profile(remaining)), *steps]


MERGE_RELATIONS = (
    MergeRelation(
        "people.PersonEmail", "person", plan_email_merge, singular="adresse e-mail", plural="adresses e-mail"
    ),
    MergeRelation(
        "people.Affiliation",
        "person",
        plan_affiliation_merge,
        related=("organisation",),
        watched=("person", "organisation", "function", "service", "start_on", "end_on", "main"),
        singular="poste",
        plural="postes",
    ),
    MergeRelation(
        "people.Consent",
        "person",
        make_self_reported_plan("des consentements"),
        singular="réponse à une demande de consentement",
        plural="réponses à des demandes de consentement",
    ),
    MergeRelation(
        "people.InterestDeclaration",
        "person",
        make_self_reported_plan("une déclaration d’intérêts"),
        singular="déclaration d’intérêts",
        plural="déclarations d’intérêts",
    ),
    MergeRelation(
        "people.PublicProfile",
        "person",
        plan_profile_merge,
        singular="fiche publique",
        plural="fiches publiques",
    ),
    MergeRelation(
        "people.Person_professions",
        "person",
        drop_duplicates(lambda row: row.profession_id),
        singular="profession",
        plural="professions",
    ),
    MergeRelation(
        "people.Person_specialties",
        "person",
        drop_duplicates(lambda row: row.specialty_id),
        singular="spécialité",
        plural="spécialités",
    ),
)


def get_person_summaries(pks: Collection[int]) -> dict[int, RecordSummary]:
    """Return the summaries of people by primary key, with a fixed number of queries."""
    people = Person.objects.filter(pk__in=pks).prefetch_related("emails", "professions")
    current = Affiliation.objects.filter(active_on_q(), person__in=pks).select_related("organisation")
    affiliations: dict[int, list[str]] = {}
    for affiliation in current:
        affiliations.setdefault(affiliation.person_id, []).append(str(affiliation))
    return {
        person.pk: RecordSummary(
            str(person), get_person_detail_url(person), get_summary_lines(person, affiliations)
        )
        for person in people
    }


def get_person_detail_url(person: Person) -> str:
    return reverse("person:inspect", args=[person.pk])


def get_summary_lines(person: Person, affiliations: dict[int, list[str]]) -> list[str]:
    lines = [person.reference, f"RPPS {person.rpps}" if person.rpps else "Sans n° RPPS"]
    lines.append(", ".join(str(profession) for profession in person.professions.all()))
    lines += affiliations.get(person.pk, ["Aucun poste en cours"])[:2]
    lines.append(person.preferred_email or "Sans adresse e-mail")
    if person.user_id:
        lines.append("A un compte")
    return [line for line in lines if line]


registry.register(
    MergeableModel(
        label="people.Person",
        permission="people.merge_person",
        labels=RecordLabels("personnes", "personnes"),
        fields=MERGE_FIELDS,
        detect=find_duplicates,
        summary=get_person_summaries,
        reasons=REASON_LABELS,
        derived=("search_text", "name_key"),
        automatic_values={
            "profile_confirmed_on": pick_latest("profile_confirmed_on"),
            "links_revoked_at": pick_latest("links_revoked_at"),
            "last_used_at": pick_latest("last_used_at"),
            "to_confirm": merge_to_confirm,
            "departed_on": lambda survivor, absorbed: survivor.departed_on,
            "departure_reason": lambda survivor, absorbed: survivor.departure_reason,
        },
        prepare=Person.prepare_for_save,
        obstacles=get_merge_obstacles,
        extra_steps=plan_account_and_link_steps,
        snapshot=snapshot_emails,
        after_merge=notify_of_merge,
        after_undo=handle_merge_undone,
        verification_rank=get_trust_rank,
        select_related=("user",),
        unwatched=("profile_confirmed_on", "links_revoked_at", "last_used_at", "updated_at"),
        get_told=get_told_of_merge,
        undo_advice="Si la fiche est reliée au compte de quelqu’un d’autre, utilisez « Détacher ce "
        "compte » sur "
        "la fiche.",
    )
)
registry.register_relations("people.Person", *MERGE_RELATIONS)
