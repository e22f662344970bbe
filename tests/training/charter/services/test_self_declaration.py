"""Publication by one person, who declares that no company funds the course."""

from datetime import date

import pytest

from cms.core.dated import today
from tests import factories
from tests.effects import record_effects
from tests.training.charter.services.helpers import TURN
from tests.training.factories import add_funding_line, create_bare_session, create_course, create_funder
from tests.training.rows import EMPLOYER, create_seat, refused, reload, update
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import (
    get_review_reason,
    publish_on_declaration,
    require_review,
)
from training.charter.services.versions import open_version


def test_declaration_publishes_without_the_unread_budget_and_asks_the_speakers(draft, manager):
    update(draft, budget=5000)
    with record_effects() as effects:
        charter = reload(publish_on_declaration(charter=draft, user=manager))
    assert (charter.state, charter.signatory, charter.content["budget"]) == (
        "published",
        "Inès Morel",
        "0.00",
    )
    assert "aucune promotion" in charter.content["commitments"][0][0]
    assert effects.actions[:3] == ["requests.ask", "charter.self_declare", "charter.publish"]
    assert effects.emails == [("charter.interests", "intervenante@exemple.invalid")]
    with refused("est signé"):
        publish_on_declaration(charter=charter, user=manager)


@pytest.mark.parametrize(("years_later", "budget"), [(0, "10000.00"), (1, "0.00")])
def test_declaration_keeps_only_a_budget_that_was_signed_in_its_year(published, years_later, budget):
    line = published.lines.get()
    update(published, received={line.reference: "0.00"})
    year = published.year + years_later
    create_bare_session(published.course, days=(date(published.year + 1, 6, 1) - today()).days)
    charter = open_version(course=published.course, year=year)
    charter.lines.all().delete()
    charter = publish_on_declaration(charter=charter, user=factories.UserFactory(first_name="", last_name=""))
    assert (charter.content["budget"], charter.signatory) == (budget, "un membre de l’équipe")


@pytest.mark.parametrize(("name", "kind"), [("Alpha", "industry"), ("Pfizer", "foundation")])
def test_money_of_a_company_needs_a_signature_whatever_its_kind(draft, manager, name, kind):
    add_funding_line(draft.course, create_funder(name, kind, signed=False))
    with refused("une entreprise y contribue"):
        publish_on_declaration(charter=draft, user=manager)


def test_company_in_the_text_or_paying_a_seat_needs_a_signature(draft):
    create_seat(create_bare_session(draft.course), "Aubry", fee=EMPLOYER | {"billed_to": "Pfizer\nParis"})
    assert get_review_reason(draft) == "Pfizer paie une place"
    update(draft.course, price_note="Offert par les Laboratoires Inconnua")
    assert get_review_reason(draft).endswith("cite Inconnua")


def test_announced_company_needs_a_signature_until_the_funding_form_takes_it_back(draft, manager):
    other = update(latest_charter(create_course("Autre", team=False)), nothing_received=True)
    officer = factories.UserFactory()
    update(draft, nothing_received=True)
    with record_effects() as effects:
        reasons = [
            require_review(charter=draft, has_company=has_company, user=user)
            for has_company, user in ((False, officer), (True, manager), (False, officer))
        ]
    assert reasons == ["", "une entreprise y contribue", "une entreprise y contribue"]
    assert (effects.actions, effects.emails) == (["charter.announce_funding"], [TURN])
    assert (reload(other).nothing_received, get_review_reason(update(draft, nothing_received=True))) == (
        True,
        "",
    )
