"""Tests of the announcement of a published version."""

import pytest

from association.people.models import Specialty
from cms.core.errors import BusinessRuleError
from knowledge.guidelines.services.dispatch import dispatch, get_message_audience
from knowledge.models import GuidelineDispatch
from tests import factories
from tests.effects import record_effects
from tests.knowledge.factories import set_state


def test_each_audience_gets_a_version_once_and_each_address_too(published):
    with pytest.raises(BusinessRuleError, match="aucun destinataire"):
        dispatch(lifecycle=published)
    anne, luc = (factories.create_person(email=f"{name}@chu.invalid") for name in ("anne", "luc"))
    factories.create_representative(anne)
    for doctor in (anne, luc):
        doctor.specialties.add(Specialty.objects.get(code="SM54"))
    with record_effects() as effects:
        for audience in ("membres", "ville"):
            dispatch(lifecycle=published, audiences=[audience])
    mailing = GuidelineDispatch.objects.get()
    assert (mailing.recipients, mailing.audiences) == (2, {"membres": 1, "ville": 2})
    assert effects.actions == ["knowledge.dispatch"] * 2
    assert [(row.address, get_message_audience(row)) for row in effects.messages] == [
        ("anne@chu.invalid", "membres"),
        ("luc@chu.invalid", "ville"),
    ]
    with pytest.raises(BusinessRuleError, match="déjà été diffusée"):
        dispatch(lifecycle=published)


def test_guideline_under_revision_is_not_announced(published):
    set_state(published, "under_revision")
    with pytest.raises(BusinessRuleError, match="Seul un référentiel publié"):
        dispatch(lifecycle=published)
