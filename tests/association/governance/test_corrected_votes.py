"""A mistaken or contested result is corrected or voted again, and the minutes show both results."""

import pytest
from django.utils import timezone

from association.governance.meetings.services import minutes
from association.governance.models import ItemKind, Resolution
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.rules.tallies import FOR
from association.governance.votes.services import ballots, corrections, counting, resolutions
from cms.core.errors import BusinessRuleError
from tests.association.governance import vote_helpers
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.console_helpers import (
    HTMX,
    console_url,
    get_page_text,
    submit_show_of_hands,
)
from tests.association.governance.factories import end_meeting, reload_meeting
from tests.association.governance.minutes_helpers import get_lines
from tests.association.governance.recount import recount
from tests.association.governance.vote_helpers import (
    build_hand_count,
    cast_member_vote,
    create_resolution,
    hold_show_of_hands,
)
from tests.cms.documents.pdf_parser import parse_pdf
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def words_of_minutes(client, meeting):
    return parse_pdf(client.get(meeting_action_url(meeting, "minutes")).getvalue()).words


def state_of_the_text():
    return Resolution.objects.get().state


meeting = shared_fixture(vote_helpers.meeting)


def test_mistyped_count_can_be_corrected_until_minutes_are_approved(meeting, secretary_client):
    ballot = hold_show_of_hands(meeting, build_hand_count(3, 5))
    correct_url = f"{console_url(meeting, 'correct')}?scrutin={ballot.pk}"
    assert "Corriger les résultats" in get_page_text(secretary_client.get(console_url(meeting)))
    assert "Indiquez le motif de la correction" in get_page_text(
        secretary_client.post(correct_url, {"0-against": "3"}, headers=HTMX)
    )
    same_count = {"0-against": "5", "motif": "Recompté"}
    assert "identiques à ceux déjà enregistrés" in get_page_text(
        secretary_client.post(correct_url, same_count, headers=HTMX)
    )
    assert state_of_the_text() == "rejected", "refused, nothing changed"
    corrected_count = {"0-against": "3", "motif": "Chiffres inversés"}
    assert "Adoptée : 5 voix pour, 3 contre" in submit_show_of_hands(
        secretary_client, correct_url, corrected_count
    )
    assert state_of_the_text() == "adopted"

    minutes.draft_minutes(meeting=end_meeting(reload_meeting(meeting)))
    assert "Corriger les résultats" in get_page_text(
        secretary_client.get(ballot.resolution.get_backoffice_url())
    )
    tie = {"0-against": "4", "motif": "Une main oubliée"}
    assert "ne peuvent plus être départagées" in get_page_text(
        secretary_client.post(correct_url, tie, headers=HTMX)
    )
    secretary_client.post(correct_url, {"0-against": "2", "motif": "Une main de trop"})
    minutes_text = words_of_minutes(secretary_client, meeting)
    assert "la résolution est adoptée par 6 voix pour, 2 contre" in minutes_text
    assert "corrigés (Chiffres inversés) ; résultat initial : Rejetée : 3 voix pour, 5 contre" in minutes_text
    assert "corrigés (Une main de trop) ; résultat initial : Adoptée : 5 voix pour, 3 contre" in minutes_text
    minutes.approve_minutes(
        meeting=meeting, on=timezone.localdate(reload_meeting(meeting).minutes_drafted_at)
    )
    assert "n’est plus modifiable" in get_page_text(
        secretary_client.post(correct_url, corrected_count, headers=HTMX)
    )
    assert "Corriger les résultats" not in get_page_text(
        secretary_client.get(ballot.resolution.get_backoffice_url())
    )


