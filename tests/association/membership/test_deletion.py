"""Tests that a membership can be deleted only if no signature, payment or vote depends on it."""

from contextlib import nullcontext
from datetime import date

import pytest
from django.urls import reverse

from association.governance.models import Participant
from association.membership.models import Membership
from association.membership.services.deletion import delete_unused_membership
from cms.backoffice.models import DeletedRecord
from cms.backoffice.trash.services import restore
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.governance.factories import create_assembly
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


def test_mistake_is_deleted_after_a_confirmation_and_can_be_restored(backoffice_client):
    mistake = factories.create_candidate()
    url = reverse("membership:supprimer", args=[mistake.pk])
    assert "Candidature le 10/01/2024" in get_html(backoffice_client.get(url))
    assert backoffice_client.post(url).url == mistake.organisation.get_backoffice_url()
    assert AuditEntry.objects.get(action="wagtail.delete").label == str(mistake.organisation)
    restore(record=DeletedRecord.objects.get(), user=None)
    assert Membership.objects.get(pk=mistake.pk).events.exists()


def test_membership_that_was_convened_to_an_assembly_stays():
    convened = factories.create_candidate()
    meeting = create_assembly(colleges=["Hôpitaux"], per_college=1, convened=False)
    Participant.objects.create(meeting=meeting, organisation=convened.organisation)
    with pytest.raises(BusinessRuleError, match="convocation"):
        delete_unused_membership(membership=convened, user=None)


@pytest.mark.parametrize(("ended_on", "comes_back"), [(date(2024, 1, 10), True), (date(2024, 1, 11), False)])
def test_restoring_from_trash_cannot_overlap_memberships(ended_on, comes_back):
    mistake = factories.create_candidate()  # The application is dated 10 January 2024.
    delete_unused_membership(membership=mistake, user=None)
    former = Membership.objects.create(organisation=mistake.organisation, ended_on=ended_on)
    former.events.create(kind="application", on=date(2020, 1, 1))
    with nullcontext() if comes_back else pytest.raises(BusinessRuleError, match="les mêmes jours"):
        restore(record=DeletedRecord.objects.get(), user=None)
    assert DeletedRecord.objects.exists() is not comes_back
