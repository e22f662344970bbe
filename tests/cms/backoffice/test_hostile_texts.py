"""Escaping of malicious names in the back office (XSS)."""

from datetime import date

import pytest
from django.urls import reverse

from association.membership.services import memberships
from cms.backoffice.roles import Role
from tests.cms.backoffice.helpers import get_edit_data
from tests.factories import (
    CollegeFactory,
    OrganisationFactory,
    create_candidate,
    create_founding_texts,
    create_member,
)

pytestmark = pytest.mark.django_db

HOSTILE = "<img src=x onerror=alert(1)>\"'</script><script>alert(2)</script>"


@pytest.fixture
def administrator(staff_client):
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)


def assert_harmless(response):
    page = response.text
    assert response.status_code == 200
    assert "<img src=x" not in page
    assert "<script>alert" not in page


@pytest.fixture
def membership():
    organisation = OrganisationFactory(
        kind="site",
        name=HOSTILE,
        display_name=HOSTILE,
        street=HOSTILE,
        city=HOSTILE,
        notes=HOSTILE + "\n" + HOSTILE,
    )
    membership = create_member(organisation, CollegeFactory(name=HOSTILE[:60]))
    memberships.suspend(membership=membership, on=date(2024, 5, 1), reason=HOSTILE, decision=HOSTILE)
    return membership


def test_lists_details_forms_and_histories_escape_names(administrator, membership):
    organisation = membership.organisation
    for view in ("index", "index_results"):
        assert_harmless(administrator.get(reverse(f"organisation:{view}")))
    for name, pk in (("organisation", organisation.pk), ("membership", membership.pk)):
        # The history of both is in the thread of the organisation.
        for query in ({}, {"sujet": "modifications"}):
            response = administrator.get(reverse(f"{name}:inspect", args=[pk]), query, follow=True)
            assert_harmless(response)
            assert "&lt;img src=x" in response.text
    assert_harmless(administrator.get(reverse("organisation:edit", args=[organisation.pk])))
    assert_harmless(administrator.get(reverse("membership:reinstate", args=[membership.pk])))
    assert_harmless(administrator.get(reverse("organisation_chooser:choose_results")))


def test_messages_and_dashboard_escape_names(administrator):
    organisation = OrganisationFactory(display_name=HOSTILE)
    url = reverse("organisation:edit", args=[organisation.pk])
    assert_harmless(administrator.post(url, get_edit_data(administrator, url, city="Blagnac"), follow=True))
    assert_harmless(administrator.get("/admin/"))
    membership = create_candidate(organisation)
    assert_harmless(administrator.get("/admin/"))
    signature = {
        "text": create_founding_texts()[0].pk,
        "signed_on": "01/02/2024",
        "signatory": HOSTILE,
        "capacity": HOSTILE,
    }
    response = administrator.post(reverse("membership:sign", args=[membership.pk]), signature, follow=True)
    assert_harmless(response)
