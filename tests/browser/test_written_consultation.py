"""Browser test of a written consultation, from its e-mail to the register."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.governance.meetings.minutes_document import render_minutes_docx
from association.governance.models import Meeting
from association.governance.votes.backoffice.consultations import DEFAULT_DURATION
from cms.backoffice.roles import Role
from cms.core.french import french_date
from cms.mail.models import Message
from tests.association.governance.convocation_helpers import get_emailed_link
from tests.association.governance.minutes_helpers import assert_pdf_lines, get_docx_lines
from tests.association.governance.test_written_votes import TEXT, create_bureau
from tests.browser.conftest import NARROW
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
SECOND_TEXT = "Le bureau accepte le devis du déménagement."
VOTES = {
    "aubert": ("Pour", "Pour"),
    "blanc": ("Pour", "Contre"),
    "castan": ("Pour", "Contre"),
    "durand": ("Pour", "Abstention"),
}
MINUTES = """\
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


def test_bureau_decides_in_writing(open_page_as_role, open_page, assert_accessible):
    make_site()
    body = create_bureau()
    office = open_page_as_role(Role.GOVERNANCE_SECRETARY)
    office.goto(reverse("meeting:index"))
    office.get_by_role("link", name="Consulter par écrit").click()
    office.locator("#id_body").select_option(str(body.pk))
    office.get_by_label("Objet").fill("Nouveaux locaux")
    office.locator("#id_text_1").fill(TEXT)
    office.get_by_text("Ajouter d’autres résolutions").click()
    office.locator("#id_text_2").fill(SECOND_TEXT)
    office.locator("#id_documents").set_input_files(
        {"name": "projet_de_bail.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.7\n%%EOF"}
    )
    assert_accessible(office)
    office.get_by_role("button", name="Envoyer la consultation").click()
    expect(office.get_by_text("Le quorum n’est pas encore atteint")).to_be_visible()
    expect(office.get_by_role("link", name="Clore la consultation")).to_have_count(0)

    phone = open_page(NARROW)
    for name, choices in VOTES.items():
        phone.goto(get_emailed_link(f"{name}@bureau.invalid"))
        expect(phone.get_by_role("link", name="Projet de bail")).to_be_visible()
        for fieldset, choice in zip(phone.locator(".written-vote").all(), choices, strict=True):
            fieldset.get_by_label(choice).check()
        phone.get_by_role("button", name="Voter", exact=True).click()
        expect(phone.get_by_text("Votre vote est enregistré")).to_be_visible()
    assert_accessible(phone, fits=True)

    office.reload()
    for label in ("Clore la consultation", "Approuver le procès-verbal"):
        office.get_by_role("link", name=label).click()
        office.get_by_role("button", name=label).click()
    expect(office.get_by_text("le procès-verbal est approuvé")).to_be_visible()
    assert_accessible(office)
    phone.reload()
    expect(phone.get_by_text("Rejetée : 1 voix pour, 2 contre, 1 abstention")).to_be_visible()
    assert "à l’unanimité" in Message.objects.filter(kind="governance.consultation_result").first().text
    meeting = Meeting.objects.get()
    assert meeting.register_entry.record["decisions"] == [[TEXT, "adopted"], [SECOND_TEXT, "rejected"]]
    lines = get_docx_lines(render_minutes_docx(meeting))
    assert lines[:-1] == MINUTES.format(deadline=french_date(meeting.day + DEFAULT_DURATION)).splitlines()
    assert lines[-1].startswith("La présidence | Alix Aubert | Date et signature | Le secrétariat")
    with meeting.minutes.open() as minutes:
        assert_pdf_lines(minutes.read(), lines)
