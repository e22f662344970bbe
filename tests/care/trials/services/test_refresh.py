"""The refresh of trials from the register, and what staff add to them."""

import json
from contextlib import nullcontext
from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps

from association.organisations.models import TerritorySettings, TumourSite
from care.models import CareService, DirectorySettings, Trial, TrialSite
from care.trials.backoffice.forms import SitesForm, TrialForm
from care.trials.facilities import FacilityChoices, get_names_to_match
from care.trials.register import read_file
from care.trials.services import refresh, sites, trials
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.care.factories import create_entry, create_facility, days_from_today, get_tumour_site_ids
from tests.care.trials.factories import (
    PARIS,
    RODEZ,
    build_location,
    build_record,
    create_site,
    create_trial,
    load,
)
from tests.care.trials.fake_register import refuse_connections, serve_register
from tests.clock import advance_clock
from tests.concurrency import run_race, without_locks
from tests.effects import record_effects
from tests.public_site import make_territory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("region")


@shared_fixture
def region():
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
        build_record(7, status="ENROLLING_BY_INVITATION"),
    )
    assert (result.created, result.ignored) == (1, 6)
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
    assert Trial.objects.get().numbers[:2] == ["NCT90000001", "2024-500001-12-00"]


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


def test_hidden_trial_is_not_proposed_again():
    load(build_record(1, conditions=("Neoplasms",)))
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
def test_failed_or_partial_answer_changes_nothing(server, fault):
    load(build_record(1, title="Before"))
    server.fault = fault
    assert [refresh.request_reading(), refresh.request_reading()] == [True, False]
    with refuse_connections() if fault == "unreachable" else nullcontext():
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


def test_switch_is_logged_once_and_forgets_the_last_error():
    DirectorySettings.objects.create(trials_error="Panne")
    with record_effects() as effects:
        for _ in range(2):
            refresh.switch_reading(is_on=True, user=None)
    assert DirectorySettings.objects.values_list("reads_trial_register", "trials_error").get() == (True, "")
    assert (effects.actions, effects.emails) == (["care.switch_register"], [])
    assert effects.entries[0].values == {"reads_trial_register": [False, True]}


def test_reading_is_not_switched_on_without_a_region():
    TerritorySettings.objects.update(region=None)
    refresh.switch_reading(is_on=False, user=None)
    with pytest.raises(BusinessRuleError, match="la région"):
        refresh.switch_reading(is_on=True, user=None)


def test_requested_reading_is_taken_for_lost_after_a_quarter_of_an_hour():
    refresh.switch_reading(is_on=True, user=None)
    assert refresh.request_reading()
    assert (refresh.is_reading(DirectorySettings.load()), refresh.request_reading()) == (True, False)
    advance_clock(timedelta(minutes=16))
    assert (refresh.is_reading(DirectorySettings.load()), refresh.request_reading()) == (False, True)


def test_only_numbered_trials_that_go_on_or_were_never_read_are_asked_for(server):
    server.records = []
    read = {"register_updated_on": today()}
    create_trial(nct_number="NCT90000001", **read)
    create_trial(nct_number="NCT90000002", status="closed")
    create_trial(nct_number="NCT90000003", status="closed", **read)
    create_trial()
    refresh.read_register()
    assert server.queries[-1]["filter.ids"] == "NCT90000001,NCT90000002"


def test_reading_logs_each_trial_that_it_creates_or_changes_once():
    def apply(*records):
        reading = read_file(json.dumps(records).encode(), ["31"])
        with record_effects() as effects:
            result = refresh.apply_reading(reading=reading, user=None)
        assert effects.emails == []
        return str(result), [entry.data.get("fields") for entry in effects.entries]

    assert apply(build_record(1), build_record(1)) == ("1 essai ajouté", [None])
    assert apply(build_record(1)) == ("1 essai inchangé", [])
    assert apply(build_record(1, title="Lung cancer")) == ("1 essai modifié", [["title"]])
    closed = build_record(1, status="COMPLETED", title="Lung cancer")
    assert apply(closed) == ("1 essai fermé", [["sites"]])
    assert apply(build_record(1, status="COMPLETED")) == ("1 essai modifié", [["title"]])


def build_odd_record(status, updated_on=None):
    record = build_record(1, status=status, updated_on=updated_on)
    del record["protocolSection"]["eligibilityModule"]
    return record


