"""Database writes for a spreadsheet import of people: their records, e-mail addresses and affiliations.

Each row has already been compared with the existing records. The import never creates an account, and never
marks an e-mail address as verified.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from association.life_events.models import LifeEvent
from association.life_events.services import drop_settled_tasks
from association.people.models import Affiliation, Person, PersonEmail, User
from association.people.services.emails import notify_former_address, notify_new_addresses
from association.people.services.post_ends import end_imported_posts

BULK_BATCH_SIZE = 500
IMPORT_SOURCE = "Fichier importé"
MANY_TO_MANY_FIELDS = ("professions", "specialties")
#: The fields of an existing affiliation that an imported row may update.
UPDATABLE_AFFILIATION_FIELDS = ("start_on", "end_on", "service", "practice_mode")


@dataclass
class PersonPlan:
    """The staged changes of one spreadsheet row. Dates are ISO strings and records are primary keys.

    Attributes:
        person: The existing person, or None to create one.
        identity: A key shared by the rows that describe the same new person.
        fields: {field name: [old, new]}.
        lists: The same for the many-to-many fields.
        emails: The e-mail addresses to add.
        post: The values of an affiliation, with its "organisation". For an existing one, it also has "key"
            (the primary key) and "changes" ({field name: [old, new]}).
    """

    person: int | None = None
    identity: str = ""
    fields: dict = field(default_factory=dict)
    lists: dict = field(default_factory=dict)
    emails: list = field(default_factory=list)
    post: dict | None = None


@dataclass
class PersonWriteResult:
    """The result of applying one PersonPlan, with the data needed to undo it.

    Attributes:
        before: The values to restore, or None if the plan created the person.
        made: The primary keys of the created "emails" and "posts" (affiliations), and under "completed" a
            [primary key, old values] pair for each updated affiliation. "event" is the key of the
            LifeEvent that ended it, if it has one.
    """

    person: Person
    before: dict | None
    made: dict


def write_people(
    plans: Sequence[PersonPlan], known: dict[str, Person], user: User | None = None
) -> list[PersonWriteResult]:
    """Apply the plans and return one result per plan, in order.

    Call it inside a transaction, with the people locked.

    Args:
        known: {identity: person} for the people created by earlier rows of the same file, whom later rows
            complete. The people created here are added to it.
    """
    people = _save_people(plans, known)
    results = [
        PersonWriteResult(person, before, {"emails": [], "posts": [], "completed": []})
        for person, before in people
    ]
    _set_many_to_many(plans, results)
    _add_emails(plans, results)
    events = _update_affiliations(plans, results, user)
    _create_affiliations(plans, results)
    # Another row may have given the person a new post with the same employer.
    for event in events:
        drop_settled_tasks(event)
    return results


def _save_people(plans: Sequence[PersonPlan], known: dict[str, Person]) -> list[tuple[Person, dict | None]]:
    """Create or update the people, add new ones to `known`, and return (person, old values) for each plan."""
    existing = Person.objects.select_for_update(of=("self",)).in_bulk(
        [plan.person for plan in plans if plan.person]
    )
    timestamps = {pk: person.updated_at.isoformat() for pk, person in existing.items()}
    results: list[tuple[Person, dict | None]] = []
    created = []
    completed = {}
    for plan in plans:
        person = existing.get(plan.person) or (known.get(plan.identity) if plan.identity else None)
        if person is None:
            person = Person(**{name: new for name, (_, new) in plan.fields.items()})
            created.append(person)
            if plan.identity:
                known[plan.identity] = person
            results.append((person, None))
        elif plan.person is None:
            for name, (_, new) in plan.fields.items():
                setattr(person, name, new)
            if person.pk:
                completed[person.pk] = person
            results.append((person, {}))
        else:
            before: dict[str, Any] = {"updated_at": timestamps[person.pk], "fields": {}, "lists": plan.lists}
            for name, (old, new) in plan.fields.items():
                before["fields"][name] = old
                setattr(person, name, new)
            results.append((person, before))
    for person in created:
        person.prepare_for_save()
    Person.objects.bulk_create(created, batch_size=BULK_BATCH_SIZE)
    update_people([*existing.values(), *completed.values()])
    return results


IMPORTED_PERSON_FIELDS = [
    "title",
    "last_name",
    "first_name",
    "gender",
    "rpps",
    "palliative_care",
    "phone",
    "source",
    "notes",
    "custom_values",
]


def update_people(people: Sequence[Person]) -> None:
    """Save the imported fields of locked people with a bulk upsert, which also refreshes `updated_at`."""
    for person in people:
        person.prepare_for_save()
    if people:
        Person.objects.bulk_create(
            people,
            batch_size=BULK_BATCH_SIZE,
            update_conflicts=True,
            unique_fields=["id"],
            update_fields=[*IMPORTED_PERSON_FIELDS, "search_text", "name_key", "updated_at"],
        )


def _set_many_to_many(plans: Sequence[PersonPlan], results: list[PersonWriteResult]) -> None:
    for name in MANY_TO_MANY_FIELDS:
        through = getattr(Person, name).through
        column = f"{getattr(Person, name).field.m2m_reverse_field_name()}_id"
        rows: dict[tuple[int, int], None] = {}
        replaced = []
        for plan, result in zip(plans, results, strict=True):
            if name in plan.lists:
                if plan.person:
                    replaced.append(result.person.pk)
                rows |= {(result.person.pk, pk): None for pk in plan.lists[name][1]}
        through.objects.filter(person__in=replaced).delete()
        # Conflicts are ignored because rows about the same new person repeat its values, possibly in
        # different batches.
        through.objects.bulk_create(
            [through(person_id=person, **{column: pk}) for person, pk in rows],
            batch_size=BULK_BATCH_SIZE,
            ignore_conflicts=True,
        )


def _add_emails(plans: Sequence[PersonPlan], results: list[PersonWriteResult]) -> None:
    """Add e-mail addresses without replacing one in use, so that an import cannot divert e-mail.

    The exception is an unverified address that only a member or an applicant supplied. It is superseded, and
    notified of the change.
    """
    person_ids = [result.person.pk for plan, result in zip(plans, results, strict=True) if plan.emails]
    previous_emails = get_people_with_unverified_email(person_ids)
    existing = PersonEmail.objects.filter(person__in=[result.person.pk for result in results])
    addresses_by_person = defaultdict(set)
    for pk, address in existing.values_list("person_id", "address"):
        addresses_by_person[pk].add(address)
    ids_with_email = set(existing.in_use().values_list("person_id", flat=True))
    rows = []
    for plan, result in zip(plans, results, strict=True):
        for address in plan.emails:
            pk = result.person.pk
            if address in addresses_by_person[pk]:
                continue
            addresses_by_person[pk].add(address)
            email = PersonEmail(
                person_id=pk, address=address, preferred=pk not in ids_with_email, source=IMPORT_SOURCE
            )
            ids_with_email.add(pk)
            result.made["emails"].append(email)
            rows.append(email)
    PersonEmail.objects.bulk_create(rows, batch_size=BULK_BATCH_SIZE)
    for result in results:
        result.made["emails"] = [email.pk for email in result.made["emails"]]
    ids_with_account = {result.person.pk for result in results if result.person.user_id}
    notify_new_addresses([email.pk for email in rows if email.person_id in ids_with_account])
    for person, previous_email in previous_emails:
        notify_former_address(person, previous_email)


def get_people_with_unverified_email(pks: Collection[int]) -> list[tuple[Person, str | None]]:
    """Return (person, preferred e-mail) for those with an unverified address from a member or an applicant.

    For these people, adding or removing another address changes where their e-mails go.
    """
    unverified = PersonEmail.objects.filter(
        source__in=PersonEmail.THIRD_PARTY_SOURCES, verified_at=None, person__in=pks
    )
    people = Person.objects.filter(pk__in=unverified.values("person")).prefetch_related("emails")
    return [(person, person.preferred_email) for person in people]


def _update_affiliations(
    plans: Sequence[PersonPlan], results: list[PersonWriteResult], user: User | None
) -> list[LifeEvent]:
    """Complete and end existing affiliations. Return the events of the ends on which something depends."""
    keys = [plan.post["key"] for plan in plans if plan.post and plan.post.get("key")]
    existing = Affiliation.objects.select_for_update(of=("self",)).in_bulk(keys)
    changed = []
    ends = {}
    made_by_post = {}
    for plan, result in zip(plans, results, strict=True):
        if not (plan.post and plan.post.get("changes")):
            continue
        affiliation = existing[plan.post["key"]]
        for name, (_, new) in plan.post["changes"].items():
            if name == "end_on":
                ends[affiliation] = date.fromisoformat(new)
            else:
                setattr(affiliation, name, date.fromisoformat(new) if name == "start_on" else new)
        result.made["completed"].append(
            [affiliation.pk, {n: old for n, (old, _) in plan.post["changes"].items()}]
        )
        made_by_post[affiliation] = result.made
        changed.append(affiliation)
    Affiliation.objects.bulk_update(changed, UPDATABLE_AFFILIATION_FIELDS, batch_size=BULK_BATCH_SIZE)
    events = end_imported_posts(ends=ends, user=user)
    for affiliation, event in events.items():
        made_by_post[affiliation]["event"] = event.pk
    return list(events.values())


def _create_affiliations(plans: Sequence[PersonPlan], results: list[PersonWriteResult]) -> None:
    pks = [result.person.pk for result in results]
    ids_with_main_affiliation = set(
        Affiliation.objects.filter(person__in=pks, main=True, end_on=None).values_list("person_id", flat=True)
    )
    rows = []
    for plan, result in zip(plans, results, strict=True):
        if not plan.post or plan.post.get("key"):
            continue
        end_on = date.fromisoformat(plan.post["end_on"]) if plan.post["end_on"] else None
        main = end_on is None and result.person.pk not in ids_with_main_affiliation
        if main:
            ids_with_main_affiliation.add(result.person.pk)
        affiliation = Affiliation(
            person_id=result.person.pk,
            organisation_id=plan.post["organisation"],
            function=plan.post["function"],
            service=plan.post["service"],
            practice_mode=plan.post["practice_mode"],
            start_on=date.fromisoformat(plan.post["start_on"]),
            end_on=end_on,
            main=main,
            source=IMPORT_SOURCE,
        )
        result.made["posts"].append(affiliation)
        rows.append(affiliation)
    Affiliation.objects.bulk_create(rows, batch_size=BULK_BATCH_SIZE)
    for result in results:
        result.made["posts"] = [affiliation.pk for affiliation in result.made["posts"]]


def snapshot_related_records(pks: Collection[int]) -> dict[int, dict]:
    """Return, by person id, the related data that is compared before an import is undone.

    It covers e-mail addresses, affiliations, professions, specialties and the account.
    """
    snapshots: dict[int, dict] = {pk: {"emails": [], "posts": [], "lists": [], "user": None} for pk in pks}
    emails = PersonEmail.objects.filter(person__in=pks).order_by("pk")
    for pk, *values in emails.values_list("person_id", "pk", "address", "preferred"):
        snapshots[pk]["emails"].append(values)
    affiliations = Affiliation.objects.filter(person__in=pks).order_by("pk")
    for pk, start_on, end_on, *values in affiliations.values_list(
        "person_id", "start_on", "end_on", "pk", "organisation_id", "function", "service", "practice_mode",
        "main",
    ):  # fmt: skip
        iso_end = end_on.isoformat() if end_on else None
        snapshots[pk]["posts"].append([*values, start_on.isoformat(), iso_end])
    for name in MANY_TO_MANY_FIELDS:
        through = getattr(Person, name).through
        column = f"{getattr(Person, name).field.m2m_reverse_field_name()}_id"
        links = through.objects.filter(person__in=pks).order_by(column)
        for pk, value in links.values_list("person_id", column):
            snapshots[pk]["lists"].append([name, value])
    for pk, user in Person.objects.filter(pk__in=pks, user__isnull=False).values_list("pk", "user_id"):
        snapshots[pk]["user"] = user
    return snapshots
