"""What staff enter about the sites of trials, and how it meets what the register says."""

import pytest

from care.models import Trial, TrialSite
from care.trials.services import sites
from care.trials.services.sites import SiteChange
from cms.core.errors import BusinessRuleError
from tests.care.factories import LONG_AGO, MENDE, create_facility, days_from_today
from tests.care.helpers import read_fields
from tests.care.trials.factories import create_bare_trial, create_site, create_trial
from tests.effects import record_effects
from tests.factories import today
from tests.shared_fixtures import shared_fixture

PHONE = "05 36 49 00 01"
OTHER_PHONE = "05 36 49 00 02"


@shared_fixture
def trial():
    return create_bare_trial(checked_on=LONG_AGO)


@shared_fixture
def hospital(trial):
    return create_facility("Hôpital", latitude=44.5, longitude=3.5, **MENDE)


def update(trial, **options):
    defaults = {"changes": {}, "facilities": {}, "new_site": None, "removed_ids": []}
    sites.update_sites(trial=trial, user=None, **defaults | options)


def get_statuses(trial):
    return dict(trial.sites.values_list("name", "status"))


def test_update_writes_what_staff_entered_and_dates_what_they_left_standing(trial):
    word = {"local_status": "open", "local_status_on": LONG_AGO}
    edited, standing, followed, overruled = (
        create_site(trial, "A", **word),
        create_site(trial, "B", **word, phone=OTHER_PHONE, closes_on=days_from_today(5)),
        create_site(trial, "C", **word, register_status="soon"),
        create_site(trial, "D", **word, status="closed"),
    )
    changes = {
        edited.pk: SiteChange("suspended", PHONE, True, days_from_today(9)),
        followed.pk: SiteChange("", None),
    }
    with record_effects() as effects:
        update(trial, changes=changes)
    names = ("status", "local_status_on", "phone", "closes_on")
    assert [read_fields(site, *names) for site in (edited, standing, followed, overruled)] == [
        ("suspended", today(), PHONE, days_from_today(9)),
        ("open", today(), OTHER_PHONE, days_from_today(5)),
        ("soon", None, "", None),
        ("closed", LONG_AGO, "", None),
    ]
    assert read_fields(trial, "checked_on") == today()
    assert (effects.actions, effects.emails) == (["care.update_sites"], [])
    assert "fermeture prévue" in effects.entries[0].values["sites"][1][0]


def test_update_deletes_only_the_chosen_typed_sites_and_leaves_the_date_of_the_register(trial):
    Trial.objects.update(register_updated_on=LONG_AGO)
    removed = [create_site(trial, "A"), create_site(trial, "B", register_status="open")]
    create_site(trial, "C")
    update(trial, removed_ids=[site.pk for site in removed])
    assert (list(get_statuses(trial)), read_fields(trial, "checked_on")) == (["B", "C"], LONG_AGO)


def test_new_site_is_added_unless_the_trial_has_one_of_that_facility_or_name(trial, hospital):
    create_site(trial, "Autre nom", organisation=hospital, phone=PHONE)
    create_site(trial, "Clinique")
    for new_site in (
        sites.build_site_at_facility(hospital),
        TrialSite(name="CLINIQUE", key="clinique/toulouse", phone=OTHER_PHONE),
        TrialSite(name="Nouveau", key="nouveau/toulouse"),
    ):
        new_site.local_status = "soon"
        update(trial, new_site=new_site)
    assert set(trial.sites.values_list("name", "status", "phone")) == {
        ("Autre nom", "soon", PHONE),
        ("Clinique", "soon", OTHER_PHONE),
        ("Nouveau", "soon", ""),
    }


