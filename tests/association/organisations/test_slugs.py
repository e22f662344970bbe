"""The web address of an organisation."""

from tests.factories import OrganisationFactory


def test_namesake_is_added_after_an_earlier_one_was_deleted_or_merged(db):
    _, second, _ = OrganisationFactory.create_batch(3, display_name="Clinique Pasteur")
    second.delete()

    assert OrganisationFactory(display_name="Clinique Pasteur").slug == "clinique-pasteur-2"
