"""The president's approvals, the electronic signature, and the distribution of the minutes."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from association.governance.meetings.services import (
    agendas,
    approvals,
    attendance,
    convocation,
    minutes,
    opening_and_closing,
)
from association.governance.models import Mandate
from association.people.models import Person
from cms.core.dated import today
from cms.mail.models import Message
from tests import factories
from tests.association.governance.backoffice_helpers import get_meeting_detail, meeting_action_url
from tests.association.governance.convocation_helpers import create_account_for, get_emailed_link
from tests.association.governance.factories import (
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
    move_start_to_now,
    reload_meeting,
    start_meeting,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
PRESIDENT = "petit@exemple.invalid"
MEMBER = "roux@exemple.invalid"


def create_board_meeting():
    """Create a draft meeting of a board made of Anne Petit, its president, and Anne Roux."""
    board = create_bodies()["board"]
    for name, office, email in (("Petit", "president", PRESIDENT), ("Roux", "", MEMBER)):
        person = factories.create_person(first_name="Anne", last_name=name, email=email)
        create_mandate(create_seat(board, f"Siège de {name}", office=office), person)
    return create_draft_meeting(board)


def hold_meeting(meeting, chair="Petit"):
    """Hold the meeting with one attendee, who chairs it, and generate its minutes."""
    convocation.convene(meeting=meeting)
    meeting = move_start_to_now(meeting)
    attendance.record_arrival(participant=meeting.participants.get(person__last_name=chair))
    meeting = start_meeting(meeting)
    meeting.items.update(notes="Aucune remarque.")
    return minutes.draft_minutes(meeting=opening_and_closing.close_meeting(meeting=meeting))


def sign(meeting):
    approval = approvals.request_approval(meeting=meeting, subject="minutes")
    approvals.approve(approval=approval, content_hash=minutes.get_minutes_hash(reload_meeting(meeting)))
    return reload_meeting(meeting)


def read_pdf(file):
    with file.open("rb"):
        return parse_pdf(file.read()).words


def get_emails(kind):
    return Message.objects.filter(kind=f"governance.{kind}").order_by("pk")


def test_president_asks_for_changes_then_approves_agenda(meeting, secretary_client):
    phone = Client()
    for _ in range(2):
        secretary_client.post(meeting_action_url(meeting, "faire-valider"))
    assert get_emails("approval_request").count() == 1
    path = get_emailed_link(PRESIDENT)
    former_hash = phone.get(path).context["content_hash"]
    phone.post(path, {"comment": "Ajoutez le bail."})
    assert "Ajoutez le bail." in get_emails("approval_answer").get().text
    assert "Ajoutez le bail." in get_meeting_detail(secretary_client, meeting)

    agendas.add_item(meeting=meeting, title="Bail", kind="decision")
    page = phone.post(path, {"content_hash": former_hash}, follow=True)
    assert "vient d’être modifié" in get_html(page)
    for _ in range(2):
        phone.post(path, {"content_hash": page.context["content_hash"]})
    assert get_emails("approval_answer").count() == 2
    assert "Ordre du jour validé par Anne Petit" in get_meeting_detail(secretary_client, meeting)
    agendas.add_item(meeting=meeting, title="Divers")
    assert "mais modifié depuis" in get_meeting_detail(secretary_client, meeting)


@shared_fixture
def meeting():
    return create_board_meeting()


def test_agenda_link_opens_no_minutes_and_ends_when_president_leaves(meeting, client):
    approval = approvals.request_approval(meeting=meeting, subject="agenda")
    token = approvals.ApprovalLink(approval).token
    hold_meeting(meeting)
    assert client.get(reverse("governance_approval_minutes", args=[token])).status_code == 404
    assert approvals.ApprovalLink.load(token)
    Person.objects.filter(pk=approval.person_id).update(departed_on=today())
    assert approvals.get_president(meeting.body) is None
    assert approvals.ApprovalLink.load(token) is None


def test_signature_is_main_action_until_it_is_given(meeting, secretary_client):
    meeting = hold_meeting(meeting)
    page = secretary_client.get(meeting.get_backoffice_url())
    assert page.context["primary_action"]["label"] == "Faire signer le procès-verbal"
    assert "Date et signature" not in read_pdf(sign(meeting).minutes)
    assert "Faire signer" not in get_meeting_detail(secretary_client, meeting)
    assert "signé, à approuver" in get_html(secretary_client.get(reverse("wagtailadmin_home")))


def test_chair_reads_minutes_on_page_and_as_pdf(meeting, client):
    approvals.request_approval(meeting=hold_meeting(meeting), subject="minutes")
    page = client.get(get_emailed_link(PRESIDENT))
    assert "Aucune remarque." in get_html(page)
    assert "Aucune remarque." in parse_pdf(client.get(page.context["minutes_url"]).getvalue()).words


def test_staff_replace_forwarded_link_to_minutes(meeting, client, secretary_client):
    meeting = sign(hold_meeting(meeting))
    forwarded = get_emailed_link(MEMBER)
    member = meeting.participants.get(person__last_name="Roux")
    secretary_client.post(meeting_action_url(meeting, "remplacer-un-lien"), {"participant": member.pk})
    assert client.get(forwarded).status_code == 404
    assert client.get(get_emailed_link(MEMBER)).getvalue().startswith(b"%PDF")


def test_president_finds_requests_and_pending_decisions_in_personal_area(meeting, client):
    approval = approvals.request_approval(meeting=meeting, subject="agenda")
    for text, audience, done_on in (
        ("Signer le bail.", "body", None),
        ("Acheter un écran.", "body", today()),
        ("Recruter.", "confidential", None),
    ):
        meeting.items.create(title="Décision", audience=audience).resolutions.create(
            text=text, state="adopted", due_on=today() - timedelta(days=1), done_on=done_on
        )
    client.force_login(create_account_for(approval.person))
    assert "Ordre du jour à valider" in get_html(client.get(reverse("espace_home")))
    page = client.get(reverse("espace_governance"))
    assert [decision.text for decision in page.context["decisions"]] == ["Signer le bail."]
    assert "En retard" in get_html(page)
    assert not approvals.get_decisions_to_carry_out(Mandate.objects.get(seat__office="").person)