def test_facility_holds_in_every_trial_only_for_a_named_site_of_the_register(trial, hospital):
    other = create_bare_trial()
    for owner in (trial, other):
        create_site(owner, "Nommé", register_status="open")
        create_site(owner, "", register_status="open")
        create_site(owner, "Saisi")
        create_site(owner, "Laissé", register_status="open")
    clinic = create_facility()
    facilities = {"nomme/toulouse": clinic.pk, "/toulouse": clinic.pk, "saisi/toulouse": hospital.pk}
    update(trial, facilities=facilities)
    assert set(TrialSite.objects.exclude(organisation=None).values_list("trial", "name", "is_matched")) == {
        (trial.pk, "Nommé", True),
        (other.pk, "Nommé", True),
        (trial.pk, "", False),
        (trial.pk, "Hôpital", True),
    }
    assert hospital.trial_sites.values_list("town", "department_code", "latitude").get() == (
        "Mende",
        "48",
        44.5,
    )


def test_typed_site_keeps_or_loses_its_facility_but_does_not_take_that_of_another(trial, hospital):
    first = create_site(trial, "Hôpital", "Mende", organisation=hospital)
    second = create_site(trial, "Clinique")
    update(trial, facilities={first.key: hospital.pk, second.key: None})
    assert read_fields(second, "name", "is_matched") == ("Clinique", True)
    with pytest.raises(BusinessRuleError, match="déjà un centre"):
        update(trial, facilities={second.key: hospital.pk})


def test_typed_site_moved_to_the_facility_of_a_site_of_the_register_joins_it(trial, hospital):
    listed = create_site(trial, organisation=hospital, register_status="open")
    update(trial, facilities={create_site(trial, "Clinique", phone=PHONE).key: hospital.pk})
    assert list(trial.sites.values_list("pk", "phone")) == [(listed.pk, PHONE)]


def test_matching_is_logged_for_the_trials_that_have_that_name(trial, hospital):
    matched = create_site(trial, register_status="open")
    other = create_site(create_bare_trial(), "Autre", register_status="open")
    with record_effects() as effects:
        sites.match_sites(facilities={matched.key: hospital.pk}, user=None)
    assert [read_fields(site, "organisation") for site in (matched, other)] == [hospital.pk, None]
    assert (effects.actions, effects.emails) == (["care.match_site"], [])


def test_detached_trial_keeps_only_the_sites_on_which_staff_wrote(trial):
    trial.register_status = "RECRUITING"
    trial.register_updated_on = LONG_AGO
    trial.save()
    create_site(trial, "Registre", register_status="open")
    create_site(trial, "Statut", register_status="closed", local_status="soon", status="closed")
    create_site(trial, "Téléphone", register_status="open", register_phone=OTHER_PHONE, phone=PHONE)
    create_site(trial, "Fermeture", register_status="open", closes_on=today())
    create_site(trial, "Saisi")
    sites.detach_from_register(trial=trial)
    assert get_statuses(trial) == {
        "Statut": "soon",
        "Téléphone": "open",
        "Fermeture": "open",
        "Saisi": "unknown",
    }
    assert set(trial.sites.values_list("is_from_register", "register_status", "register_phone")) == {
        (False, "", "")
    }
    assert read_fields(trial, "register_status", "register_updated_on") == ("", None)


def test_suspension_of_a_study_reopens_none_of_its_closed_sites(trial):
    create_site(trial, "Saisi", local_status="open")
    create_site(trial, "Fermé par le réseau", local_status="closed")
    create_site(trial, "Fermé au registre", register_status="closed")
    other = create_site(create_bare_trial(), local_status="open")
    sites.apply_stop(trial, "suspended")
    assert list(get_statuses(trial).values()) == ["suspended", "closed", "closed"]
    assert read_fields(other, "status") == "open"


def test_sites_close_on_their_planned_day_and_are_logged_by_trial(trial):
    other = create_bare_trial()
    due = [create_site(owner, local_status="open", closes_on=today()) for owner in (trial, other)]
    later = create_site(create_bare_trial(), local_status="open", closes_on=days_from_today(1))
    with record_effects() as effects:
        sites.close_due_sites()
    assert [read_fields(site, "status", "closes_on") for site in due] == [("closed", None)] * 2
    assert read_fields(later, "status") == "open"
    assert Trial.objects.get(pk=trial.pk).updated_at > trial.updated_at
    assert (effects.actions, effects.emails) == (["care.close_sites"] * 2, [])
    assert all("(ouvert" in entry.values["sites"][0][0] for entry in effects.entries)


