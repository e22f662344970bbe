"""The licences of a facility follow the national file, until its import is undone."""

from association.organisations.models import CancerActivity, TreatmentLicence
from association.organisations.services.licences import serialise_licences, sync_licences, undo_licence_sync
from tests.association.row_factories import build_period, days_from_today
from tests.factories import OrganisationFactory, today


def iso(offset):
    return "" if offset is None else days_from_today(offset).isoformat()


def read_periods(organisation):
    """Return {number: (start, end)}, in days from today."""
    rows = TreatmentLicence.objects.filter(organisation=organisation)
    return {
        row.number: ((row.start_on - today()).days, row.end_on and (row.end_on - today()).days)
        for row in rows
    }


def test_file_ends_extends_and_adds_licences_and_its_undo_restores_them():
    activity = CancerActivity.objects.first()
    hospital, neighbour = OrganisationFactory.create_batch(2)
    before = {
        "same": (-90, None),
        "extended": (-90, 10),
        "missing": (-90, None),
        "future": (5, None),
        "expired": (-90, -30),
    }
    for number, period in before.items():
        hospital.licences.create(activity=activity, number=number, **build_period(*period))
    neighbour.licences.create(activity=activity, number="same", **build_period())
    in_file = {
        "same": (-90, None),
        "extended": (-90, 20),
        "new": (-7, -4),
        "undated": (None, -3),
        "brief": (8, 8),
    }
    lines = [[activity.pk, number, iso(start), iso(end)] for number, (start, end) in in_file.items()]
    assert [line[1] for line in serialise_licences(hospital.licences.all())] == sorted(
        before.keys() - {"expired"}
    )

    changes = sync_licences({hospital: (lines, "FINESS", days_from_today(-2))})

    assert read_periods(hospital) == before | {
        "extended": (-90, 20),
        "missing": (-90, -2),
        "future": (5, 6),
        "new": (-7, -4),
        "undated": (-2, -1),
        "brief": (8, 9),
    }

    undo_licence_sync(list(changes.values()))

    assert read_periods(hospital) == before
    assert read_periods(neighbour) == {"same": (-90, None)}
