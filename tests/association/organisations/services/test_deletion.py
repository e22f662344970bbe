"""The deletion of an organisation that was recorded by mistake."""

import pytest

from association.membership.document_kinds import CERTIFICATE
from association.organisations.models import Organisation
from association.organisations.services.deletion import delete_unused_organisation
from cms.backoffice.models import DeletedRecord
from cms.backoffice.trash.services import restore
from cms.core.errors import BusinessRuleError
from cms.documents.services import add_version
from tests.association.row_factories import create_site
from tests.effects import record_effects
from tests.factories import OrganisationFactory


def test_only_an_unused_organisation_goes_to_the_trash():
    mistake = OrganisationFactory(display_name="Total")
    site = create_site(OrganisationFactory())
    with pytest.raises(BusinessRuleError, match="date de fermeture"):
        delete_unused_organisation(organisation=site.parent, user=None)

    with record_effects() as effects:
        delete_unused_organisation(organisation=mistake, user=None)

    assert set(Organisation.objects.all()) == {site, site.parent}
    assert (effects.actions, effects.emails) == (["wagtail.delete"], [])
    restore(record=DeletedRecord.objects.get(), user=None)
    assert Organisation.objects.filter(display_name="Total").exists()


def test_organisation_that_was_given_a_document_is_in_use():
    clinic = OrganisationFactory()
    add_version(kind=CERTIFICATE, record=clinic, content=b"%PDF")
    with pytest.raises(BusinessRuleError, match="date de fermeture"):
        delete_unused_organisation(organisation=clinic, user=None)
