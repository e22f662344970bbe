"""The membership certificate: what it says, and who gets it."""

from datetime import date

import pytest
from django.urls import reverse

from association.governance.bodies.signatories import Signatory
from association.governance.models import Seat
from association.membership.dues.services.dues import call_due
from association.membership.models import Due
from association.membership.services.certificates import issue_certificate
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.factories import pay
from tests.association.membership import dues_factories
from tests.cms.documents.pdf_parser import parse_pdf
from tests.factories import today

pytestmark = pytest.mark.django_db


def read_certificate(organisation):
    return " ".join(parse_pdf(issue_certificate(organisation=organisation)).words.split())


def test_certificate_mentions_the_dues_only_once_they_are_paid_in_full():
    college = factories.CollegeFactory(name="Usagers")
    due = dues_factories.create_called_due(amount="120", college=college, year=today().year, on=today())
    organisation = due.membership.organisation
    pay(due.invoice, amount="100")
    text = read_certificate(organisation)
    assert "depuis le 15 mars 2024" in text
    assert "Usagers" in text
    assert "cotisation" not in text
    pay(due.invoice, amount="20")
    assert f"cotisation de l’année {today().year} est réglée" in read_certificate(organisation)


def test_certificate_states_the_latest_year_paid_in_full():
    due = dues_factories.create_called_due(amount="120", year=2025, on=date(2025, 1, 6))
    pay(due.invoice, amount="120")
    for year, amount in ((2024, 120), (2026, 100)):
        other = Due.objects.create(membership=due.membership, college=due.college, year=year, amount=120)
        pay(call_due(due=other, send=False).invoice, amount=amount)
    assert "cotisation de l’année 2025 est réglée" in read_certificate(due.membership.organisation)


def test_certificate_has_a_space_for_the_signature_of_the_president(monkeypatch):
    member = factories.create_member().organisation
    president = factories.create_person(last_name="Kermarec")
    assert "cachet et signature" in read_certificate(member)
    signatories = {president.pk: Signatory(president, next(iter(Seat.Office)))}
    monkeypatch.setattr("association.governance.wagtail_hooks.get_signatories", lambda: signatories)
    assert "Kermarec, présidence du réseau" in read_certificate(member)


def test_candidate_has_no_certificate():
    with pytest.raises(BusinessRuleError, match="pas d’adhésion active"):
        issue_certificate(organisation=factories.create_candidate().organisation)


def test_representative_downloads_only_that_of_their_member(client):
    mine = factories.create_member().organisation
    other = factories.create_member().organisation
    candidate = factories.create_candidate().organisation
    user = factories.UserFactory()
    person = factories.create_person(user=user)
    factories.create_representative(person, mine)
    factories.create_representative(person, candidate)
    client.force_login(user)
    urls = [reverse("espace_membership_certificate", args=[row.pk]) for row in (mine, other, candidate)]
    assert urls[0] in client.get(reverse("espace_organisation_detail", args=[mine.pk])).text
    assert [client.post(url).status_code for url in urls] == [200, 404, 404]
    assert "Votre rôle a peut-être pris fin" in client.post(urls[1]).text
