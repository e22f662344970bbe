"""The hooks that connect the suppression list and the opt-outs to lower-level apps."""

from collections.abc import Mapping

from django.db.models import Model
from django.db.models.signals import pre_delete, pre_save
from django.dispatch import receiver

from association.people.models import Consent, ConsentPurpose, Person, PersonEmail
from cms.mail import opt_outs
from newsletter.audiences.models import SubscriptionPreference, Suppression
from newsletter.audiences.services.changing_addresses import release_address, take_over_opt_outs
from newsletter.audiences.services.suppression_list import address_hash


@receiver(pre_save, sender=PersonEmail)
def keep_choices_on_address_change(instance: PersonEmail, raw: bool, **kwargs: object) -> None:
    """Keep the opt-outs in force when an address is replaced, or another one becomes the preferred one."""
    if raw:
        return
    stored = PersonEmail.objects.filter(pk=instance.pk).first() if instance.pk else None
    was_preferred = stored is not None and stored.preferred
    if stored and stored.address != instance.address:
        release_address(email=stored)
    elif instance.preferred and not was_preferred:
        take_over_opt_outs(person_id=instance.person_id)


@receiver(pre_delete, sender=PersonEmail)
def keep_choices_on_address_removal(instance: PersonEmail, origin: object, **kwargs: object) -> None:
    """Keep the opt-outs in force when one address is removed.

    Bulk deletions are left alone: they take back addresses that were not the person's (an undone import, a
    stolen account), or belong to a merge or an erasure.
    """
    if origin is instance and (stored := PersonEmail.objects.filter(pk=instance.pk).first()):
        release_address(email=stored)


@opt_outs.register_opt_out_finder
def get_opted_out_addresses(people: Mapping[str, Model | None]) -> set[str]:
    """Return the addresses that are suppressed, or whose person or mailbox has opted out of all newsletters.

    While some suppressions cannot be matched because their hashing key is lost, every address is returned.

    Args:
        people: The person for each e-mail address, or None to ignore their choices about newsletters.
            With another record, such as an organisation, the opt-outs of the mailbox alone apply.
    """
    if Suppression.objects.with_obsolete_key().exists():
        return set(people)
    known = {address: person for address, person in people.items() if isinstance(person, Person)}
    consents = Consent.objects.filter(person__in=known.values(), purpose=ConsentPurpose.NEWSLETTERS)
    opt_outs = SubscriptionPreference.objects.filter(person__in=known.values(), newsletter=None)
    hashes = {address_hash(address): address for address in people}
    people_by_hash = {digest: known[address].pk for digest, address in hashes.items() if address in known}
    of_mailboxes = SubscriptionPreference.objects.filter(address_hash__in=people_by_hash, newsletter=None)
    history = sorted(
        [
            *(
                (at, people_by_hash[digest], False)
                for at, digest in of_mailboxes.values_list("at", "address_hash")
            ),
            *consents.values_list("at", "person", "given"),
            *opt_outs.values_list("at", "person", "is_subscribed"),
        ]
    )
    agrees = {person: given for _, person, given in history}
    suppressed_hashes = Suppression.objects.filter(address_hash__in=hashes).values_list(
        "address_hash", flat=True
    )
    contact_hashes = [
        digest for digest, address in hashes.items() if people[address] and address not in known
    ]
    of_contacts = SubscriptionPreference.objects.filter(address_hash__in=contact_hashes, newsletter=None)
    closed_hashes = {*suppressed_hashes, *of_contacts.values_list("address_hash", flat=True)}
    return {hashes[digest] for digest in closed_hashes} | {
        address for address, person in known.items() if agrees.get(person.pk) is False
    }
