"""Which trials and sites are listed, and which call for the attention of staff."""

import pytest

from association.organisations.models import TumourSite
from care.models import Trial, TrialSite
from tests.care.factories import create_facility, days_from_today, get_tumour_site_ids
from tests.care.trials.factories import create_bare_trial, create_site

pytestmark = pytest.mark.django_db


def create_trial(status="open", state="published", **fields):
    trial = create_bare_trial(state=state, **fields)
    create_site(trial, register_status=status)
    return trial


def test_trials_are_selected_by_publication_and_recruitment():
    recruiting = create_trial()
    suspended = create_trial("suspended", "to-confirm")
    create_trial("closed", "to-confirm")
    hidden = create_trial("soon", "hidden")
    assert list(Trial.objects.public()) == list(Trial.objects.recruiting()) == [recruiting]
    assert list(Trial.objects.to_confirm()) == [suspended]
    assert set(Trial.objects.unfinished()) == {recruiting, suspended, hidden}


def test_typed_trial_is_to_check_after_six_months_and_one_of_the_register_to_read_after_one():
    read = {"register_updated_on": days_from_today(-400)}
    typed = create_trial(checked_on=days_from_today(-184))
    create_trial(checked_on=days_from_today(-183))
    to_read = {create_trial(checked_on=days_from_today(-days), **read) for days in (32, 184)}
    create_trial(checked_on=days_from_today(-31), **read)
    with_old_site = create_trial(**read)
    create_site(with_old_site, local_status="open", local_status_on=days_from_today(-184))
    assert set(Trial.objects.to_check()) == {typed, with_old_site}
    assert set(Trial.objects.to_read_again()) == to_read


def test_local_status_is_old_after_six_months_if_it_is_shown_open_and_not_backed_by_the_register():
    trial = create_bare_trial()
    word = {"local_status": "open", "local_status_on": days_from_today(-184)}
    old = create_site(trial, **word)
    for name, change in {
        "récent": {"local_status_on": days_from_today(-183)},
        "caché": {"status": "unknown"},
        "fermé": {"local_status": "closed"},
        "confirmé": {"register_status": "open"},
    }.items():
        create_site(trial, name, **word | change)
    assert list(TrialSite.objects.with_old_local_status()) == [old]
    assert [site for site in TrialSite.objects.all() if site.has_old_local_status] == [old]


def test_trial_for_any_solid_tumour_serves_neither_blood_nor_children():
    trials = {
        code: create_bare_trial(title=code) for code in ("thorax", "polyvalente", "hematologie", "pediatrie")
    }
    for code, trial in trials.items():
        trial.tumour_sites.set(get_tumour_site_ids(code))
    create_bare_trial(title="enfants", for_children=True)
    found = {
        site.code: {trial.title for trial in Trial.objects.for_tumour_site(site)}
        for site in TumourSite.objects.filter(code__in=("thorax", "hematologie", "pediatrie"))
    }
    assert found == {
        "thorax": {"thorax", "polyvalente"},
        "hematologie": {"hematologie"},
        "pediatrie": {"pediatrie", "enfants"},
    }


def test_trial_matches_a_text_whose_every_word_it_holds():
    both = create_bare_trial(title="EGFR", criteria="ALK")
    create_bare_trial(title="EGFR")
    assert list(Trial.objects.matching("alk egfr")) == [both]
    assert [Trial.objects.matching(text).count() for text in (" ", "β")] == [2, 0]


def test_typed_site_is_not_listed_from_the_day_that_its_facility_closes():
    trial = create_bare_trial()
    closed = create_facility(closed_on=days_from_today(0))
    closing = create_facility(closed_on=days_from_today(1))
    create_site(trial, "A", organisation=closed, local_status="open")
    listed = {
        create_site(trial, "B", organisation=closed, register_status="open"),
        create_site(trial, "C", organisation=closing, local_status="open"),
    }
    assert set(TrialSite.objects.listed()) == set(TrialSite.objects.recruiting()) == listed


def test_named_site_is_to_match_unless_it_is_closed_with_no_typed_site_going_on_in_its_town():
    trial = create_bare_trial()
    hidden = create_bare_trial(state="hidden")
    create_site(hidden, register_status="open")
    create_site(trial, "", register_status="open")
    create_site(trial, "Décidé", register_status="open", is_matched=True)
    closed = {
        town: create_site(trial, town=town, register_status="closed")
        for town in ("Albi", "Auch", "Foix", "Mende")
    }
    create_site(trial, "Saisi", "Albi", local_status="open", is_matched=True)
    create_site(trial, "Saisi", "Auch", local_status="closed", is_matched=True)
    create_site(hidden, "Saisi", "Foix", local_status="open", is_matched=True)
    going_on = create_site(trial, "Voisin", "Mende", register_status="suspended")
    assert set(TrialSite.objects.to_match()) == {closed["Albi"], going_on}
