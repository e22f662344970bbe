"""Browser tests of the yearly 3C submission and of the annual report."""

import re

import pytest
from playwright.sync_api import expect

from association.membership.representatives.services import representatives
from care.models import TumorBoard
from cms.backoffice.roles import Role
from cms.mail.models import Message
from observatory.indicators.services import install_default_indicators, store_yearly_values
from observatory.models import Edition, Submission
from observatory.reports.services.deliveries import queue_pending_edition_emails
from tests import factories
from tests.care import factories as care_factories
from tests.observatory import factories as observatory_factories
from tests.public_site import make_territory

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def year(site):
    make_territory()
    observatory_factories.create_page(site.home)
    install_default_indicators()
    return factories.today().year - 1


def test_3c_year_with_ten_boards_takes_two_clicks_and_can_be_sent_back(
    year, open_page_as_user, open_page_as_role, assert_accessible
):
    centre = care_factories.create_centre(display_name="3C Sud")
    hospital = care_factories.create_facility("Hôpital des Essais")
    for number in range(10):
        observatory_factories.create_board(f"RCP {number}", centre, hospital)
    TumorBoard.objects.update(
        opened_on=care_factories.LONG_AGO, schedule="tous les jeudis, 17 h 30", phone="05 36 49 00 01"
    )
    observatory_factories.create_indicator_value("pps.remis", year - 1, 200, organisation=centre)
    page = open_page_as_user(care_factories.create_secretary(centre))
    observatory_factories.create_collection("pps.remis", "annonce.acces", "support.acces", year=year)
    page.goto("/espace/")
    expect(page.get_by_role("link", name="Voir et confirmer")).to_have_count(0)
    expect(page.get_by_role("link", name="Mon organisation")).to_have_count(0)
    page.evaluate("sessionStorage.clicks = 0")
    count_clicks = "addEventListener('click', () => sessionStorage.clicks++, true)"
    page.evaluate(count_clicks)
    page.add_init_script(count_clicks)

    page.get_by_role("link", name="Ouvrir le formulaire").click()
    review = page.get_by_role("group", name=f"Bilan de {year}")
    review.get_by_label("Le quorum a été atteint").select_option("Toujours")
    review.get_by_label("Les séances prévues ont eu lieu").select_option("Le plus souvent")
    review.get_by_label("Référentiels suivis").fill("Référentiels régionaux")
    page.get_by_label("Nouveaux patients").fill("800")
    for indicator, number in (("Programmes personnalisés", "210"), ("annonce", "500"), ("support", "400")):
        page.get_by_role("group", name=indicator).get_by_role("textbox").first.fill(number)
    page.get_by_role("button", name="Envoyer au réseau").click()
    expect(page.get_by_text("vos données sont envoyées")).to_be_visible()
    assert page.evaluate("sessionStorage.clicks") == "2"
    assert TumorBoard.objects.filter(confirmations__isnull=False, reviews__quorum_met="always").count() == 10

    staff = open_page_as_role(Role.OBSERVATORY_MANAGER)
    staff.goto(Submission.objects.get().get_backoffice_url())
    staff.get_by_label("Corrections demandées").fill(
        "Les programmes sont comptés par la direction des soins."
    )
    assert_accessible(staff, fits=True)
    staff.get_by_role("button", name="Renvoyer pour correction").click()
    expect(staff.get_by_role("heading", name="Renvoyé pour correction (1)")).to_be_visible()
    page.reload()
    expect(page.get_by_text("direction des soins")).to_be_visible()
    programmes = page.get_by_role("group", name="Programmes personnalisés")
    programmes.get_by_role("textbox").first.fill("410")
    page.get_by_role("button", name="Envoyer au réseau").click()
    expect(programmes).to_contain_text("De 200 à 410")
    page.get_by_text("Corriger la fiche ou le bilan").first.click()
    assert_accessible(page, fits=True)


