"""Tests that a membership can be deleted only if no signature, payment or vote depends on it."""

from contextlib import nullcontext
from datetime import date

import pytest
from django.urls import reverse

from association.governance.models import Participant
from association.membership.models import Membership
from association.membership.services.deletion import delete_unused_membership
from cms.backoffice.models import DeletedRecord
from cms.backoffice.roles import Role
from cms.backoffice.trash.services import restore
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.governance.factories import create_assembly
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


def test_only_unused_membership_can_be_deleted(staff_client):
    backoffice_client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    mistake = factories.create_candidate()
    signed = factories.create_member()
    convened = factories.create_candidate()
    Participant.objects.create(meeting=create_assembly(convened=False), organisation=convened.organisation)

    def button(membership):
        return reverse("membership:supprimer", args=[membership.pk])

    def detail_page(membership):
        return get_html(backoffice_client.get(membership.get_backoffice_url()))

    assert button(mistake) in detail_page(mistake)
    assert "Candidature le 10/01/2024" in get_html(backoffice_client.get(button(mistake)))
    for used, reason in ((signed, "signature"), (convened, "convocation à une assemblée")):
        assert button(used) not in detail_page(used)
        text = get_html(backoffice_client.post(button(used), follow=True))
        assert f"Cette adhésion est utilisée ({reason})" in text and "Mettez-y plutôt fin" in text
    response = backoffice_client.post(button(mistake), follow=True)
    assert "l’adhésion saisie par erreur est supprimée" in get_html(response)
    assert response.redirect_chain[-1][0] == mistake.organisation.get_backoffice_url()
    assert {signed, convened} <= set(Membership.objects.all()) and mistake not in Membership.objects.all()
    assert AuditEntry.objects.get(action="wagtail.delete").label == str(mistake.organisation)
    restore(record=DeletedRecord.objects.get(), user=None)
    assert Membership.objects.get(pk=mistake.pk).events.exists()


@pytest.mark.parametrize(("ended_on", "comes_back"), [(date(2024, 1, 10), True), (date(2024, 1, 11), False)])
def test_restoring_from_trash_cannot_overlap_memberships(ended_on, comes_back):
    mistake = factories.create_candidate()  # The application is dated 10 January 2024.
    delete_unused_membership(membership=mistake, user=None)
    former = Membership.objects.create(organisation=mistake.organisation, ended_on=ended_on)
    former.events.create(kind="application", on=date(2020, 1, 1))
    with nullcontext() if comes_back else pytest.raises(BusinessRuleError, match="les mêmes jours"):
        restore(record=DeletedRecord.objects.get(), user=None)
    assert DeletedRecord.objects.exists() is not comes_back
