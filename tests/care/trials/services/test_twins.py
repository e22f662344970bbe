"""Two records of one trial become one."""

import pytest
from wagtail.contrib.redirects.models import Redirect

from care.models import Trial
from care.trials.services.twins import merge_twin
from tests.care.factories import LONG_AGO, days_from_today, get_tumour_site_ids
from tests.care.helpers import read_fields
from tests.care.trials.factories import create_bare_trial, create_site
from tests.effects import record_effects

pytestmark = pytest.mark.django_db
READ = {"register_updated_on": LONG_AGO}


def merge(trial, twin):
    merge_twin(trial=trial, twin=twin, user=None)


@pytest.mark.parametrize(
    ("own", "other", "expected"),
    [
        ({}, {}, ("Essai", "2021-000001-11")),
        ({}, READ, ("Copie", "2021-000001-11")),
        ({}, READ | {"eu_number": "2024-500001-12"}, ("Copie", "2024-500001-12")),
        (READ, READ, ("Essai", "2021-000001-11")),
    ],
)
def test_trial_takes_what_it_lacks_and_the_text_that_only_its_twin_has_from_the_register(
    own, other, expected
):
    trial = create_bare_trial(eu_number="2021-000001-11", summary="Le sien.", **own)
    twin = create_bare_trial(title="Copie", summary="L’autre.", sponsor="Promoteur", **other)
    with record_effects() as effects:
        merge(trial, twin)
    assert Trial.objects.get() == trial
    assert read_fields(trial, "title", "eu_number", "summary", "sponsor") == (
        *expected,
        "Le sien.",
        "Promoteur",
    )
    assert (effects.actions, effects.emails) == (["care.merge_trial"], [])


@pytest.mark.parametrize(
    ("own", "other", "organs"),
    [
        ("published", "published", {"thorax", "os"}),
        ("to-confirm", "published", {"os"}),
        ("published", "to-confirm", {"thorax"}),
    ],
)
def test_trial_is_public_if_either_was_with_the_organs_that_staff_confirmed(site, own, other, organs):
    trial, twin = create_bare_trial(state=own), create_bare_trial(state=other)
    trial.tumour_sites.set(get_tumour_site_ids("thorax"))
    twin.tumour_sites.set(get_tumour_site_ids("os"))
    merge(trial, twin)
    assert {organ.code for organ in Trial.objects.public().get().tumour_sites.all()} == organs
    assert Redirect.objects.exists() is (other == "published")


def test_site_entered_twice_keeps_its_own_details_and_the_later_status():
    trial, twin = create_bare_trial(), create_bare_trial(state="published")
    details = {"phone": "05 36 49 00 01", "closes_on": days_from_today(5)}
    other_details = {"phone": "05 36 49 00 02", "closes_on": days_from_today(9)}
    create_site(trial, "A", local_status="open", local_status_on=LONG_AGO, **details)
    create_site(trial, "B", local_status="open", local_status_on=days_from_today(0))
    for name in "ABC":
        create_site(twin, name, local_status="soon", local_status_on=days_from_today(-1), **other_details)
    merge(trial, twin)
    assert list(trial.sites.values_list("name", "status", "phone", "closes_on")) == [
        ("A", "soon", *details.values()),
        ("B", "open", *other_details.values()),
        ("C", "soon", *other_details.values()),
    ]


def test_stop_of_the_register_reaches_the_sites_of_the_twin():
    trial, twin = create_bare_trial(register_status="TERMINATED", **READ), create_bare_trial()
    create_site(twin, local_status="open")
    merge(trial, twin)
    assert trial.sites.get().status == "closed"
