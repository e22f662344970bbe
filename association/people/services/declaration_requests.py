"""Asking somebody for a declaration of interests, by a personal link: no account is needed.

The link is theirs alone, and dies after GOOD_FOR.
"""

from datetime import UTC, datetime, timedelta

from django.core import signing
from django.db import transaction
from django.utils import timezone

from association.people.models import Person
from association.people.models.interests import address_print
from association.people.rules.declarations import declaration_status
from association.people.services.declarations import current_declaration
from association.people.services.hearsay_links import hearsay_prints, opens_still
from association.records.dated import today
from cms.backoffice import audit, merged_records
from cms.backoffice.errors import Refusal
from cms.keys import carried_by
from cms.outbox.services import write

SALT = "people.declaration"
GOOD_FOR = timedelta(days=60)


def token_of(person):
    """What the link carries, signed: the person, the second they were asked, and a print of where."""
    asked = [int(timezone.now().timestamp()), address_print(person.preferred_email)]
    return signing.dumps([person.pk, asked, *hearsay_prints(person)], salt=SALT, compress=False)


def asked_by(token):
    """(the person a link was sent to, what they declared since or None, the print of the address it went to);
    None for a link that is over.
    """
    carried = carried_by(token, SALT, max_age=GOOD_FOR)
    if carried is None:
        return None
    key, asked, *prints = carried
    asked, sent_to = asked if isinstance(asked, list) else (asked, "")  # links sent before version 0.2
    person = merged_records.find_by_link(Person.objects.not_erased().filter(gone_on=None), key)
    if person is None or not opens_still(person, prints):
        return None
    return (
        person,
        person.declarations.filter(recorded_at__gte=datetime.fromtimestamp(asked, UTC)).first(),
        sent_to,
    )


@transaction.atomic
def ask(*, person, user):
    """Write to somebody a link by which they declare their interests; once a day at most. Returns the person.

    Raises Refusal where their declaration holds for more than a month, or without an address.
    """
    person = Person.objects.locked(person)
    last = current_declaration(person)
    if last and declaration_status(last.declared_on, last.valid_until, today()) == "valid":
        raise Refusal(f"La déclaration de {person} est à jour, jusqu’au {last.valid_until:%d/%m/%Y}.")
    address = person.preferred_email
    if not address:
        raise Refusal(f"{person} n’a pas d’adresse e-mail\u00a0: notez-en une sur sa fiche.")
    write(
        kind="people.declaration_request",
        to=address,
        template="people/declaration_request",
        context={"person": person, "token": token_of(person)},
        recipient=person,
        key=f"people.declaration_request:{person.pk}:{today()}",
    )
    audit.record(person, "people.ask_interests", user=user)
    return person
