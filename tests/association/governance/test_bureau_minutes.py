"""The whole minutes, in Word and PDF, of an executive board's short meeting and written consultation."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile
from django.utils import timezone

from association.governance.meetings.minutes_document import render_minutes_docx
from association.governance.meetings.services import agendas, convocation, minutes
from association.governance.models import Body, Seat
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import consultations, written_votes
from cms.core.french import french_date
from tests import factories
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.console_helpers import console_url
from tests.association.governance.factories import (
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
    move_start_to_now,
    reload_meeting,
)
from tests.association.governance.minutes_helpers import assert_pdf_lines, get_docx_lines
from tests.cms.forms.helpers import read_form

pytestmark = pytest.mark.django_db

MEMBERS = [
    ("Anne", "Martin", Seat.Office.PRESIDENT),
    ("Marc", "Petit", Seat.Office.SECRETARY),
    ("Léa", "Roux", Seat.Office.TREASURER),
    ("Paul", "Vidal", ""),
    ("Inès", "Faure", ""),
]
DECISIONS = {
    "Recrutement": "Le bureau autorise le recrutement d’une chargée de mission.",
    "Journée régionale": "Le bureau retient le devis du centre de congrès.",
    "Convention avec l’ARS": "Le bureau autorise la présidente à signer l’avenant.",
}
ADOPTED = "Mise aux voix à main levée, la résolution est adoptée à l’unanimité des votants (5 voix pour)."
MEETING_MINUTES = [
    "Procès-verbal du bureau du 12 mars 2026",
    "Le jeudi 12 mars 2026 à 19 h, les membres du bureau se sont réunis en présentiel (Salle Garonne), "
    "sur convocation de la présidence envoyée le 12 mars 2026.",
    "La séance a été convoquée en urgence, dans un délai réduit, pour le motif suivant : L’avenant doit "
    "être signé cette semaine.",
    "La séance est présidée par Anne Martin. Le secrétariat de séance est assuré par Marc Petit.",
    "Présences et quorum",
    "Présents (5) : Anne Martin, présidence ; Marc Petit, secrétariat ; Léa Roux, trésorerie ; Inès Faure"
    " ; Paul Vidal.",
    "À l’ouverture de la séance, le quorum est atteint : sur 5 membres ayant voix délibérative, 5 sont "
    "présents ; il en faut 3 (au moins la moitié de 5).",
    "Ordre du jour",
    "1. Approbation du procès-verbal de la séance précédente",
    "2. Préparation du conseil d’administration",
    "3. Recrutement",
    "4. Journée régionale",
    "5. Convention avec l’ARS",
    "6. Questions diverses",
    "Délibérations",
    "1. Approbation du procès-verbal de la séance précédente",
    "Résolution n° 1",
    "Le procès-verbal de la séance précédente est approuvé.",
    "Majorité requise : plus de la moitié des voix pour et contre.",
    ADOPTED,
    "2. Préparation du conseil d’administration",
    "Le conseil se réunira en mars.",
    "3. Recrutement",
    "Résolution n° 2",
    "Le bureau autorise le recrutement d’une chargée de mission.",
    ADOPTED,
    "4. Journée régionale",
    "Résolution n° 3",
    "Le bureau retient le devis du centre de congrès.",
    ADOPTED,
    "5. Convention avec l’ARS",
    "Résolution n° 4",
    "Le bureau autorise la présidente à signer l’avenant.",
    ADOPTED,
    "Clôture",
    "La séance est levée à 19 h.",
    "De tout ce qui précède, il a été dressé le présent procès-verbal.",
    "La présidence de séance | Anne Martin | Date et signature | Le secrétariat de séance | Marc Petit | "
    "Date et signature",
]
TEXTS = ["Le bureau autorise la signature du bail.", "Le bureau accepte le devis du déménagement."]
SECOND_CHOICES = {"Aubert": [FOR], "Blanc": [AGAINST], "Castan": [AGAINST], "Durand": []}
CONSULTATION_MINUTES = """\
Procès-verbal de la consultation écrite du bureau du 12 mars 2026
Les membres du bureau ont été consultés par écrit, par un e-mail \
envoyé le 12 mars 2026. Le vote a été clos le 12 mars 2026.
Les membres ont eu accès aux documents suivants : « Projet de bail ».
Participation et quorum
Tous les membres ayant voté, le vote a été clos avant son terme, fixé au {deadline} inclus.
Votants (4) : Alix Aubert ; Alix Blanc ; Alix Castan ; Alix Durand.
Le quorum est atteint : sur 4 membres ayant voix délibérative, 4 ont pris part au vote ; \
il en faut 2 (au moins la moitié de 4).
Résolutions
Résolution n° 1
Le bureau autorise la signature du bail.
Majorité requise : plus de la moitié des voix pour et contre.
Mise aux voix par écrit, la résolution est adoptée à l’unanimité des votants (4 voix pour).
Pour (4) : Alix Aubert ; Alix Blanc ; Alix Castan ; Alix Durand.
Résolution n° 2
Le bureau accepte le devis du déménagement.
Mise aux voix par écrit, la résolution est rejetée : 1 voix pour, 2 contre, 1 abstention.
Pour (1) : Alix Aubert.
Contre (2) : Alix Blanc ; Alix Castan.
Abstention (1) : Alix Durand.
Clôture
De tout ce qui précède, il a été dressé le présent procès-verbal.
Procès-verbal approuvé le 12 mars 2026.
"""


def create_board(members):
    board = create_bodies()[Body.Kind.EXECUTIVE_BOARD]
    for first_name, last_name, office in members:
        person = factories.create_person(
            first_name=first_name, last_name=last_name, email=f"{last_name}@essais.invalid"
        )
        seat = create_seat(board, office.label if office else f"Siège {last_name[0]}", office=office)
        create_mandate(seat, person)
    return board


def test_minutes_of_a_meeting_held_on_one_page(secretary_client):
    start = timezone.now() + timedelta(days=1)
    meeting = create_draft_meeting(
        create_board(MEMBERS), starts_at=start, ends_at=start + timedelta(hours=1), place="Salle Garonne"
    )
    approval, preparation, _ = meeting.items.all()
    for title, text in reversed(DECISIONS.items()):
        item = agendas.add_item(meeting=meeting, after=preparation, title=title, kind="decision")
        item.resolutions.create(text=text)
    convocation.convene(meeting=meeting, short_notice_reason="L’avenant doit être signé cette semaine.")
    url = console_url(move_start_to_now(meeting), "short")

    def press(action, **typed):
        data = read_form(secretary_client.get(url), having="action")
        secretary_client.post(url, data | typed | {"action": action})

    press("everybody")
    press("open")
    press(f"adopt:text_new_{approval.pk}", **{f"notes_{preparation.pk}": "Le conseil se réunira en mars."})
    for item in meeting.items.filter(title__in=DECISIONS):
        press(f"adopt:text_{item.resolutions.get().pk}")
    press("close")
    minutes.draft_minutes(meeting=meeting)

    docx = secretary_client.get(meeting_action_url(meeting, "minutes_in_word")).getvalue()
    assert get_docx_lines(docx) == MEETING_MINUTES
    assert_pdf_lines(secretary_client.get(meeting_action_url(meeting, "minutes")).getvalue(), MEETING_MINUTES)


def test_minutes_of_a_written_consultation():
    offices = [Seat.Office.PRESIDENT, "", "", ""]
    board = create_board(zip(["Alix"] * 4, SECOND_CHOICES, offices, strict=True))
    last_day = factories.today() + timedelta(days=8)
    lease = ("Projet de bail", ContentFile(b"%PDF-1.7\n%%EOF", "bail.pdf"))
    meeting = consultations.start_consultation(
        body=board, title="Nouveaux locaux", texts=TEXTS, last_day=last_day, documents=[lease]
    ).meeting
    first, second = written_votes.get_texts_to_vote(meeting)
    for participant in meeting.participants.all():
        choices = {first: [FOR], second: SECOND_CHOICES[participant.person.last_name]}
        written_votes.cast_written_votes(participant=participant, choices=choices, via="link")
    consultations.close_consultation(meeting=meeting)
    minutes.approve_minutes(meeting=meeting, on=factories.today())

    meeting = reload_meeting(meeting)
    assert meeting.register_entry.record["decisions"] == [[TEXTS[0], "adopted"], [TEXTS[1], "rejected"]]
    lines = get_docx_lines(render_minutes_docx(meeting))
    assert lines[:-1] == CONSULTATION_MINUTES.format(deadline=french_date(last_day)).splitlines()
    assert lines[-1].startswith("La présidence | Alix Aubert | Date et signature")
    with meeting.minutes.open() as pdf:
        assert_pdf_lines(pdf.read(), lines)
