"""A 20-minute meeting of the executive board, from preparing it to its minutes, with the clicks counted."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from association.governance.models import Body, Meeting, Seat
from cms.backoffice.roles import Role
from tests import factories
from tests.association.governance.factories import (
    create_bodies,
    create_mandate,
    create_seat,
    move_start_to_now,
)
from tests.association.governance.minutes_helpers import assert_pdf_lines, get_docx_lines

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

MAX_CLICKS = 20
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
MINUTES = [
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


def test_bureau_is_prepared_held_and_minuted_in_twenty_clicks(
    open_page_as_user, create_staff_user, assert_accessible
):
    board = create_bodies()[Body.Kind.EXECUTIVE_BOARD]
    for first_name, last_name, office in MEMBERS:
        person = factories.create_person(
            first_name=first_name, last_name=last_name, email=f"{last_name}@essais.invalid"
        )
        create_mandate(
            create_seat(board, office.label if office else f"Siège {last_name[0]}", office=office), person
        )
    page = open_page_as_user(create_staff_user(Role.GOVERNANCE_SECRETARY), unfolded=False)
    clicks = []

    def click(name, role="button", within=page):
        clicks.append(name)
        with page.expect_event("load"):
            within.get_by_role(role, name=name, exact=True).first.click()

    page.goto(reverse("meeting:index"))
    click("Préparer une séance", "link")
    page.locator("#id_body").select_option(label="Bureau")
    clicks += ["the list of bodies", "Bureau"]
    tomorrow = timezone.localdate() + timedelta(days=1)
    typed = {"title": "Bureau de rentrée", "on": tomorrow.isoformat(), "begins": "12:00", "ends": "12:20"}
    for name, value in (typed | {"place": "Salle Garonne"}).items():
        page.locator(f"#id_{name}").fill(value)
    click("Préparer une séance")
    for title, text in DECISIONS.items():
        page.locator("#id_new-title").fill(title)
        page.locator("#id_new-text").fill(text)
        click("Ajouter")
    click("Convoquer", "link")
    page.get_by_label("Motif de l’urgence").fill("L’avenant doit être signé cette semaine.")
    click("Convoquer")

    meeting = move_start_to_now(Meeting.objects.get())
    click("Tenir la séance", "link")
    click("Tous présents")
    click("Ouvrir la séance")
    expect(page.get_by_text("Quorum atteint")).to_be_visible()
    approval = page.get_by_role("region", name="Approbation du procès-verbal")
    click("Adopté à l’unanimité", within=approval)
    assert_accessible(page, fits=True)
    preparation = page.get_by_role("region", name="Préparation du conseil")
    preparation.get_by_label("Résumé des débats").fill("Le conseil se réunira en mars.")
    for title in DECISIONS:
        click("Adopté à l’unanimité", within=page.get_by_role("region", name=title))
    click("Lever la séance")
    click("Établir le procès-verbal")
    assert len(clicks) <= MAX_CLICKS, clicks

    pdf, docx = (
        page.request.get(reverse(f"meeting:{name}", args=[meeting.pk])).body()
        for name in ("minutes", "minutes_in_word")
    )
    assert get_docx_lines(docx) == MINUTES
    assert_pdf_lines(pdf, MINUTES)
