"""What the screens of dues say about the dues, members and settings that totals would hide."""

import re
from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.journal.closing import close_year
from association.finance.models import FinanceSettings
from association.membership.dues.backoffice.notices import describe_credit_use
from association.membership.dues.services import dues
from association.membership.models import Due
from cms.core.dated import today
from cms.site.pages.models import NetworkSettings
from tests import factories
from tests.association.finance.rows import create_payment
from tests.association.membership.dues_factories import create_called_due, create_prepared_due, create_rate
from tests.association.membership.rows import create_due, create_membership
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


def test_closing_names_the_dues_that_were_never_called(admin_client):
    year = today().year - 1
    due = create_prepared_due(year=year)
    for other in (year - 1, year + 1):
        Due.objects.create(membership=due.membership, college=due.college, year=other, amount=30)
    url = reverse("due:index", query={"state": "to_call", "year": [year - 1, year]})
    for name in ("finance_closing", "finance_close_year"):
        page = get_html(admin_client.get(reverse(name))).replace("&amp;", "&")
        assert f'<a href="{url}">2 cotisations à appeler pour {year - 1}, {year} : 150,00 €' in page
    assert len(admin_client.get(url).context_data["object_list"]) == 2
    close_year(year=year)
    page = get_html(admin_client.get(reverse("finance_closing")))
    assert "Reste à faire" not in page and "compte dans l’exercice ouvert" in page


def test_preview_names_the_members_that_paid_less_last_year(admin_client):
    college = factories.CollegeFactory()
    exempt = create_prepared_due(
        college=college, organisation=factories.OrganisationFactory(display_name="A & <b>")
    )
    reduced = create_called_due(college=college)
    _ = create_called_due(college=college)
    dues.exempt_due(due=exempt, reason="Usagers")
    dues.reduce_due(due=reduced, amount=Decimal(50), reason="Travaux")
    create_rate(college, year=2027)
    dues.prepare_dues(year=2027)
    page = get_html(admin_client.get(reverse("due:call_all", args=[2027])))
    assert "« A &amp; &lt;b&gt; » (0,00 €)</a>" in page and "(50,00 €)</a>" in page
    assert "(120,00 €)</a>" not in page
    dues.exempt_due(due=exempt.membership.dues.get(year=2027), reason="Usagers")
    page = get_html(admin_client.get(reverse("due:call_all", args=[2027])))
    assert reduced.membership.dues.get(year=2027).get_backoffice_url() in page
    assert "(0,00 €)</a>" not in page


def test_siret_gives_the_siren_and_a_refusal_links_to_what_is_missing(admin_client):
    due = create_prepared_due()
    address = NetworkSettings.current().address
    NetworkSettings.objects.update(siren="", address="")
    FinanceSettings.objects.update(siret="73282932000074")
    page = get_html(admin_client.get(reverse("due:call_all", args=[due.year])))
    url = reverse("wagtailsettings:edit", args=["pages", "networksettings"])
    assert f'<a href="{url}">Pour établir un devis ou une facture, il manque l’adresse du réseau' in page
    NetworkSettings.objects.update(address=address)
    seller = dues.call_due(due=due, send=False).invoice.seller
    assert seller["siren"] == "732829320" and "SIREN 732829320" in seller["legal"]


def test_preview_says_which_credit_is_deducted_and_which_is_only_named(admin_user):
    waiting = [create_due(create_membership()) for _ in range(3)]
    for due, amount in zip(waiting, (30, 500), strict=False):
        create_payment(organisation=due.debtor, amount=amount, source="dues")
        create_payment(organisation=due.debtor, amount=7)
    deducted, named = describe_credit_use(waiting, admin_user)
    assert [re.findall(r"\((\d+),00", sentence) for sentence in (deducted, named)] == [["30", "100"], ["7"]]