def test_odd_record_applies_only_a_new_stop_to_a_trial_of_the_register():
    trial = create_trial(nct_number="NCT90000001")
    load(build_odd_record("COMPLETED"))
    Trial.objects.update(register_updated_on=today())
    load(build_odd_record("COMPLETED", days_from_today(-1)))
    load(build_odd_record("RECRUITING"))
    assert trial.sites.get().register_status == ""
    result = load(build_odd_record("SUSPENDED"), build_odd_record("SUSPENDED"), {}, {})
    assert (result.changed, result.odd_numbers) == (1, ["NCT90000001", "sans numéro", "sans numéro"])
    assert Trial.objects.get().register_status == "SUSPENDED"
    assert (trial.sites.get().status, load(build_odd_record("SUSPENDED")).changed) == ("suspended", 0)
    assert load(build_odd_record("COMPLETED")).closed == 1


def test_trial_of_the_register_follows_its_record_off_cancer_and_keeps_its_european_number():
    load(build_record(1))
    record = build_record(1, conditions=("Asthma",))
    record["protocolSection"]["identificationModule"]["secondaryIdInfos"] = []
    record["derivedSection"]["miscInfoModule"]["versionHolder"] = str(days_from_today(-3))
    load(record)
    assert Trial.objects.values_list("conditions", "eu_number", "checked_on").get() == (
        "Asthma", "2024-500001-12-00", today(),
    )  # fmt: skip


def test_typed_trial_is_taken_by_one_substudy_only_and_a_visible_copy_first():
    hidden = create_trial(eu_number="2021-000001-11", state=Trial.State.HIDDEN)
    visible = create_trial(eu_number="2021-000001-11")
    Trial.objects.filter(pk=hidden.pk).update(eu_number="2024-500001-12")
    assert load(build_record(1), build_record(2)).created == 1
    assert Trial.objects.get(nct_number="NCT90000001") == visible


def test_site_replaced_by_several_is_deleted_unless_staff_wrote_on_it():
    load(build_record(1, build_location("Ancien"), build_location("Annoté")))
    TrialSite.objects.filter(name="Annoté").update(phone="05 36 49 00 01")
    create_site(Trial.objects.get(), "Saisi", local_status="suspended")
    create_site(Trial.objects.get(), "Vide")
    load(build_record(1, build_location("Nouveau")))
    assert get_statuses() == {"Annoté": "closed", "Nouveau": "open", "Saisi": "suspended", "Vide": "unknown"}


def test_site_is_not_taken_for_renamed_when_two_arrive_in_its_town():
    load(build_record(1, build_location("Ancien")))
    load(build_record(1, build_location("Premier"), build_location("Second")))
    assert get_statuses() == {"Premier": "open", "Second": "open"}


def test_renamed_site_takes_the_facility_that_bears_its_new_name():
    load(build_record(1, build_location("Ancien")))
    facility = create_facility("Institut Exemple")
    load(build_record(1))
    assert TrialSite.objects.values_list("organisation", "is_matched").get() == (facility.pk, True)


def test_sites_are_unknown_when_a_study_that_goes_on_lists_none():
    load(build_record(1))
    record = build_record(1)
    record["protocolSection"]["contactsLocationsModule"]["locations"] = []
    load(record)
    assert get_statuses() == {"Institut Exemple": "unknown"}


def test_typed_site_is_in_doubt_only_when_the_site_of_its_town_has_just_stopped():
    load(build_record(1))
    typed = create_site(Trial.objects.get(), "Saisi", local_status="open")
    stopped = build_record(1, build_location(status="COMPLETED"))
    load(stopped)
    assert get_statuses()["Saisi"] == "unknown"
    update(typed, "open")
    load(stopped)
    assert get_statuses()["Saisi"] == "open"


def test_only_the_site_that_left_a_town_is_taken_for_the_one_that_arrives():
    load(build_record(1, build_location("Ancien"), build_location("Fidèle")))
    TrialSite.objects.filter(name="Ancien").update(phone="05 36 49 00 01")
    load(
        build_record(
            1, build_location("Nouveau"), build_location("Fidèle"), build_location("Loin", place=RODEZ)
        )
    )
    assert get_statuses() == {"Nouveau": "open", "Fidèle": "open", "Loin": "open"}
    assert TrialSite.objects.get(name="Nouveau").phone
    load(build_record(1, *map(build_location, ("Nouveau", "Fidèle", "Troisième"))))
    assert get_statuses().keys() == {"Nouveau", "Fidèle", "Loin", "Troisième"}


def test_organ_that_is_out_of_use_is_not_proposed():
    TumourSite.objects.filter(code="thorax").update(in_use=False)
    load(build_record(1))
    assert not Trial.objects.get().tumour_sites.exists()
