"""Personal links sent where only a member, an applicant or an unknown account says whose address it is.

Such a link ends once the network knows the person at a surer address: who made them up acts no more for them.
"""

from association.people.models import PersonEmail
from cms.keys import is_one_of, short_prints

SALT = "people.hearsay"


def hearsay_prints(person):
    """What a link to this person carries beside their key: the short print of such an address, or nothing."""
    email = person and person.preferred_contact
    doubtful = email and (email.is_hearsay or person.is_unrecognised)
    return short_prints(SALT, email.address)[:1] if doubtful else []


def opens_still(person, prints):
    """Whether a link that carries these prints may still be opened for a person."""
    theirs = person.emails.trusted() if person and prints else ()
    return not prints or any(is_one_of(prints[0], short_prints(SALT, email.address)) for email in theirs)


def reads_still(person, address):
    """Whether what was sent to an address may still be opened for a person, where no link carries a print.

    Whoever the network knew by itself may have changed address since.
    """
    if person.emails.trusted().filter(address=address).exists():
        return True
    return person.source not in PersonEmail.HEARSAY and not person.emails.filter(address=address).exists()
