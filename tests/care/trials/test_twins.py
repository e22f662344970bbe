"""A trial is one trial, whenever it gains a number."""

from importlib import import_module

import pytest
from django.apps import apps
from wagtail.contrib.redirects.models import Redirect

from care.models import Trial
from care.trials.backoffice.forms import TrialForm
from care.trials.facilities import get_names_to_match
from care.trials.services import sites, trials
from cms.core.errors import BusinessRuleError
from cms.imports.undo import undo
from tests.care.factories import MENDE, create_facility, get_tumour_site_ids
from tests.care.trials.factories import RODEZ, build_location, build_record, create_trial, load
from tests.cms.imports.helpers import run_import

pytestmark = pytest.mark.usefixtures("site")
NCT = "NCT90000001"
EU = "2024-500001-12-00"


def build_record_without_eu_number():
    record = build_record(1)
    record["protocolSection"]["identificationModule"]["secondaryIdInfos"] = []
    return record


def get_statuses():
    return dict(Trial.objects.get().sites.values_list("town", "status"))


def test_record_that_has_both_numbers_merges_two_typed_trials():
    trial = create_trial(nct_number=NCT)
    copy = create_trial(eu_number=EU, town=("48000", "Mende"), organs=["os"], summary="Deux phrases.")
    assert load(build_record(1)).merged == 1
    assert get_statuses() == {"Toulouse": "open", "Mende": "open"}
    assert (Trial.objects.get().summary, trial.tumour_sites.count()) == ("Deux phrases.", 2)
    assert Redirect.objects.get(old_path=f"/aide/essais/{copy.pk}").link == f"/aide/essais/{trial.pk}/"


def test_closure_reaches_the_copy_when_the_sponsor_adds_its_number():
    create_trial(eu_number=EU, facility=create_facility("Institut Exemple"))
    load(build_record_without_eu_number())
    load(build_record(1, build_location(status="COMPLETED")))
    assert list(Trial.objects.public().get().sites.values_list("status", flat=True)) == ["closed"]
    assert Trial.objects.count() == 1


@pytest.mark.parametrize(("is_same", "expected"), [(True, ["closed"]), (False, ["closed", "open"])])
def test_typed_site_is_in_doubt_until_the_closed_one_of_its_town_is_matched(is_same, expected):
    facility = create_facility("Hôpital Exemple")
    trial = create_trial(eu_number=EU, facility=facility)
    statuses = trial.sites.order_by("status").values_list("status", flat=True)
    for _ in range(2):
        load(build_record(1, build_location(status="COMPLETED")))
        assert list(statuses.all()) == ["closed", "unknown"]
    [name] = get_names_to_match()
    sites.match_sites(facilities={name.site.key: facility.pk if is_same else None}, user=None)
    assert list(statuses.all()) == expected


@pytest.mark.parametrize("is_upgrade", [True, False])
def test_merged_copy_is_in_doubt_beside_a_site_that_is_already_closed(is_upgrade):
    record = build_record(1, build_location(status="COMPLETED"), build_location(place=RODEZ))
    load(record)
    create_trial(eu_number=EU, facility=create_facility("Hôpital Exemple"))
    if is_upgrade:
        import_module("care.migrations.0014_dedications_twins_and_closures").merge_twins(apps, None)
    else:
        load(record)
    assert Trial.objects.get().sites.get(is_from_register=False).status == "unknown"


def test_id_rcb_number_finds_the_typed_trial():
    create_trial(other_number="2024-A00001-11")
    record = build_record(1)
    record["protocolSection"]["identificationModule"]["orgStudyIdInfo"] = {"id": "ID-RCB 2024-A00001-11"}
    load(record)
    assert Trial.objects.get().nct_number == NCT


def test_copy_that_staff_took_off_the_site_stays_off_it():
    create_trial(nct_number=NCT)
    copy = create_trial(eu_number=EU, state=Trial.State.HIDDEN)
    assert load(build_record(1)).merged == 0
    with pytest.raises(BusinessRuleError, match="réunissez-les"):
        trials.publish(trial=copy, user=None)


def test_giving_a_copy_its_nct_number_merges_it_once_staff_confirm():
    copy = create_trial(eu_number=EU, town=("48000", "Mende"))
    load(build_record_without_eu_number())
    twin = Trial.objects.get(nct_number=NCT)
    data = {
        "nct_number": "nct 90000001", "eu_number": EU, "title": "Essai", "for_adults": "on",
        "tumour_sites": get_tumour_site_ids("thorax"),
    }  # fmt: skip
    assert list(TrialForm(data, instance=Trial.objects.get(pk=copy.pk)).errors) == [f"merge_{twin.pk}"]
    TrialForm(data | {f"merge_{twin.pk}": "on"}, instance=copy).save()
    trial = Trial.objects.public().get()
    assert (trial.nct_number, trial.eu_number, trial.title) == (NCT, EU, twin.title)
    assert get_statuses() == {"Toulouse": "open", "Mende": "open"}


def test_imported_line_that_has_both_numbers_merges_and_cannot_be_undone():
    create_facility("Clinique du Causse", **MENDE)
    load(build_record_without_eu_number())
    create_trial(eu_number=EU, town=("12000", "Rodez"))
    line = {
        "NCT": NCT,
        "EU CT": EU,
        "Établissement": "Clinique du Causse",
        "Commune": "Mende",
        "Statut": "Ouvert",
    }
    batch = run_import("trials", line)
    assert get_statuses().keys() == {"Toulouse", "Rodez", "Mende"}
    with pytest.raises(BusinessRuleError, match="ne peut plus être annulé"):
        undo(batch=batch, user=None)


def test_upgrade_merges_stored_twins_and_the_closure_applies():
    load(build_record(1))
    load(build_record(1, status="TERMINATED"))
    create_trial(eu_number=EU, town=("48000", "Mende"))
    import_module("care.migrations.0014_dedications_twins_and_closures").merge_twins(apps, None)
    assert get_statuses() == {"Toulouse": "closed", "Mende": "closed"}
    assert Trial.objects.public().get().nct_number == NCT
