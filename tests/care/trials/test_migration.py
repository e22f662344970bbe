"""The trials that version 1.1 kept as care services."""

from importlib import import_module

import pytest
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from care.models import CareService, Trial
from tests.care.factories import MENDE, create_entry, create_facility

pytestmark = [pytest.mark.postgresql, pytest.mark.django_db]


def test_services_that_share_a_number_become_one_trial_and_their_links_still_work(client, site):
    draft = create_entry(CareService, title="Brouillon", validated_on=None)
    first = create_entry(
        CareService, title="Exemple", sites=["thorax"], criteria="EGFR", phone="05 36 49 00 01"
    )
    second = create_entry(CareService, create_facility(**MENDE))
    unvalidated = create_entry(CareService, validated_on=None)
    connection.check_constraints()
    loader = MigrationLoader(connection, replace_migrations=False)
    state = loader.project_state(
        [("care", "0011_carry_trials_over"), ("wagtailredirects", "0008_add_verbose_name_plural")]
    )
    with connection.schema_editor() as editor:
        loader.get_migration("care", "0018_remove_former_centre").unapply(state, editor)
        loader.get_migration("care", "0012_remove_trial_fields_of_services").unapply(state, editor)
    services = state.apps.get_model("care", "CareService").objects
    services.filter(pk=first.pk).update(kind="essais", trial_number="NCT 90000001")
    services.filter(pk=draft.pk).update(kind="essais", trial_number="NCT90000001")
    services.filter(pk=second.pk).update(kind="essais", trial_number="nct90000001", is_recruiting=False)
    services.filter(pk=unvalidated.pk).update(kind="essais", trial_number="en cours")

    import_module("care.migrations.0011_carry_trials_over").carry_trials_over(state.apps, None)

    trial = Trial.objects.public().matching("egfr").get(nct_number="NCT90000001", tumour_sites__code="thorax")
    assert list(trial.sites.values_list("town", "status", "phone")) == [
        ("Mende", "closed", ""),
        ("Toulouse", "open", "05 36 49 00 01"),
    ]
    assert Trial.objects.to_confirm().get().other_number == unvalidated.reference
    assert trial.title == "Exemple"
    assert not CareService.objects.public().exists()
    assert client.get(f"/aide/{first.slug}/").url == f"/aide/essais/{trial.pk}/"
