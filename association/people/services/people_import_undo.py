"""Undo of an import of people, provided that nothing else has changed their records since."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.utils.dateparse import parse_date

from association.life_events.models import LifeEvent
from association.life_events.undoing import cancel_event
from association.people.models import Affiliation, Person, PersonEmail, User
from association.people.services.emails import notify_former_address
from association.people.services.people_import import (
    IMPORTED_PERSON_FIELDS,
    UPDATABLE_AFFILIATION_FIELDS,
    get_people_with_unverified_email,
)
from cms.mail.models import Message


@dataclass(frozen=True)
class UndoneRow:
    person: Person
    is_deleted: bool


def undo_people_import(
    written: Sequence[tuple[int, dict, dict | None]], user: User | None = None
) -> list[UndoneRow]:
    """Restore the people that an import changed, and delete those it created.

    Args:
        written: (person id, made, before) for each row, in file order. See PersonWriteResult.

    Returns:
        One result for each row, in the same order.
    """
    people = Person.objects.in_bulk({pk for pk, _, _ in written})
    completed = [pk for pk, made, before in written if before is not None and made["emails"]]
    emails_to_notify = dict(get_people_with_unverified_email(completed)) | _get_used_emails(completed)
    for name, model in (("posts", Affiliation), ("emails", PersonEmail)):
        model.objects.filter(pk__in=[key for _, made, _ in written for key in made[name]]).delete()
    events = LifeEvent.objects.filter(pk__in=[made["event"] for _, made, _ in written if "event" in made])
    for event in events.exclude(state=LifeEvent.State.CANCELLED).order_by("-pk"):
        cancel_event(event=event, user=user)
    _restore_affiliations(written)
    restored = {}
    for pk, _, before in reversed(written):
        if before:
            for name, old in before["fields"].items():
                setattr(people[pk], name, old)
            for name, (old, _) in before["lists"].items():
                getattr(people[pk], name).set(old)
            people[pk].updated_at = datetime.fromisoformat(before["updated_at"])
            restored[pk] = people[pk]
    for person in restored.values():
        person.prepare_for_save()
    # An upsert would overwrite the restored `updated_at`.
    Person.objects.bulk_update(
        restored.values(), [*IMPORTED_PERSON_FIELDS, "search_text", "name_key", "updated_at"], batch_size=100
    )
    for person, address in emails_to_notify.items():
        notify_former_address(person, address)
    created_ids = [pk for pk, _, before in written if before is None]
    Person.objects.filter(pk__in=created_ids).delete()
    return [UndoneRow(people[pk], is_deleted=before is None) for pk, _, before in written]


def _get_used_emails(pks: Collection[int]) -> dict[Person, str]:
    """Return {person: preferred e-mail} for the addresses already written to, which get notice of removal."""
    people = Person.objects.filter(pk__in=pks).prefetch_related("emails")
    addresses = {person: person.preferred_email for person in people}
    used = set(Message.objects.filter(address__in=addresses.values()).values_list("address", flat=True))
    return {person: address for person, address in addresses.items() if address in used}


def _restore_affiliations(written: Sequence[tuple[int, dict, dict | None]]) -> None:
    completed = {key: before for _, made, _ in written for key, before in made["completed"]}
    affiliations = Affiliation.objects.in_bulk(completed)
    for key, before in completed.items():
        for name, old in before.items():
            setattr(
                affiliations[key], name, parse_date(old) if old and name in ("start_on", "end_on") else old
            )
    Affiliation.objects.bulk_update(affiliations.values(), UPDATABLE_AFFILIATION_FIELDS, batch_size=100)
