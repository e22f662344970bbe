"""Browser tests of the yearly 3C submission and of the annual report."""

import re

import pytest
from playwright.sync_api import expect

from association.membership.representatives.services import representatives
from cms.backoffice.roles import Role
from cms.mail.models import Message
from observatory.indicators.services import install_default_indicators
from observatory.models import Edition, Submission
from observatory.reports.services import queue_pending_edition_emails
from tests import factories
from tests.care import making as care
from tests.observatory import making
from tests.public_site import make_territory

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def year(site):
    make_territory()
    making.page(site.home)
    install_default_indicators()
    return factories.today().year - 1


def test_submission_is_prefilled_from_last_year_and_sent_back(year, signed_in, enter, sound):
    centre = care.centre(display_name="3C Sud")
    making.value("pps.remis", year - 1, 200, organisation=centre)
    making.value("annonce.acces", year - 1, 300, 500, organisation=centre)
    page = signed_in(care.secretary(centre))
    making.collection("pps.remis", "annonce.acces", "essais.inclusions", year=year)
    page.goto("/espace/")
    page.get_by_role("link", name="Ouvrir le formulaire").click()
    page.get_by_role("button", name="Reprendre les chiffres de l’année précédente").click()
    expect(page.get_by_label("Nouveaux patients")).to_have_value("500")
    programmes = page.get_by_role("group", name="Programmes personnalisés")
    programmes.get_by_role("textbox").first.fill("410")
    page.get_by_role("group", name="essai clinique").get_by_role("combobox").select_option("Non disponible")
    page.get_by_role("button", name="Envoyer au réseau").click()
    expect(programmes).to_contain_text("De 200 à 410")
    sound(page, fits=True)
    programmes.get_by_label("Explication").fill("Deux infirmières de plus.")
    page.get_by_role("button", name="Envoyer au réseau").click()
    expect(page.get_by_text("vos données sont envoyées")).to_be_visible()

    staff = enter(Role.OBSERVATORY_MANAGER)
    staff.goto(Submission.objects.get().get_backoffice_url())
    staff.get_by_label("Corrections demandées").fill("Les inclusions sont à la direction de la recherche.")
    sound(staff, fits=True)
    staff.get_by_role("button", name="Renvoyer pour correction").click()
    expect(staff.get_by_role("heading", name="Renvoyé pour correction (1)")).to_be_visible()
    page.reload()
    expect(page.get_by_text("direction de la recherche")).to_be_visible()


def test_report_is_written_frozen_sent_requested_and_read(year, enter, signed_in, page, sound):
    clinic, account = factories.member().organisation, factories.UserFactory()
    anne = factories.person(email="anne@clinique.invalid", user=account)
    representatives.designate(organisation=clinic, person=anne, kind="holder", start_on=factories.today())
    factories.group_role(factories.working_group(name="Thorax"), anne, organisation=clinic)
    making.value("rcp.dossiers", year - 1, 50_000)
    making.value("rcp.dossiers", year, 48_000)
    report = making.report(year)
    report.chapters.filter(topic="mot").update(text="")

    staff = enter(Role.NETWORK_ADMINISTRATOR)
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
    sound(staff, fits=True)
    expect(editor.locator(".quoted-figure")).to_have_text("−4,0 %")
    editor.get_by_text("Les dossiers").click()
    staff.keyboard.press("Home")
    for _ in "Les dossiers sont en hausse":
        staff.keyboard.press("Delete")
    staff.keyboard.type("Une baisse")
    expect(staff.locator("#id_text")).to_have_value(re.compile("baisse"))
    staff.get_by_role("button", name="Enregistrer et vérifier").click()
    staff.get_by_role("link", name="Revenir au rapport").click()
    sound(staff, fits=True)
    for action in ("Valider la version définitive", "Publier", "Envoyer"):
        staff.get_by_role("link", name=action, exact=True).click()
        staff.get_by_role("button", name=action, exact=True).click()
    expect(staff.get_by_text("les e-mails sont en cours d’envoi")).to_be_visible()
    queue_pending_edition_emails(Edition.objects.get().pk)

    page.goto("/observatoire/")
    page.get_by_role("link", name=f"Rapport d’activité {year}").click()
    expect(page.get_by_text("Une baisse de 4,0 % (48 000 contre 50 000")).to_be_visible()
    page.get_by_role("link", name="Le recevoir par e-mail").click()
    page.get_by_label("Votre adresse e-mail").fill("presse@exemple.invalid")
    sound(page, fits=True)
    page.get_by_role("button", name="Recevoir ce document").click()
    expect(page.get_by_role("heading", name="Le document vous a été envoyé")).to_be_visible()
    recipients = Message.objects.filter(kind__startswith="observatory.").values_list("address", flat=True)
    assert sorted(recipients) == ["anne@clinique.invalid", "presse@exemple.invalid"]

    member = signed_in(account)
    member.goto("/espace/")
    member.get_by_role("link", name="Mon organisation", exact=True).click()
    member.get_by_role("link", name="Données et rapports").click()
    member.get_by_role("link", name=str(clinic)).click()
    expect(member.get_by_role("row", name="Thorax 1 0")).to_be_visible()
    sound(member, fits=True)
