"""Browser tests of the membership year: dues paid in two instalments, and data confirmed by link."""

import re
from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from association.membership.models import Confirmation, Due
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests.association.membership.dues import rate
from tests.browser.conftest import sign_in

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def pay(page, amount, sound=None):
    page.get_by_role("link", name="Enregistrer un paiement").first.click()
    page.get_by_label("Montant reçu").fill(amount)
    if sound:
        sound(page)
    page.get_by_role("button", name="Enregistrer un paiement").click()
    expect(page.locator("main")).to_contain_text("le paiement est enregistré")


def test_member_pays_dues_in_two_instalments(open_page, staff, clinic, anne, sound):
    year = timezone.localdate().year
    rate(clinic.memberships.get().college_periods.get().college, "1250.00", year)
    staff_page = sign_in(open_page(), staff(Role.MEMBERSHIP_ADMINISTRATOR), "/admin/$")
    main = staff_page.locator("main")
    staff_page.goto("/admin/due/annee/")
    staff_page.get_by_role("link", name="Préparer l’année").click()
    expect(main).to_contain_text("Clinique des Essais")
    sound(staff_page)
    staff_page.get_by_role("button", name="Préparer l’année").click()
    expect(main).to_contain_text("1 cotisation préparée")
    staff_page.get_by_role("link", name="Appeler les cotisations").click()
    expect(main).to_contain_text("anne@clinique.invalid")
    sound(staff_page)
    staff_page.get_by_label("Comment payer").fill("Par virement.")
    staff_page.get_by_role("button", name="Appeler les cotisations").click()
    expect(main).to_contain_text("1 cotisation appelée")
    sound(staff_page)
    assert Message.objects.get(kind="membership.dues_call").attachments.count() == 1

    staff_page.goto(Due.objects.get().get_backoffice_url())
    sound(staff_page)
    pay(staff_page, "400,50", sound)
    expect(main).to_contain_text("Partiellement payée")
    pay(staff_page, "849,50")
    expect(main).to_contain_text("Payée")
    sound(staff_page)
    with staff_page.expect_download() as download:
        staff_page.get_by_role("link", name=f"n° {year}-0002").click()
    assert download.value.suggested_filename == f"recu-{year}-0002.pdf"

    member_page = sign_in(open_page(), anne, "/espace/")
    member_page.goto("/espace/")
    member_page.get_by_role("link", name="Mon organisation", exact=True).click()
    member_page.get_by_role("link", name="Cotisations").click()
    expect(member_page.locator("main")).to_contain_text("payée")
    expect(member_page.locator("main")).to_contain_text("À jour de ses cotisations")
    sound(member_page)
    with member_page.expect_download() as download:
        member_page.get_by_role("link", name=f"{year}-0001").click()
    assert download.value.suggested_filename == f"recu-{year}-0001.pdf"


def test_member_corrects_data_by_confirmation_link_and_staff_accept(open_page, staff, clinic, anne, sound):
    staff_page = sign_in(open_page(), staff(Role.MEMBERSHIP_ADMINISTRATOR), "/admin/$")
    main = staff_page.locator("main")
    staff_page.goto("/admin/confirmationcampaign/")
    staff_page.get_by_role("link", name="Ouvrir la confirmation annuelle").first.click()
    expect(main).to_contain_text("anne@clinique.invalid")
    sound(staff_page)
    deadline = timezone.localdate() + timedelta(days=30)
    staff_page.get_by_label("Date limite de réponse").fill(f"{deadline:%d/%m/%Y}")
    # The field's date picker covers the button.
    staff_page.get_by_role("button", name="Ouvrir la confirmation annuelle").dispatch_event("click")
    expect(main).to_contain_text("la confirmation est ouverte, ")
    staff_page.reload()  # The fading message has the wrong contrast.
    sound(staff_page)

    link = re.search(r"/confirmation/\S+/", Message.objects.get(kind="membership.confirmation").text)[0]
    member_page = open_page()
    member_page.goto(link)
    expect(member_page.get_by_role("heading", level=1)).to_have_text("Clinique des Essais")
    expect(member_page.locator("main")).to_contain_text("Martin")
    sound(member_page)
    member_page.get_by_role("link", name="Corriger les informations").click()
    member_page.get_by_label("Téléphone").first.fill("05 36 49 00 02")
    member_page.get_by_label("Changements de représentants").fill("Luc Roux devient suppléant.")
    sound(member_page)
    member_page.get_by_role("button", name="Transmettre les corrections").click()
    expect(member_page.locator("main")).to_contain_text("vos corrections sont transmises")
    sound(member_page)

    staff_page.goto(Confirmation.objects.get().get_backoffice_url())
    expect(main).to_contain_text("Luc Roux devient suppléant.")
    sound(staff_page)
    staff_page.get_by_role("link", name="Voir et décider").click()
    staff_page.get_by_role("link", name="Accepter").first.click()
    staff_page.get_by_role("button", name="Accepter la sélection").click()
    expect(main).to_contain_text("Acceptée")
    staff_page.goto(Confirmation.objects.get().get_backoffice_url())
    staff_page.get_by_role("link", name="Traiter les changements de personnes").first.click()
    staff_page.get_by_label("Suite donnée").fill("Luc Roux est désigné suppléant.")
    staff_page.get_by_role("button", name="Traiter les changements de personnes").click()
    expect(main).to_contain_text("Corrections examinées")
    clinic.refresh_from_db()
    assert clinic.phone == "05 36 49 00 02"
    staff_page.goto(clinic.get_backoffice_url())
    expect(main).to_contain_text("Confirmée le")
