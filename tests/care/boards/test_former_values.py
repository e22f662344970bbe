"""What a board keeps of the values that a change replaces."""

from datetime import date
from importlib import import_module

import pytest
from django.contrib.contenttypes.models import ContentType
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from association.merging.models import Merge
from association.organisations.models import Organisation
from care.boards.services.former_values import forget_former_values, keep_former_values
from care.entries.services import batches
from care.entries.services.changes import propose
from care.models import FormerValue, TumorBoard, ValidationBatch
from cms.core.errors import BusinessRuleError
from tests.care.factories import (
    LONG_AGO,
    create_centre,
    create_entry,
    create_facility,
    days_from_today,
    get_tumour_site_ids,
)
from tests.effects import record_effects
from tests.observatory.factories import create_totals

pytestmark = pytest.mark.django_db


def list_former_values():
    return [(former.field, former.value_display, former.end_on) for former in FormerValue.objects.all()]


def change_sites(board, *codes):
    propose(entry=board, values={"sites": get_tumour_site_ids(*codes)}, checked=True)


def test_values_are_kept_until_the_day_of_the_authoritys_answer():
    board = create_entry(organisation=create_facility("Hôpital Nord"), sites=["senologie"])
    values = {"sites": get_tumour_site_ids("gynecologie"), "organisation": create_facility().pk}
    propose(entry=board, values=values, checked=True)
    batch = batches.make_batch()
    assert list_former_values() == []
    ValidationBatch.objects.update(asked_on=LONG_AGO)
    answered_on = days_from_today(-3)
    batches.record_answer(batch=batch, refusal_reasons_by_change_id={}, signatory="ARS", on=answered_on)
    assert list_former_values() == [
        ("sites", "Sénologie", answered_on),
        ("organisation", "Hôpital Nord", answered_on),
    ]


def test_only_a_value_that_changes_is_kept():
    board = create_entry(organisation=create_facility("Hôpital Nord"), sites=["senologie"])
    values = {"sites": get_tumour_site_ids("senologie"), "organisation": create_facility().pk}
    with record_effects() as effects:
        keep_former_values(board, values, days_from_today(0))
    assert list_former_values() == [("organisation", "Hôpital Nord", days_from_today(0))]
    assert (effects.actions, effects.emails) == ([], [])


def test_draft_keeps_only_the_value_under_which_it_had_activity():
    unused = create_entry(validated_on=None, sites=["thorax"])
    blank = create_entry(validated_on=None)
    counted = create_entry(validated_on=None, sites=["senologie"])
    create_totals({1: {blank: 9, counted: 9}})
    for board in (unused, blank, counted):
        change_sites(board, "digestif")
    change_sites(counted, "urologie")
    assert list_former_values() == [("sites", "Sénologie", days_from_today(0))]


@pytest.mark.parametrize(
    ("until", "new_start", "kept_until"),
    [(-10, 20, -10), (-10, None, -10), (None, None, 0), (-10, -20, None)],
    ids=["followed by another", "cleared", "lifted", "redated"],
)
def test_elapsed_suspension_is_kept_unless_it_is_redated(until, new_start, kept_until):
    board = create_entry(suspended_from=LONG_AGO, suspended_until=until and days_from_today(until))
    start = new_start and days_from_today(new_start).isoformat()
    propose(entry=board, values={"suspended_from": start, "suspended_until": None}, checked=True)
    kept = [] if kept_until is None else [(LONG_AGO, days_from_today(kept_until))]
    assert list(FormerValue.objects.values_list("start_on", "end_on")) == kept


def test_correction_forgets_only_the_chosen_values_of_its_board():
    board = create_entry()
    with pytest.raises(BusinessRuleError, match="Aucun changement"):
        forget_former_values(board=board, mistakes=[])
    mistake, true, foreign = (
        owner.former_values.create(field="centre", organisation=create_centre(), end_on=LONG_AGO)
        for owner in (board, board, create_entry())
    )
    with record_effects() as effects:
        forget_former_values(board=board, mistakes=[mistake, foreign])
    assert list(FormerValue.objects.all()) == [true, foreign]
    assert (effects.actions, effects.emails) == (["care.correct_centre"], [])


@pytest.mark.slow
def test_migration_reads_the_accepted_changes_and_keeps_merges_undoable():
    board = create_entry()
    centre = create_centre(display_name="3C A")
    create_facility("Hôpital Nord")
    day = date(2026, 3, 2)
    accepted = {"state": "accepted", "decided_on": day}
    board.changes.create(field="sites", before="Gynécologie, Sénologie", **accepted)
    board.changes.create(field="sites", before="Thorax", state="refused", reason="Non", decided_on=LONG_AGO)
    board.changes.create(field="organisation", before="Hôpital Nord", **accepted)
    board.changes.create(field="centre", before="Corrigé", state="accepted", decided_on=LONG_AGO)
    move = board.changes.create(field="centre", **accepted)
    entry = {"action": "change", "model": "care.change", "pk": move.pk, "before": {"former_centre_id": 77}}
    Merge.objects.bulk_create([
        Merge(
            content_type=ContentType.objects.get_for_model(Organisation),
            survivor_id=centre.pk,
            absorbed_id=77,
            journal={"entries": [entry, entry | {"pk": 0}], "row_hashes": []},
        )
    ])  # fmt: skip
    with connection.cursor() as cursor:
        cursor.execute("ALTER TABLE care_change ADD COLUMN former_centre_id bigint")
    name = "0017_carry_former_values_over"
    apps = MigrationLoader(connection, replace_migrations=False).project_state(("care", name)).apps
    apps.get_model("care", "Change").objects.filter(pk=move.pk).update(former_centre=centre.pk)

    import_module(f"care.migrations.{name}").carry_former_values_over(apps, None)

    sites, facility, former_centre = TumorBoard.objects.get().former_values.filter(end_on=day)
    assert {site.code for site in sites.sites.all()} == {"gynecologie", "senologie"}
    assert (facility.value_display, former_centre.organisation) == ("Hôpital Nord", centre)
    assert FormerValue.objects.count() == 3
    assert Merge.objects.get().journal["entries"] == [
        entry | {"model": "care.formervalue", "pk": former_centre.pk, "before": {"organisation_id": 77}}
    ]
