"""The publication of trials."""

import pytest

from care.models import Trial, TrialSite
from care.trials.services import trials
from cms.core.errors import BusinessRuleError
from tests.care.factories import get_tumour_site_ids
from tests.care.helpers import read_fields
from tests.care.trials.factories import create_bare_trial
from tests.effects import record_effects
from tests.factories import today

pytestmark = pytest.mark.django_db
EU = "2024-500001-12-00"


def get_organs(trial):
    return [organ.code for organ in trial.tumour_sites.all()]


def test_typed_trial_is_published_with_its_site_unless_its_number_is_taken():
    def create():
        return trials.create_trial(
            trial=Trial(title="Essai", eu_number=EU),
            tumour_sites=get_tumour_site_ids("thorax"),
            site=TrialSite(name="Centre", local_status="soon"),
            user=None,
        )

    with record_effects() as effects:
        trial = create()
    assert (Trial.objects.public().get(), get_organs(trial)) == (trial, ["thorax"])
    assert list(trial.sites.values_list("status", "local_status_on")) == [("soon", today())]
    assert (effects.actions, effects.emails) == (["care.publish_trial"], [])
    with pytest.raises(BusinessRuleError, match="déjà enregistré"):
        create()


def test_trial_with_an_organ_is_published_once_and_hidden_once():
    create_bare_trial(eu_number=EU, state="hidden")
    trial = create_bare_trial(eu_number=EU)
    with pytest.raises(BusinessRuleError, match="localisations"):
        trials.publish(trial=trial, user=None)
    trial.tumour_sites.set(get_tumour_site_ids("thorax"))
    with record_effects() as effects:
        trials.publish(trial=trial, user=None)
        assert read_fields(trial, "state") == "published"
        with pytest.raises(BusinessRuleError, match="déjà publié"):
            trials.publish(trial=trial, user=None)
        trials.hide(trial=trial, user=None)
        with pytest.raises(BusinessRuleError, match="pas sur le site"):
            trials.hide(trial=trial, user=None)
    assert read_fields(trial, "state") == "hidden"
    assert (effects.actions, effects.emails) == (["care.publish_trial", "care.hide_trial"], [])


def test_confirmation_decides_only_the_chosen_trials_that_still_wait():
    published, hidden, waiting = (create_bare_trial() for _ in range(3))
    decided = create_bare_trial(state="hidden")
    for trial in (published, decided):
        trial.tumour_sites.set(get_tumour_site_ids("thorax"))
    organs = dict.fromkeys((published.pk, decided.pk), get_tumour_site_ids("os"))
    with record_effects() as effects:
        trials.confirm_trials(published=organs, hidden=[hidden.pk], user=None)
    assert [read_fields(trial, "state") for trial in (published, hidden, waiting, decided)] == [
        "published", "hidden", "to-confirm", "hidden",
    ]  # fmt: skip
    assert (get_organs(published), get_organs(decided)) == (["os"], ["thorax"])
    assert (effects.actions, effects.emails) == (["care.publish_trial", "care.hide_trial"], [])


def test_trial_that_has_no_twin_is_published():
    trial = create_bare_trial()
    trial.tumour_sites.set(get_tumour_site_ids("thorax"))
    trials.publish(trial=trial, user=None)
    assert Trial.objects.public().get() == trial
