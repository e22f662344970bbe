"""Tests of resignation and exclusion."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from association.membership.leaving.models import Resignation
from association.membership.services import memberships
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.association.membership.test_resignature import make_represented_member
from tests.cms.backoffice.helpers import get_html
from tests.factories import today
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def member():
    return make_represented_member("Association Alpha", address="alpha@essais.invalid")


def test_exclusion_needs_a_decision_and_keeps_its_reason_from_readers(
    backoffice_client, staff_client, member
):
    url = reverse("membership:end", args=[member.pk])
    data = {
        "cause": "exclusion",
        "on": f"{today() - timedelta(days=1):%d/%m/%Y}",
        "reason": "Manquement répété",
    }
    assert list(backoffice_client.post(url, data).context["form"].errors) == ["decision"]
    page = get_html(backoffice_client.post(url, data | {"decision": "CA du 3 mai"}, follow=True))
    member.refresh_from_db()
    assert (member.status, member.ended_on) == ("excluded", today())
    assert "Manquement répété" in page
    reader = staff_client(Role.GOVERNANCE_SECRETARY)
    assert "Manquement répété" not in get_html(reader.get(member.get_backoffice_url()))
    assert not Message.objects.filter(text__contains="Manquement").exists()


def test_candidate_cannot_be_excluded():
    with pytest.raises(BusinessRuleError, match="Radiation impossible"):
        memberships.exclude(
            membership=factories.create_candidate(), on=today(), reason="Motif", decision="CA"
        )


def resignation_data(**changes):
    days = {
        "letter_date": today() - timedelta(days=4),
        "received_on": today(),
        "on": today() - timedelta(days=1),
    }
    days = {name: f"{day:%d/%m/%Y}" for name, day in (days | changes).items()}
    return days | {"cause": "resignation", "signatory": "Anne Petit", "capacity": "Directrice", "reason": ""}


def test_resignation_stores_uploaded_letter(backoffice_client, member):
    data = resignation_data() | {"letter": SimpleUploadedFile("lettre.pdf", b"%PDF-1.4 lettre")}
    response = backoffice_client.post(reverse("membership:end", args=[member.pk]), data)
    assert response.status_code == 302, response.context["form"].errors
    member.refresh_from_db()
    assert member.status == "resigned"
    detail = get_html(backoffice_client.get(member.get_backoffice_url()))
    assert "Anne Petit, Directrice" in detail
    scan = backoffice_client.get(
        reverse("membership:resignation_letter", args=[Resignation.objects.get().pk])
    )
    assert b"".join(scan.streaming_content).startswith(b"%PDF")
