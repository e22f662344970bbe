"""Query counts of pages listing many members, seats and meetings (N+1 check in tests/guards.py)."""

from datetime import date

import pytest
from django.urls import reverse

from association.governance.meetings.services import proxies
from association.governance.models import Body, RuleSet
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.console_helpers import console_url
from tests.association.governance.convocation_helpers import create_account_for, get_convocation_link
from tests.association.governance.factories import (
    create_assembly,
    create_draft_meeting,
    create_mandate,
    create_seat,
    get_participant,
    mark_present,
    move_start_to_now,
)
from tests.public_site import make_site
from tests.queries import count_page_queries
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
MEMBERS = 16
ELECTED = date(2024, 4, 1)


@shared_fixture
def meeting():
    """An assembly about to begin. Half the members are present, each with a proxy and a board seat."""
    make_site()
    assembly_meeting = create_assembly(colleges=["Hôpitaux"], per_college=MEMBERS)
    board = Body.objects.get(kind="board")
    for rank in range(1, MEMBERS, 2):
        holder = get_participant(assembly_meeting, f"Hôpitaux {rank}")
        giver = get_participant(assembly_meeting, f"Hôpitaux {rank + 1}")
        proxies.give_proxy(giver=giver, holder=holder, via="staff")
        board_seat = create_seat(board, f"Siège {rank}", holder.college)
        create_mandate(board_seat, holder.person, organisation=holder.organisation, start_on=ELECTED)
        create_mandate(board_seat, organisation=holder.organisation, start_on=ELECTED, kind="deputy")
        create_seat(board, f"Siège vide {rank}")
        create_draft_meeting(assembly_meeting.body)
        RuleSet.objects.create(
            body=assembly_meeting.body, version=rank + 1, effective_on=f"{2090 + rank}-01-01"
        )
    mark_present(assembly_meeting, *(f"Hôpitaux {rank}" for rank in range(1, MEMBERS, 2)))
    return move_start_to_now(assembly_meeting)


def test_back_office_pages_have_no_n_plus_one_queries(secretary_client, meeting):
    board = Body.objects.get(kind="board")
    draft = meeting.body.meetings.filter(state="draft").first()
    absent = get_participant(meeting, "Hôpitaux 2")
    pages = [
        "/admin/",
        board.get_backoffice_url(),
        meeting.rule_set.get_backoffice_url(),
        *(meeting_action_url(draft, name) for name in ("inspect", "convoquer", "ordre-du-jour")),
        *(meeting_action_url(meeting, name) for name in ("inspect", "relancer")),
        reverse("meeting:reponse", args=[meeting.pk, absent.pk]),
        *(console_url(meeting, name) for name in ("console", "live", "projector")),
    ]
    assert {page: cost for page in pages if (cost := count_page_queries(secretary_client, page)) >= 46} == {}


def test_member_facing_pages_have_no_n_plus_one_queries(client, meeting):
    pages = [get_convocation_link(meeting, f"Hôpitaux {rank}") for rank in (1, 2)]
    client.force_login(create_account_for(get_participant(meeting, "Hôpitaux 1").person))
    pages += ["/espace/", "/espace/instances/"]
    assert {page: cost for page in pages if (cost := count_page_queries(client, page)) >= 30} == {}
