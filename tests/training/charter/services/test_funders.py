"""A funder's signature of the charter text, and the change of its kind by two people."""

from datetime import timedelta
from functools import partial

import pytest

from cms.core.dated import today
from tests import factories
from tests.effects import record_effects
from tests.training.factories import add_funding_line, create_funder, get_or_adopt_text
from tests.training.rows import refused, reload, update
from training.charter.models import CharterText, Funder
from training.charter.rules.checksum import compute_checksum
from training.charter.services import funders, texts

DAY = timedelta(days=1)

pytestmark = pytest.mark.django_db


def test_funder_signs_each_adopted_text_once_between_its_adoption_and_today():
    funder = create_funder(signed=False)
    sign = partial(funders.sign_text, funder=funder, signatory=" Claude Petit ", capacity="directrice")
    for text in (None, CharterText.objects.get()):
        with refused("pas adopté"):
            sign(text=text, signed_on=today())
    text = get_or_adopt_text()
    for day in (text.adopted_on - DAY, today() + DAY):
        with refused("comprise entre"):
            sign(text=text, signed_on=day)
    with record_effects() as effects:
        sign(text=text, signed_on=today())
    assert (funder.signatures.get().signatory, effects.actions) == ("Claude Petit", ["charter.funder_signs"])
    with refused("déjà signé"):
        sign(text=text, signed_on=today())
    sign(text=texts.adopt(text=texts.prepare(), on=today(), decision="CA"), signed_on=today())


def test_change_of_kind_needs_a_difference_a_free_siren_and_a_reason():
    funder = Funder.objects.create(name="Alpha", kind="industry", siren="732829320")
    Funder.objects.create(name="Bêta", kind="public", siren="130008048")
    request = partial(
        funders.request_kind_change, funder=funder, kind="foundation", siren="732829320", reason="Erreur"
    )
    for values, words in (
        ({"kind": "industry"}, "a déjà"),
        ({"siren": ""}, "Indiquez"),
        ({"reason": " "}, "Indiquez"),
        ({"siren": "130008048"}, "autre financeur"),
    ):
        with refused(words):
            request(**values)
    with record_effects() as effects:
        request()
    assert (reload(funder).kind, reload(funder).requested_kind, effects.actions) == (
        "industry",
        "foundation",
        ["charter.ask_nature"],
    )


@pytest.mark.parametrize(
    ("agrees", "kind", "action"), [(True, "foundation", "confirm"), (False, "industry", "refuse")]
)
def test_another_user_decides_once_on_the_request_that_they_read(manager, agrees, kind, action):
    funder = update(
        create_funder(signed=False),
        requested_kind="foundation",
        requested_siren="732829320",
        asked_by=manager,
    )
    seen = compute_checksum(funders.get_kind_change_request(funder))
    decide = partial(funders.decide_kind_change, funder=funder, agrees=agrees, expected_checksum=seen)
    with refused("autre personne"):
        decide(user=manager)
    with refused("a changé"):
        decide(expected_checksum="")
    with record_effects() as effects:
        decide(user=factories.UserFactory())
    assert (reload(funder).kind, effects.actions) == (kind, [f"charter.{action}_nature"])
    with refused("Aucune demande"):
        decide()


def test_only_a_signed_charter_ties_the_kind_of_its_funders(published):
    newcomer = add_funding_line(published.course, create_funder("Bêta")).funder
    assert [funders.is_in_signed_charter(funder) for funder in (published.lines.get().funder, newcomer)] == [
        True,
        False,
    ]
