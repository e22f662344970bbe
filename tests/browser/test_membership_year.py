"""Browser tests of the membership year: dues from the call to the write-off, and data confirmed by link."""

import re
from datetime import timedelta
from decimal import Decimal

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from association.finance.models import Invoice
from association.membership.models import Confirmation, Due
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.finance.factories import IBAN, pay, set_network_identity
from tests.association.membership.dues_factories import create_rate

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def act(page, label, fields=None):
    """Open an action of the page, wherever its link is, fill in its form and confirm."""
    page.goto(page.locator("main a", has_text=label).first.get_attribute("href"))
    for name, value in (fields or {}).items():
        page.get_by_label(name).fill(value)
    page.locator("main form").get_by_role("button", name=label).click()


def test_year_of_dues_from_the_call_to_the_write_off(open_page_as_role, clinic, anne, assert_accessible):
    set_network_identity()
    today = timezone.localdate()
    college = clinic.memberships.get().college_periods.get().college
    create_rate(college, "1250.00", today.year)
    organisation = factories.OrganisationFactory(display_name="Hôpital des Prés", email="h@pres.invalid")
    hospital = factories.create_member(organisation, college=college)
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    main = page.locator("main")
    page.goto("/admin/due/annee/")
    assert_accessible(page)
    page.get_by_label("IBAN du réseau").fill(IBAN)
    page.get_by_role("button", name="Continuer vers l’aperçu").click()
    expect(main).to_contain_text("anne@clinique.invalid")
    assert_accessible(page)
    page.get_by_role("button", name="Envoyer les appels").click()
    expect(main).to_contain_text("2 cotisations appelées. 2 e-mails non envoyés")

    # The clinic has paid a part, and the board waives 250 euros.
    due = Due.objects.get(membership__organisation=clinic)
    pay(due.invoice, amount=Decimal("400.50"))
    page.goto(due.get_backoffice_url())
    act(page, "Réduire le montant", {"Nouveau montant": "1000", "Motif": "Décision du bureau"})
    expect(main).to_contain_text("reste 599,50")
    assert_accessible(page)

    # The hospital is reminded, and in the end its dues are written off.
    late = hospital.dues.get().invoice
    Invoice.objects.filter(pk=late.pk).update(issued_on=today - timedelta(2), due_on=today - timedelta(1))
    page.goto("/admin/due/")
    assert_accessible(page)
    act(page, "Relancer")
    expect(page.locator("main form").get_by_role("button", name="Relancer")).to_have_count(0)
    assert Message.objects.get(kind="finance.reminder").address == "h@pres.invalid"
    page.goto(late.get_backoffice_url())
    act(page, "Passer en perte", {"Motif": "Liquidation"})
    expect(main).to_contain_text("Passée en perte")


def test_member_corrects_data_by_confirmation_link_and_staff_read_it(
    open_page, open_page_as_role, clinic, anne, assert_accessible
):
    staff_page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    main = staff_page.locator("main")
    staff_page.goto("/admin/confirmationcampaign/")
    staff_page.get_by_role("link", name="Ouvrir la confirmation annuelle").first.click()
    expect(main).to_contain_text("anne@clinique.invalid")
    assert_accessible(staff_page)
    deadline = timezone.localdate() + timedelta(days=30)
    staff_page.get_by_label("Date limite de réponse").fill(f"{deadline:%d/%m/%Y}")
    # The field's date picker covers the button.
    staff_page.get_by_role("button", name="Ouvrir la confirmation annuelle").dispatch_event("click")
    expect(main).to_contain_text("la confirmation est ouverte, ")
    assert_accessible(staff_page)

    link = re.search(r"/mon-organisation/\S+/", Message.objects.get(kind="membership.confirmation").text)[0]
    member_page = open_page()
    member_page.goto(link)
    expect(member_page.get_by_role("heading", level=1)).to_have_text("Clinique des Essais")
    expect(member_page.locator("main")).to_contain_text("Martin")
    assert_accessible(member_page)
    member_page.get_by_role("link", name="Corriger les informations").click()
    member_page.get_by_label("Téléphone").first.fill("05 36 49 00 02")
    member_page.get_by_label("Changements de représentants").fill("Luc Roux devient suppléant.")
    assert_accessible(member_page)
    member_page.get_by_role("button", name="Transmettre les corrections").click()
    expect(member_page.locator("main")).to_contain_text("vos corrections sont transmises")
    assert_accessible(member_page)

    staff_page.goto(Confirmation.objects.get().get_backoffice_url())
    expect(main).to_contain_text("Luc Roux devient suppléant.")
    assert_accessible(staff_page)
    staff_page.get_by_role("link", name="Voir et décider").click()
    expect(main).to_contain_text("05 36 49 00 02")
