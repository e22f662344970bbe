"""The choice about invitations: that of a mailbox, and that of the person who alone is written to there."""

from collections import defaultdict
from collections.abc import Iterable

from django.contrib.contenttypes.models import ContentType
from django.db import transaction

from association.merging.models import Merge
from association.people.models import Person, PersonEmail
from cms.core.cleaners import canonical_email
from cms.security.keys import make_stable_hash
from training.registration.models import InvitationRefusal


def _hash_address(address: str) -> str:
    return make_stable_hash("registration.invitation_refusal", canonical_email(address))


def _hash_person(pk: int) -> str:
    return make_stable_hash("registration.invitation_refusal.person", str(pk))


@transaction.atomic
def refuse_invitations(*, address: str) -> None:
    """Stop the invitations to a mailbox, and to its owner wherever they are written to later."""
    InvitationRefusal.objects.get_or_create(address_hash=_hash_address(address))
    if owner := _get_owner(address):
        InvitationRefusal.objects.get_or_create(address_hash=_hash_person(owner.pk))


def accept_invitations(*, address: str) -> None:
    """Withdraw the refusal of a mailbox, and of those who still have it on their record.

    It need not be their preferred address: whoever refused gets no invitation, hence no link, at a new one.
    """
    hashes = [_hash_address(address), *_get_people_by_hash(_get_readers(address))]
    InvitationRefusal.objects.filter(address_hash__in=hashes).delete()


def has_refused(address: str) -> bool:
    """Return whether a mailbox or its owner refuses invitations."""
    owner = _get_owner(address)
    return bool(find_refusing([address]) or (owner and find_refusing_people([owner])))


def find_refusing(addresses: Iterable[str]) -> set[str]:
    """Return those of some e-mail addresses that refuse invitations."""
    hashes = {address: _hash_address(address) for address in addresses}
    refused = _find_stored(hashes.values())
    return {address for address, digest in hashes.items() if digest in refused}


def find_refusing_people(people: Iterable[Person]) -> set[Person]:
    """Return those of some people who refuse invitations, in a constant number of queries."""
    people_by_hash = _get_people_by_hash(people)
    return {people_by_hash[digest] for digest in _find_stored(people_by_hash)}


def _find_stored(hashes: Iterable[str]) -> set[str]:
    refusals = InvitationRefusal.objects.filter(address_hash__in=list(hashes))
    return set(refusals.values_list("address_hash", flat=True))


def _get_readers(address: str) -> list[Person]:
    emails = PersonEmail.objects.trusted().filter(address=canonical_email(address))
    return [email.person for email in emails.select_related("person")]


def _get_owner(address: str) -> Person | None:
    """Return the person whose preferred address this is, unless somebody else reads the mailbox too."""
    match _get_readers(address):
        case [person] if person.preferred_email == canonical_email(address):
            return person
    return None


def _get_people_by_hash(people: Iterable[Person]) -> dict[str, Person]:
    """Return each person under their own hash, and under those of the records merged into theirs."""
    merges = Merge.objects.filter(content_type=ContentType.objects.get_for_model(Person), undone_at=None)
    absorbed = defaultdict(list)
    for survivor_id, absorbed_id in merges.values_list("survivor_id", "absorbed_id"):
        absorbed[survivor_id].append(absorbed_id)
    people_by_hash = {}
    for person in people:
        keys = [person.pk]
        while keys:
            key = keys.pop()
            people_by_hash[_hash_person(key)] = person
            keys += absorbed[key]
    return people_by_hash