def test_report_is_written_frozen_sent_requested_and_read(
    year, open_page_as_role, open_page_as_user, page, assert_accessible
):
    clinic = factories.create_member().organisation
    account = factories.UserFactory()
    anne = factories.create_person(email="anne@clinique.invalid", user=account)
    representatives.designate(organisation=clinic, person=anne, kind="holder", start_on=factories.today())
    observatory_factories.create_indicator_value("rcp.dossiers", year - 1, 50_000)
    observatory_factories.create_indicator_value("rcp.dossiers", year, 48_000)
    report = observatory_factories.create_report(year)
    report.chapters.filter(topic="mot").update(text="")

    staff = open_page_as_role(Role.NETWORK_ADMINISTRATOR)
    staff.goto(report.get_backoffice_url())
    staff.get_by_role("link", name="Mot de la présidence").click()
    editor = staff.locator("[contenteditable=true]")
    editor.press_sequentially("Merci à tous.")
    expect(staff.locator("#id_text")).to_have_value(re.compile("tous"))
    staff.get_by_role("button", name="Enregistrer et vérifier").click()
    staff.get_by_role("link", name="Revenir au rapport").click()
    staff.get_by_role("link", name="organisation des soins").click()
    editor.press_sequentially("Les dossiers sont en hausse de ")
    staff.get_by_role("button", name="−4,0 %").click()
    expect(staff.locator("#id_text")).to_have_value(re.compile("rcp.dossiers.evolution"))
    staff.get_by_role("button", name="Enregistrer et vérifier").click()
    expect(staff.get_by_text("« hausse » est écrit à côté de −4,0 %.")).to_be_visible()
    assert_accessible(staff, fits=True)
    expect(editor.locator(".quoted-figure")).to_have_text("−4,0 %")
    editor.get_by_text("Les dossiers").click()
    staff.keyboard.press("Home")
    for _ in "Les dossiers sont en hausse":
        staff.keyboard.press("Delete")
    staff.keyboard.type("Une baisse")
    expect(staff.locator("#id_text")).to_have_value(re.compile("baisse"))
    staff.get_by_role("button", name="Enregistrer et vérifier").click()
    staff.get_by_role("link", name="Revenir au rapport").click()
    assert_accessible(staff, fits=True)
    store_yearly_values()  # As the hourly job does. Curves that change at validation must be read again.
    staff.get_by_role("link", name="Valider la version définitive", exact=True).first.click()
    expect(staff.get_by_text("Chapitres sans texte, qui ne seront pas imprimés")).to_be_visible()
    staff.get_by_label("J’ai lu ces remarques").check()
    staff.get_by_role("button", name="Valider la version définitive", exact=True).click()
    for action in ("Publier", "Envoyer"):
        staff.get_by_role("link", name=action, exact=True).first.click()
        staff.get_by_role("button", name=action, exact=True).click()
    expect(staff.get_by_text("les e-mails sont en cours d’envoi")).to_be_visible()
    queue_pending_edition_emails(Edition.objects.get().pk)

    page.goto("/observatoire/")
    page.get_by_role("link", name=f"Rapport d’activité {year}").click()
    expect(page.get_by_text("Une baisse de 4,0 % (48 000 contre 50 000")).to_be_visible()
    page.get_by_role("link", name="Le recevoir par e-mail").click()
    page.get_by_label("Votre adresse e-mail").fill("presse@exemple.invalid")
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Recevoir ce document").click()
    expect(page.get_by_role("heading", name="Votre demande est enregistrée")).to_be_visible()
    recipients = Message.objects.filter(kind__startswith="observatory.").values_list("address", flat=True)
    assert sorted(recipients) == ["anne@clinique.invalid", "presse@exemple.invalid"]

    member = open_page_as_user(account)
    member.goto("/espace/")
    member.get_by_role("link", name="Mon organisation", exact=True).click()
    member.get_by_role("link", name="Données et rapports").click()
    member.get_by_role("link", name="Tous les rapports").click()
    expect(member.get_by_role("link", name=f"Rapport d’activité {year}")).to_be_visible()
    assert_accessible(member, fits=True)
