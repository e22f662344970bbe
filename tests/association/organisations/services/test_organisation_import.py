"""Organisations created in bulk get addresses of their own."""

from association.organisations.models import Organisation
from association.organisations.services import organisation_import
from tests.factories import OrganisationFactory


def test_namesakes_take_the_first_free_numbers(monkeypatch):
    monkeypatch.setattr(organisation_import, "BATCH_SIZE", 2)
    for slug in ("ligue", "ligue-3", "clinique"):
        OrganisationFactory(slug=slug)
    names = ["Ligue", "Ligue", "Centre", "Centre", "Clinique"]
    organisations = [Organisation(name=name, source="Import") for name in names]
    for organisation in organisations:
        organisation.prepare_for_save()

    organisation_import.create_organisations(organisations)

    slugs = Organisation.objects.filter(source="Import").values_list("slug", flat=True)
    assert set(slugs) == {"ligue-2", "ligue-4", "centre", "centre-2", "clinique-2"}
