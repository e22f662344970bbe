"""Tests of deleting an organisation that was recorded by mistake."""

import pytest

from association.organisations.models import Organisation
from cms.backoffice.models import DeletedRecord
from cms.backoffice.roles import Role
from cms.backoffice.trash.services import restore
from cms.core.models import AuditEntry
from tests.cms.backoffice.helpers import get_html
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


def test_only_unreferenced_organisation_can_be_deleted(staff_client):
    backoffice_client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    mistake = OrganisationFactory(display_name="Total")
    hospital = OrganisationFactory()
    site = OrganisationFactory(parent=hospital, kind=Organisation.Kind.SITE)

    def button(organisation):
        return f"/admin/organisation/supprimer/{organisation.pk}/"

    assert button(mistake) in get_html(backoffice_client.get(f"/admin/organisation/inspect/{mistake.pk}/"))
    assert button(hospital) not in get_html(
        backoffice_client.get(f"/admin/organisation/inspect/{hospital.pk}/")
    )
    assert "« Total » : la fiche est supprimée." in get_html(
        backoffice_client.post(button(mistake), follow=True)
    )
    assert "indiquez plutôt sa date de fermeture" in get_html(
        backoffice_client.post(button(hospital), follow=True)
    )
    assert set(Organisation.objects.all()) == {hospital, site}
    assert AuditEntry.objects.get(action="wagtail.delete").label == "Total"
    restore(record=DeletedRecord.objects.get(), user=None)
    assert mistake in Organisation.objects.all()