def test_secret_paper_ballot_can_be_recounted_but_not_secret_phone_votes(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True)
    user = UserFactory()
    counting.enter_count(ballot=ballot, tallies=[build_hand_count(3, 5)], user=user)
    ballot = corrections.reopen_count(ballot=ballot, because="Une liasse oubliée")
    assert (ballot.state, state_of_the_text()) == ("counting", "prepared")
    with pytest.raises(BusinessRuleError, match="a déjà un résultat"):
        ballots.cancel_ballot(ballot=ballot, because="Je préfère l’autre")
    ballot = counting.enter_count(ballot=ballot, tallies=[build_hand_count(5, 3)], user=user)
    assert describe_ballot_result(ballot).startswith("Adoptée") and recount(ballot.result_sheet)[1] == []

    by_phone = ballots.open_ballot(resolution=create_resolution(meeting, "Autre"), secret=True, by_phone=True)
    for name in ("Hôpitaux 1", "Hôpitaux 2"):
        cast_member_vote(by_phone, meeting, name, FOR)
    ballots.close_phone_voting(ballot=by_phone)
    by_phone = counting.close_without_manual_count(ballot=by_phone)
    with pytest.raises(BusinessRuleError, match="effacés après le dépouillement : il faut refaire"):
        corrections.reopen_count(ballot=by_phone, because="Un doute")


def test_contested_vote_is_held_again_and_last_result_applies(meeting, secretary_client):
    first = hold_show_of_hands(meeting, build_hand_count(5, 3))
    repeat_url = f"{console_url(meeting, 'open_vote')}?refaire={first.pk}"
    assert "Ce résultat reste au procès-verbal" in get_page_text(secretary_client.get(repeat_url))
    assert "Indiquez le motif" in get_page_text(
        secretary_client.post(repeat_url, {"comment": "mains"}, headers=HTMX)
    )
    contested = {"comment": "mains", "motif": "Deux membres étaient sortis"}
    assert "8 votants" in get_page_text(secretary_client.post(repeat_url, contested, headers=HTMX))
    second = first.resolution.ballots.last()

    ballots.cancel_ballot(ballot=second, because="Ils renoncent")
    assert state_of_the_text() == "adopted", "the first result holds as before"

    secretary_client.post(repeat_url, contested, headers=HTMX)
    second = first.resolution.ballots.last()
    assert state_of_the_text() == "prepared"
    response_text = submit_show_of_hands(
        secretary_client, f"{console_url(meeting, 'count')}?scrutin={second.pk}", {"0-against": "6"}
    )
    assert "Rejetée : 2 voix pour, 6 contre" in response_text and state_of_the_text() == "rejected"
    with pytest.raises(BusinessRuleError, match="pas de résultat à corriger"):
        corrections.repeat_vote(ballot=first, because="Encore")
    minutes.draft_minutes(meeting=end_meeting(reload_meeting(meeting)))
    extract = parse_pdf(
        secretary_client.get(f"/admin/resolution/extrait/{first.resolution_id}/").content
    ).words
    for text in (words_of_minutes(secretary_client, meeting), extract):
        assert "adoptée par 5 voix pour, 3 contre" in text and "rejetée : 2 voix pour, 6 contre" in text
        assert "Ce vote a été refait et n’est plus valable : Deux membres étaient sortis." in text


def test_vote_on_discussion_item_requires_explanation(meeting, secretary_client):
    meeting.items.filter(pk=meeting.current_item_id).update(kind=ItemKind.INFORMATION)
    assert "ce point n’est pas soumis au vote. Soumettre quand même au vote…" in get_page_text(
        secretary_client.get(console_url(meeting))
    )
    allow = console_url(meeting, "text")
    assert "Indiquez le motif de la mise aux voix" in get_page_text(
        secretary_client.post(allow, {"mots": "Le bail est signé.", "motif": " "}, headers=HTMX)
    )
    assert "prêt à être mis aux voix" in get_page_text(
        secretary_client.post(
            allow, {"mots": "Le bail est signé.", "motif": "Le bailleur attend."}, headers=HTMX
        )
    )
    item = reload_meeting(meeting).current_item
    assert item.notes == "Annoncé comme « Information », ce point est mis aux voix : Le bailleur attend."


def test_minutes_flag_unannounced_vote_on_confidential_item(meeting):
    meeting.items.update(kind=ItemKind.INFORMATION)
    resolutions.allow_vote(item=meeting.current_item, because="Le bailleur attend.")
    meeting.items.update(audience=meeting.items.model.Audience.CONFIDENTIAL)
    text = " ".join(get_lines(reload_meeting(meeting)))
    assert "n’annonçait pas de décision" in text
    assert "bailleur" not in text
