"""The token that the footer of a newsletter holds, without sending one."""

from association.people.models import Person
from newsletter.audiences.models import Contact
from newsletter.audiences.services.links import sign_recipient_token
from newsletter.issues.models import Newsletter


def make_recipient_token(subscriber: Person | Contact, newsletter: Newsletter) -> str:
    """Return the footer token of a person or a contact for one newsletter."""
    if isinstance(subscriber, Person):
        return sign_recipient_token("p", subscriber.pk, newsletter.pk, subscriber.preferred_email or "")
    return sign_recipient_token("c", subscriber.pk, newsletter.pk, subscriber.address)
