"""The notes of the demonstration, and an e-mail that the network received."""

from datetime import timedelta
from email.message import EmailMessage

from django.utils import timezone

from association.correspondence.notes import Letter, add_note
from association.correspondence.received_emails import read_eml
from association.organisations.models import Organisation
from association.people.models import Person, User
from cms.mail.services import AttachmentFile
from demo.association.organisations.organisations import SOURCE

#: The notes on an organisation: (days ago, text, whether it is confidential).
NOTES = [
    (150, "Visite sur place : présentation des référentiels régionaux à l’équipe.", False),
    (40, "La direction s’interroge sur le montant de sa cotisation. À évoquer avec le trésorier.", True),
    (12, "Appel de la direction, qui souhaite accueillir une formation du réseau.", False),
]
PERSON_NOTE = "Préfère un appel le mardi matin. D’accord pour intervenir à la prochaine journée régionale."
EMAIL_TEXT = """Bonjour,

Suite à notre appel, je vous confirme que notre amphithéâtre (80 places) est libre les jeudis du trimestre.

Bien cordialement,
Le secrétariat de direction
"""


def create_notes(author: User) -> None:
    """Add notes to a few fictitious members and to one person who works at each, and file an e-mail."""
    today = timezone.localdate()
    for organisation in Organisation.objects.members().filter(source=SOURCE)[:8]:
        for days_ago, text, is_confidential in NOTES:
            day = today - timedelta(days=days_ago)
            add_note(
                record=organisation, text=text, dated_on=day, is_confidential=is_confidential, user=author
            )
        add_note(record=organisation, letter=build_letter(), user=author)
        if person := Person.objects.filter(affiliations__organisation=organisation).first():
            add_note(record=person, text=PERSON_NOTE, dated_on=today - timedelta(days=20), user=author)


def build_letter() -> Letter:
    message = EmailMessage()
    message["From"] = "Secrétariat de direction <direction@exemple.invalid>"
    message["Subject"] = "Salle pour votre formation"
    message["Date"] = timezone.localtime() - timedelta(days=9)
    message.set_content(EMAIL_TEXT)
    content = message.as_bytes()
    return Letter(AttachmentFile("Salle.eml", "application/octet-stream", content), read_eml(content))
