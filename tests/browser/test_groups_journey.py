"""A lead prepares a meeting, convenes the group, takes attendance, writes and publishes the minutes."""

import re
from datetime import timedelta
from pathlib import Path

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from association.groups.models import GroupMeeting
from cms.mail.models import Message
from tests import factories
from tests.association.groups.conftest import create_person_with_account
from tests.association.groups.helpers import create_planned_meeting, in_days, move_to_past
from tests.browser.conftest import NARROW, WIDE
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def group(db):
    """A group of three led by Anne Martin. A fourth person, Paul Blanc, has an account but no role in it."""
    make_site()
    hospital = factories.OrganisationFactory(display_name="Clinique des Essais")
    factories.create_member(hospital)
    group = factories.create_working_group(name="Sein", slug="sein")
    people = [("Anne", "Martin", "lead"), ("Marc", "Petit", "member"), ("Inès", "Faure", "expert")]
    for first_name, last_name, role in people:
        person = create_person_with_account(
            first_name, last_name, f"{first_name.lower()}@essais.invalid", hospital
        )
        factories.create_group_role(group, person, role)
    create_person_with_account("Paul", "Blanc", "paul@essais.invalid", hospital)
    return group


def get_user(group, role):
    return group.roles.get(role=role).person.user


def expand_all_details(page):
    """Open every <details> element so that collapsed forms are checked too."""
    page.evaluate("document.querySelectorAll('details').forEach((one) => { one.open = true; })")


def test_lead_runs_meeting_from_preparation_to_minutes(open_page_as_user, group, assert_accessible, tmp_path):
    lead_page = open_page_as_user(get_user(group, "lead"))
    main = lead_page.locator("main")
    lead_page.goto("/espace/")
    lead_page.get_by_role("link", name="Mes groupes").click()
    assert_accessible(lead_page, fits=True)
    lead_page.get_by_role("link", name="Animer le groupe").click()
    expect(lead_page.get_by_role("heading", level=1)).to_contain_text("Sein")
    assert_accessible(lead_page, fits=True)

    day = timezone.localdate() + timedelta(days=10)
    plan = lead_page.locator("#preparer")
    plan.get_by_label("Objet").fill("Réunion de printemps")
    plan.get_by_label("Date", exact=True).fill(day.isoformat())
    plan.get_by_label("De", exact=True).fill("14:30")
    plan.get_by_label("À", exact=True).fill("16:30")
    plan.get_by_label("Lieu").fill("Salle des Essais")
    plan.get_by_label("Lien de visioconférence").fill("https://visio.exemple.invalid/sein")
    plan.get_by_label("Ordre du jour").fill("Accueil\nRéférentiel")
    plan.get_by_role("button", name="Préparer la réunion").click()
    expect(main).to_contain_text("Aucun e-mail n’a encore été envoyé")
    expect(main).to_contain_text("3 e-mails seront envoyés")
    lead_page.get_by_text("Inviter une personne à cette réunion").click()
    lead_page.locator("#inviter").get_by_label("Adresse e-mail").fill("paul@essais.invalid")
    lead_page.locator("#inviter").get_by_role("button", name="Inviter").click()
    expect(main).to_contain_text("4 e-mails seront envoyés")
    expand_all_details(lead_page)
    assert_accessible(lead_page, fits=True)
    lead_page.get_by_role("button", name="Convoquer").click()
    expect(lead_page.locator(".messages")).to_contain_text("La réunion est convoquée")

    member_page = open_page_as_user(get_user(group, "member"))
    member_page.goto("/espace/")
    expect(member_page.locator("main")).to_contain_text("Réunion de printemps")
    member_page.get_by_role("link", name="Répondre").click()
    assert_accessible(member_page, fits=True)
    member_page.get_by_role("button", name="Je participe à distance").click()
    expect(member_page.locator("main")).to_contain_text("Vous avez répondu")
    member_page.goto("/espace/groupes/sein/")
    assert_accessible(member_page, fits=True)

    lead_page.reload()
    expect(main).to_contain_text("1 oui, 0 non, 3 sans réponse")
    move_to_past(GroupMeeting.objects.get())
    lead_page.goto("/espace/groupes/sein/animer/")
    presence = lead_page.locator(".attendance")
    expect(presence.get_by_role("group", name="Marc Petit").get_by_label("À distance")).to_be_checked()
    for name in ("Anne Martin", "Inès Faure"):
        presence.get_by_role("group", name=name).get_by_label("Sur place").check()
    expand_all_details(lead_page)
    assert_accessible(lead_page, fits=True)
    lead_page.get_by_role("button", name="Enregistrer la présence").click()
    expect(lead_page.locator(".messages")).to_contain_text("La feuille de présence est enregistrée")

    lead_page.get_by_label("Décision n° 1").first.fill("Le référentiel est adopté.")
    lead_page.get_by_label("Résumé des débats").fill("Chacun a relu le référentiel.")
    lead_page.get_by_role("button", name="Enregistrer les décisions").click()
    expect(lead_page.locator(".messages")).to_contain_text("sont enregistrés")
    lead_page.get_by_role("button", name="Publier le compte rendu").click()
    expect(lead_page.locator(".messages")).to_contain_text("Le compte rendu est publié")
    with lead_page.expect_download() as download:
        lead_page.get_by_role("link", name="Télécharger le compte rendu").click()
    assert re.fullmatch(r"compte-rendu-sein-\d{4}-\d\d-\d\d\.pdf", download.value.suggested_filename)
    pdf_path = tmp_path / "compte-rendu.pdf"
    download.value.save_as(pdf_path)
    assert pdf_path.read_bytes().startswith(b"%PDF-")

    member_page.reload()
    with member_page.expect_download() as download:
        member_page.get_by_role("link", name="Compte rendu (PDF)").click()
    assert Path(download.value.path()).read_bytes() == pdf_path.read_bytes()


