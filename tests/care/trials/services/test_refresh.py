"""The refresh of trials from the register, and what staff add to them."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps

from care.models import CareService, DirectorySettings, Trial, TrialSite
from care.trials.backoffice.forms import SitesForm, TrialForm
from care.trials.facilities import FacilityChoices, get_names_to_match
from care.trials.services import refresh, sites, trials
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.care.factories import MENDE, create_entry, create_facility, days_from_today, get_tumour_site_ids
from tests.care.trials.factories import PARIS, RODEZ, build_location, build_record, create_trial, load
from tests.care.trials.fake_register import serve_register
from tests.clock import advance_clock
from tests.concurrency import run_race, without_locks
from tests.public_site import make_territory

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def region(db):
    make_territory()


@pytest.fixture
def server():
    with serve_register() as fake:
        fake.records = [build_record(number) for number in (1, 2, 3)]
        refresh.switch_reading(is_on=True, user=None)
        yield fake


def get_statuses():
    return dict(TrialSite.objects.values_list("name", "status"))


def update(site, local_status=None, phone=""):
    changes = {site.pk: sites.SiteChange(local_status, phone)}
    sites.update_sites(
        trial=site.trial, changes=changes, facilities={}, new_site=None, removed_ids=[], user=None
    )


def test_only_cancer_trials_that_recruit_in_the_region_are_created_and_none_is_public():
    result = load(
        build_record(1, build_location(), build_location("Hôpital", "NOT_YET_RECRUITING", RODEZ)),
        build_record(2, build_location(place=PARIS)),
        build_record(3, conditions=("Asthma",)),
        build_record(4, status="COMPLETED"),
        build_record(5, study_type="OBSERVATIONAL"),
        build_record(6, build_location(status="WITHDRAWN")),
    )
    assert (result.created, result.ignored) == (1, 5)
    assert [site.code for site in Trial.objects.to_confirm().get().tumour_sites.all()] == ["thorax"]
    assert get_statuses() == {"Institut Exemple": "open", "Hôpital": "soon"}
    assert not Trial.objects.public().exists()


def test_refresh_keeps_what_staff_wrote():
    load(build_record(1, build_location(status="NOT_YET_RECRUITING")))
    trial = Trial.objects.get()
    trials.confirm_trials(published={trial.pk: get_tumour_site_ids("os")}, hidden=[], user=None)
    Trial.objects.update(summary="Deux phrases.")
    update(trial.sites.get(), "suspended", "05 36 49 00 01")
    assert load(build_record(1, title="Renamed")).changed == 1
    trial = Trial.objects.public().get()
    site = trial.sites.get()
    assert (trial.title, trial.summary, trial.tumour_sites.get().code) == ("Renamed", "Deux phrases.", "os")
    assert (site.status, site.register_status, site.phone) == ("suspended", "open", "05 36 49 00 01")


def test_closure_applies_at_once_until_staff_say_otherwise():
    load(build_record(1))
    update(TrialSite.objects.get(), "open")
    closed = build_record(1, build_location(status=None), status="ACTIVE_NOT_RECRUITING")
    assert load(closed).closed == 1
    site = TrialSite.objects.get()
    assert (site.status, site.local_status) == ("closed", "open")
    update(site, "open")
    assert load(closed).unchanged == 1
    assert get_statuses() == {"Institut Exemple": "open"}
    assert load(build_record(1, status="TERMINATED")).closed == 1


def test_renamed_site_keeps_what_staff_wrote():
    load(build_record(1))
    update(TrialSite.objects.get(), "closed", "05 36 49 00 01")
    load(build_record(1, build_location("Nouvel Institut")))
    assert list(TrialSite.objects.values_list("name", "status", "phone")) == [
        ("Nouvel Institut", "closed", "05 36 49 00 01")
    ]


def test_local_status_that_the_register_does_not_back_grows_old():
    create_trial(nct_number="NCT90000001")
    advance_clock(timedelta(days=200))
    load(build_record(1, build_location(place=PARIS)))
    site = Trial.objects.to_check().get().sites.get()
    assert site.has_old_local_status
    update(site)
    assert not Trial.objects.to_check().exists()


def test_mistyped_number_does_not_replace_a_trial_or_can_be_corrected():
    trial = create_trial("Mon essai", nct_number="NCT90000001")
    assert "à vérifier" in str(load(build_record(1, conditions=("Asthma",))))
    assert Trial.objects.get().title == "Mon essai"
    load(build_record(1, build_location(place=RODEZ)))
    data = {"nct_number": "NCT90000002", "tumour_sites": get_tumour_site_ids("thorax")}
    TrialForm(data, instance=Trial.objects.get()).save()
    load(build_record(2, title="Right", updated_on=days_from_today(-9)))
    assert (Trial.objects.get().title, set(trial.sites.values_list("town", flat=True))) == (
        "Right",
        {"Toulouse"},
    )


@pytest.mark.parametrize("number", ["2021-000001-11", "2024-500001-12"])
def test_any_european_number_of_a_record_finds_the_typed_trial(number):
    create_trial(eu_number=number)
    load(build_record(1))
    assert Trial.objects.get().nct_number == "NCT90000001"


def test_site_that_leaves_the_record_is_closed_unless_it_was_only_renamed():
    load(build_record(1, build_location("Research Site"), build_location("Hôpital", place=RODEZ)))
    load(build_record(1, build_location("Institut Exemple ( Site 0042)")))
    assert get_statuses() == {"Institut Exemple": "open", "Hôpital": "closed"}


def test_older_file_does_not_reopen_a_trial():
    load(build_record(1))
    load(build_record(1, status="TERMINATED"))
    assert load(build_record(1, updated_on=days_from_today(-30))).older == 1
    assert get_statuses() == {"Institut Exemple": "closed"}


def test_name_is_matched_once_for_all_trials():
    facility = create_facility("Centre de lutte Exemple")
    create_facility("Clinique Autre")
    load(
        build_record(1),
        build_record(2, build_location("INSTITUT EXEMPLE (Site 7)"), build_location("Research Site")),
    )
    (name,) = get_names_to_match()
    assert (name.trial_count, FacilityChoices([name.site]).suggest(name.site)) == (2, facility.pk)
    sites.match_sites(facilities={name.site.key: facility.pk}, user=None)
    load(build_record(3))
    assert facility.trial_sites.count() == 3
    assert get_names_to_match() == []


def test_typed_trial_is_taken_over_by_its_eu_number_and_its_site_then_follows_the_register():
    facility = create_facility("Centre de lutte Exemple")
    trial = create_trial(eu_number="2024-500001-12-00", facility=facility, summary="Deux phrases.")
    update(trial.sites.get(), phone="05 36 49 00 01")
    load(build_record(1))
    sites.match_sites(facilities={get_names_to_match()[0].site.key: facility.pk}, user=None)
    load(build_record(1, build_location(status="COMPLETED")))
    trial = Trial.objects.public().get()
    assert (trial.nct_number, trial.summary) == ("NCT90000001", "Deux phrases.")
    assert list(trial.sites.values_list("status", "phone")) == [("closed", "05 36 49 00 01")]


def test_end_of_a_trial_closes_the_site_that_staff_added():
    create_trial(nct_number="NCT90000001")
    load(build_record(1, build_location(place=PARIS)))
    assert get_statuses() == {"Centre": "open"}
    load(build_record(1, build_location(place=PARIS), status="COMPLETED"))
    assert get_statuses() == {"Centre": "closed"}


def test_trial_without_an_organ_is_not_published_and_a_hidden_one_is_not_proposed_again():
    load(build_record(1, conditions=("Neoplasms",)))
    with pytest.raises(BusinessRuleError, match="localisations"):
        trials.publish(trial=Trial.objects.get(), user=None)
    trials.hide(trial=Trial.objects.get(), user=None)
    load(build_record(1))
    assert Trial.objects.get().state == Trial.State.HIDDEN


def test_old_data_says_that_it_is_old():
    record = build_record(1)
    record["derivedSection"]["miscInfoModule"]["versionHolder"] = str(days_from_today(-40))
    load(record, build_record(2, updated_on=days_from_today(-400)), build_record(3))
    typed = create_trial(checked_on=days_from_today(-200))
    old_file, forgotten, fresh, _ = Trial.objects.order_by("pk")
    assert "pas de vérification" in old_file.age_warning
    assert "le promoteur" in forgotten.age_warning
    assert (fresh.age_warning, bool(typed.age_warning)) == ("", True)
    assert list(Trial.objects.to_check()) == [typed]
    update(typed.sites.get())
    assert not Trial.objects.to_check().exists()


def test_register_is_read_each_week_and_a_trial_that_leaves_its_list_is_asked_for(server):
    refresh.read_register_if_due()
    assert Trial.objects.recruiting().count() == 3
    server.records[0] = build_record(1, status="COMPLETED")
    advance_clock(timedelta(days=6))
    refresh.read_register_if_due()
    assert Trial.objects.recruiting().count() == 3
    advance_clock(timedelta(days=1))
    refresh.read_register_if_due()
    assert server.queries[-1]["filter.ids"] == "NCT90000001"
    assert DirectorySettings.load().trials_result == "1 essai fermé, 2 essais inchangés"


def test_register_is_not_called_until_it_is_switched_on(server):
    refresh.switch_reading(is_on=False, user=None)
    refresh.read_register_if_due()
    assert (refresh.request_reading(), server.queries) == (False, [])


def test_answer_of_too_many_pages_is_refused(server, monkeypatch):
    monkeypatch.setattr("care.trials.register.MAX_PAGES", 2)
    server.records = [build_record(number) for number in range(1, 6)]
    refresh.read_register()
    assert (len(server.queries), Trial.objects.count()) == (2, 0)


@pytest.mark.parametrize("fault", ["error", "cut", "missing", "loop", "unreachable"])
def test_failed_or_partial_answer_changes_nothing(server, fault, settings):
    load(build_record(1, title="Before"))
    server.fault = fault
    if fault == "unreachable":
        settings.TRIAL_REGISTER_URL = "http://127.0.0.1:9/api/v2"
    assert [refresh.request_reading(), refresh.request_reading()] == [True, False]
    refresh.read_register()
    state = DirectorySettings.load()
    assert list(Trial.objects.values_list("title", "checked_on")) == [("Before", today())]
    assert state.trials_error
    assert (state.trials_read_at, refresh.is_reading(state)) == (None, False)


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
def test_two_simultaneous_readings_create_a_trial_once():
    DirectorySettings.load()

    def race(number):
        return run_race(*[lambda: load(build_record(number))] * 2, before=[(refresh, "lock_trial_list")])

    assert race(1) == ["done", "done"]
    assert Trial.objects.count() == 1
    with without_locks():
        assert race(2) != ["done", "done"]


def test_facility_of_an_unnamed_site_holds_for_that_trial_only():
    records = [build_record(number, build_location("Research Site")) for number in (1, 2, 3)]
    load(*records[:2])
    site = TrialSite.objects.first()
    facility = create_facility()
    sites.update_sites(
        trial=site.trial,
        changes={},
        facilities={site.key: facility.pk},
        new_site=None,
        removed_ids=[],
        user=None,
    )
    load(*records)
    assert list(facility.trial_sites.all()) == [site]


def test_typed_site_moves_with_its_facility_and_in_that_trial_only():
    facility = create_facility()
    trial = create_trial(facility=facility)
    other = create_trial(facility=facility)
    facilities = {trial.sites.get().key: create_facility(**MENDE).pk}
    sites.update_sites(
        trial=trial, changes={}, facilities=facilities, new_site=None, removed_ids=[], user=None
    )
    assert (trial.sites.get().town, other.sites.get().town) == ("Mende", "Toulouse")


def test_number_that_the_register_does_not_know_is_reported(server):
    create_trial(nct_number="NCT90000009")
    refresh.read_register()
    assert "NCT90000009" in DirectorySettings.load().trials_result


def test_odd_record_is_named_and_blocks_no_closure_not_even_its_own(server):
    refresh.read_register()
    server.records = [
        build_record(1, status="TERMINATED"),
        build_record(2, status="COMPLETED"),
        build_record(3),
    ]
    server.records.append(build_record(4))
    del server.records[1]["protocolSection"]["eligibilityModule"]
    del server.records[3]["protocolSection"]["conditionsModule"]
    refresh.read_register()
    assert Trial.objects.recruiting().get().nct_number == "NCT90000003"
    assert DirectorySettings.load().trials_result.endswith("registre : NCT90000004, NCT90000002")
    assert load(build_record(5), {"protocolSection": None}).odd_numbers == ["sans numéro"]


def test_trial_whose_only_site_has_no_coordinates_is_found(server):
    server.records = [build_record(1, build_location(place={"city": "Rodez", "zip": "12027"}))]
    refresh.read_register()
    assert TrialSite.objects.get().town == "Rodez"


def test_mobile_of_the_register_is_public_only_once_staff_confirm_it():
    load(build_record(1, build_location(contacts=[{"phone": "+33 6 39 98 00 01"}])))
    site = TrialSite.objects.get()
    assert (site.contact_phone, site.telephone) == ("", "")
    form = SitesForm({f"mobile_{site.pk}": "on", "site_status": "open"}, trial=site.trial)
    assert form.is_valid()
    update(site, phone=form.get_changes()[site.pk].phone)
    assert TrialSite.objects.get().contact_phone == "06 39 98 00 01"


def test_closing_date_that_an_upgrade_left_as_a_note_takes_effect():
    facility = create_facility()
    for title, days in (("Bientôt", 20), ("Déjà", -2)):
        create_trial(title, facility=facility).sites.update(local_status_on=days_from_today(-30))
        note = import_module("care.migrations.0011_carry_trials_over").NOTE
        notes = f"{note}\nSa fermeture était prévue le {days_from_today(days):%d/%m/%Y}."
        create_entry(CareService, facility, title=title, notes=notes, validated_on=None)
    import_module("care.migrations.0014_dedications_twins_and_closures").restore_closures(apps, None)
    advance_clock(timedelta(days=19))
    sites.close_due_sites()
    assert Trial.objects.recruiting().get().title == "Bientôt"
    advance_clock(timedelta(days=1))
    sites.close_due_sites()
    assert not Trial.objects.recruiting().exists()
