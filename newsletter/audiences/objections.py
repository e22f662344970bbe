"""The hooks that connect the suppression list and the opt-outs to the e-mails of lower-level apps."""

from collections.abc import Mapping

from django.dispatch import receiver

from association.people.models import Consent, ConsentPurpose, Person
from cms.mail import opt_outs
from cms.mail.bounces import dead_address_found
from newsletter.audiences.models import SubscriptionPreference, Suppression
from newsletter.audiences.services.suppression_list import address_hash, suppress


@receiver(dead_address_found)
def suppress_dead_address(address: str, **kwargs) -> None:
    """Stop sending newsletters to an address at which a transactional e-mail has hard-bounced."""
    if not Suppression.objects.with_obsolete_key().exists():
        suppress(address=address, reason=Suppression.Reason.HARD_BOUNCE, evidence="E-mail non distribué")


@opt_outs.register_opt_out_finder
def get_opted_out_addresses(people: Mapping[str, Person | None]) -> set[str]:
    """Return the addresses that are suppressed or whose person has opted out of all newsletters.

    While some suppressions cannot be matched because their hashing key is lost, every address is returned.

    Args:
        people: The person for each e-mail address, or None to ignore their choices about newsletters.
    """
    if Suppression.objects.with_obsolete_key().exists():
        return set(people)
    known = {address: person for address, person in people.items() if person}
    consents = Consent.objects.filter(person__in=known.values(), purpose=ConsentPurpose.NEWSLETTERS)
    opt_outs = SubscriptionPreference.objects.filter(person__in=known.values(), newsletter=None)
    history = sorted(
        [
            *consents.values_list("at", "person", "given"),
            *opt_outs.values_list("at", "person", "is_subscribed"),
        ]
    )
    agrees = {person: given for _, person, given in history}
    hashes = {address_hash(address): address for address in people}
    suppressed_hashes = Suppression.objects.filter(address_hash__in=hashes).values_list(
        "address_hash", flat=True
    )
    return {hashes[digest] for digest in suppressed_hashes} | {
        address for address, person in known.items() if agrees.get(person.pk) is False
    }