@pytest.mark.parametrize(
    ("typed_status", "listed", "towns", "expected"),
    [
        ("open", [{}], {"Toulouse"}, "unknown"),
        ("open", [{}], {"Rodez"}, "open"),
        ("suspended", [{}], {"Toulouse"}, "suspended"),
        ("open", [{"town": "Rodez"}], {"Toulouse"}, "open"),
        ("open", [{"is_matched": True}], {"Toulouse"}, "open"),
        ("open", [{}, {"register_status": "open"}], {"Toulouse"}, "open"),
    ],
    ids=["stopped", "not news", "not open", "other town", "decided", "another goes on"],
)
def test_typed_site_is_in_doubt_when_the_undecided_sites_of_its_town_stop(
    trial, typed_status, listed, towns, expected
):
    typed = create_site(trial, local_status=typed_status)
    for rank, fields in enumerate(listed):
        create_site(trial, f"Registre {rank}", **{"register_status": "closed"} | fields)
    sites.doubt_typed_sites(list(trial.sites.all()), towns)
    assert read_fields(typed, "status") == expected


def test_site_of_the_register_at_a_known_facility_neither_raises_nor_suffers_a_doubt(trial, hospital):
    create_site(trial, "Fermé", register_status="closed")
    known = create_site(trial, "Connu", register_status="open", organisation=hospital)
    create_site(trial, "Saisi", local_status="open")
    sites.doubt_typed_sites(list(trial.sites.all()), {"Toulouse"})
    assert get_statuses(trial) == {"Fermé": "closed", known.name: "open", "Saisi": "unknown"}


@pytest.mark.parametrize(
    ("typed", "register", "local", "expected"),
    [
        ("soon", "open", "", ("open", "")),
        ("open", "open", "", ("open", "")),
        ("suspended", "open", "", ("suspended", "suspended")),
        ("soon", "unknown", "", ("soon", "soon")),
        ("open", "closed", "", ("closed", "open")),
        ("suspended", "open", "soon", ("soon", "soon")),
    ],
)
def test_typed_site_joins_that_of_the_register_with_the_status_that_it_adds(
    trial, typed, register, local, expected
):
    create_site(trial, local_status=typed, phone=PHONE, closes_on=days_from_today(9))
    create_site(trial, register_status=register, local_status=local)
    sites.absorb_typed_sites([trial.pk])
    site = trial.sites.get()
    assert (site.status, site.local_status) == expected
    assert (site.is_from_register, site.phone, site.closes_on) == (True, PHONE, days_from_today(9))


def test_typed_site_joins_only_a_site_of_its_own_trial_whose_details_stand(trial):
    lone, left_alone = create_bare_trial(), create_bare_trial()
    for owner in (trial, lone, left_alone):
        create_site(owner, local_status="open", status="suspended", phone=PHONE, closes_on=days_from_today(9))
    for owner in (trial, left_alone):
        create_site(owner, register_status="open", phone=OTHER_PHONE, closes_on=days_from_today(5))
    sites.absorb_typed_sites([trial.pk, lone.pk])
    assert list(trial.sites.values_list("phone", "closes_on")) == [(OTHER_PHONE, days_from_today(5))]
    assert (lone.sites.get().status, left_alone.sites.count()) == ("suspended", 2)


def test_site_keeps_its_town_under_another_facility_and_can_close(db):
    trial = create_trial()
    facility = create_facility()
    with record_effects() as effects:
        sites.move_site(site=trial.sites.get(), organisation=facility)
        sites.close_site(site=trial.sites.get())
    assert trial.sites.values_list("organisation", "town", "status").get() == (
        facility.pk,
        "Toulouse",
        "closed",
    )
    assert (effects.actions, effects.emails) == (["care.update_sites"] * 2, [])