def test_lead_adds_and_removes_members_on_mobile(open_page_as_user, group, assert_accessible):
    lead_page = open_page_as_user(get_user(group, "lead"), NARROW)
    lead_page.goto("/espace/groupes/sein/animer/")
    messages = lead_page.locator(".messages")
    lead_page.locator(".lead-nav").get_by_role("link", name="Membres").click()
    lead_page.get_by_text("Ajouter un membre").click()
    lead_page.get_by_label("Adresse e-mail ou n° RPPS").last.fill("inconnu@essais.invalid")
    lead_page.get_by_role("button", name="Ajouter au groupe").click()
    expect(lead_page.locator("main")).to_contain_text("Le formulaire n’a pas été enregistré")
    assert_accessible(lead_page, fits=True)
    lead_page.get_by_label("Adresse e-mail ou n° RPPS").last.fill("paul@essais.invalid")
    lead_page.get_by_role("button", name="Ajouter au groupe").click()
    expect(messages).to_contain_text("Paul Blanc fait partie du groupe")
    lead_page.get_by_role("link", name="Retirer du groupe : Marc Petit").click()
    expect(lead_page.locator("main")).to_contain_text("ne recevra plus")
    assert_accessible(lead_page, fits=True)
    lead_page.set_viewport_size(WIDE)
    lead_page.get_by_role("button", name="Enregistrer").click()
    expect(messages).to_contain_text("Marc Petit quitte le groupe")


def test_date_poll_runs_from_email_to_draft_meeting_on_mobile(
    open_page_as_user, open_page, group, assert_accessible
):
    lead_page = open_page_as_user(get_user(group, "lead"), NARROW)
    lead_page.goto("/espace/groupes/sein/animer/")
    lead_page.get_by_role("link", name="Proposer des dates").click()
    values = {"Objet": "Rentrée", "Date 1": in_days(9), "Début 1": "18:00", "Fin 1": "19:30"}
    for label, value in (values | {"Date 2": in_days(10)}).items():
        lead_page.get_by_label(label).fill(str(value))
    assert_accessible(lead_page, fits=True)
    lead_page.get_by_role("button", name="Envoyer le sondage").click()
    expect(lead_page.locator(".messages")).to_contain_text("Le sondage est ouvert")

    member_page = open_page(viewport=NARROW)
    email = Message.objects.get(address="marc@essais.invalid", kind="meetings.date_poll")
    member_page.goto(re.search(r"/reunions/sondage/[^/]+/", email.text)[0])
    member_page.get_by_role("radio", name="Si besoin").last.check()
    member_page.get_by_role("button", name="Envoyer ma réponse").click()
    expect(member_page.locator("main")).to_contain_text("Votre réponse est enregistrée")
    assert_accessible(member_page, fits=True)

    lead_page.reload()
    expand_all_details(lead_page)
    assert_accessible(lead_page, fits=True)
    lead_page.get_by_role("button", name="Retenir cette date").click()
    expect(lead_page.get_by_role("button", name="Convoquer")).to_be_visible()
    assert GroupMeeting.objects.get().day == in_days(10)


def test_lead_page_of_large_group_stays_short_on_mobile(open_page_as_user, group):
    for _ in range(25):
        factories.create_group_role(group)
    move_to_past(create_planned_meeting(group))
    page = open_page_as_user(get_user(group, "lead"), NARROW)
    for tab, max_height in (("prochaine", 2000), ("membre", 5000), ("derniere", 6000)):
        page.goto(f"/espace/groupes/sein/animer/?onglet={tab}")
        assert page.locator("main").bounding_box()["height"] < max_height, tab
