"""The public register: approved decisions on public items, for the bodies that publish them."""

import pytest

from association.governance.meetings.services import minutes
from association.governance.models import AgendaItem, Body, GovernancePage, RegisterEntry
from association.governance.register.public_decisions import get_erased_candidate_names, pair_with_results
from association.governance.votes.decision_documents import extract_pdf
from association.privacy.services.erasure import erase_person
from cms.core.dated import today
from cms.mail.models import Message
from tests.association.governance import vote_helpers
from tests.association.governance.console_helpers import get_page_text
from tests.association.governance.factories import end_meeting, reload_meeting
from tests.association.governance.test_elections import add_candidate, create_election, hold_round
from tests.association.governance.vote_helpers import (
    build_hand_count,
    hold_show_of_hands,
)
from tests.cms.documents.pdf_parser import parse_pdf
from tests.public_site import add_page, make_site
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
PAGE = "/instances/assemblee-generale/"


def create_register_entry(meeting):
    """Close an open meeting, draft and approve its minutes, and return the register entry."""
    end_meeting(reload_meeting(meeting))
    minutes.draft_minutes(meeting=meeting)
    minutes.approve_minutes(meeting=meeting, on=today())
    return RegisterEntry.objects.get(meeting=meeting)


meeting = shared_fixture(vote_helpers.meeting)


@shared_fixture
def decided(meeting):
    """An assembly that adopted a budget under a public item. Its minutes are not approved yet."""
    add_page(make_site().home, GovernancePage(title="Instances", slug="instances"))
    hold_show_of_hands(meeting, build_hand_count(7, 1))
    AgendaItem.objects.update(audience="everyone")
    Body.objects.update(publishes_decisions=True)
    return meeting


def test_a_decision_is_public_once_its_minutes_are_approved(client, decided):
    assert "Dernières décisions" not in get_page_text(client.get(PAGE))
    entry = create_register_entry(decided)
    page = get_page_text(client.get(PAGE))
    assert "Le budget est adopté." in page
    assert "Adoptée : 7 voix pour, 1 contre" in page and str(entry) in page
    list_response = client.get(f"{PAGE}decisions/")
    assert "Extrait (PDF)" in get_page_text(list_response)
    (decision,) = [row for row, _ in list_response.context["decisions"]]
    assert client.get(f"{PAGE}decisions/{decision.pk}/").content.startswith(b"%PDF")


def test_internal_decisions_are_not_published(client, decided):
    create_register_entry(decided)
    AgendaItem.objects.update(audience="body")
    decision = decided.items.get(resolutions__isnull=False).resolutions.get()
    assert client.get(f"{PAGE}decisions/{decision.pk}/").status_code == 404
    assert "Le budget est adopté" not in client.get(PAGE).text


def test_a_candidate_who_was_erased_is_not_named_to_the_public(decided):
    vote = create_election(decided)
    winner = add_candidate(vote, "Hôpitaux 1")
    loser = add_candidate(vote, "Hôpitaux 2")
    hold_round(vote, Hôpitaux_1=[winner], Hôpitaux_2=[winner], Hôpitaux_3=[loser])
    vote.refresh_from_db()
    assert loser.entered_name in pair_with_results([vote])[0][1]
    Message.objects.all().delete()  # As if the notifications had been sent.
    erase_person(person=loser.person)
    [(_, result_text)] = pair_with_results([vote])
    assert winner.entered_name in result_text and loser.entered_name not in result_text
    assert (
        loser.entered_name
        not in parse_pdf(extract_pdf(vote, hidden=get_erased_candidate_names([vote]))).words
    )
