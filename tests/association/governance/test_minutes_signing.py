"""The two signatures of the minutes, their versions, and their approval by a vote."""

import pytest
from django.urls import reverse

from association.governance.meetings.services import (
    approvals,
    attendance,
    convocation,
    minutes,
    opening_and_closing,
)
from association.governance.meetings.services.minutes_approval import (
    get_proposed_text,
)
from association.governance.models import Ballot, Meeting, Resolution
from association.governance.votes.decision_documents import extract_pdf
from association.governance.votes.services import resolutions
from association.governance.votes.services.show_of_hands import record_show_of_hands
from association.people.models import Person
from tests import factories
from tests.association.governance.backoffice_helpers import get_meeting_detail, meeting_action_url
from tests.association.governance.convocation_helpers import get_emailed_link
from tests.association.governance.factories import (
    end_meeting,
    get_first_arrived,
    move_start_to_now,
    reload_meeting,
)
from tests.association.governance.test_president import (
    MEMBER,
    PRESIDENT,
    create_board_meeting,
    get_emails,
    read_pdf,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def hold(meeting, text=None, *, against=0, staff=None, after_vote=lambda: None):
    """Hold a meeting that votes on its first item. Anne Roux is secretary, unless `staff` is."""
    convocation.convene(meeting=meeting)
    meeting = move_start_to_now(meeting)
    for name in ("Petit", "Roux"):
        presence = attendance.record_arrival(participant=meeting.participants.get(person__last_name=name))
    opening_and_closing.open_meeting(
        meeting=meeting, chair=get_first_arrived(meeting), secretary=None if staff else presence, user=staff
    )
    item = meeting.items.first()
    resolution = resolutions.prepare_resolution(item=item, text=text or get_proposed_text(item))
    record_show_of_hands(resolution=resolution, against=against)
    after_vote()
    return minutes.draft_minutes(meeting=end_meeting(meeting))


def sign(meeting, subject):
    approvals.approve(
        approval=meeting.approvals.get(subject=subject),
        content_hash=minutes.get_minutes_hash(reload_meeting(meeting)),
    )
    return reload_meeting(meeting)


def get_bytes(file):
    with file.storage.open(file.name) as opened:
        return opened.read()


@shared_fixture
def meeting():
    """A meeting whose chair and secretary have been asked to sign its minutes."""
    return approvals.request_signatures(meeting=hold(create_board_meeting()))


def test_correction_is_a_new_version_and_the_signed_file_is_kept(
    meeting, secretary_client, django_capture_on_commit_callbacks
):
    sign(meeting, "minutes")
    signed = get_bytes(sign(meeting, "secretary").minutes)
    item = meeting.items.first()
    assert secretary_client.get(get_emailed_link(MEMBER)).getvalue() == signed
    decision = Resolution.objects.get()
    extract_url = reverse("resolution:extract", args=[decision.pk])
    assert f'action="{extract_url}"' in secretary_client.get(extract_url, follow=True).text
    assert "Pour extrait certifié conforme." in parse_pdf(secretary_client.post(extract_url).getvalue()).words
    with django_capture_on_commit_callbacks(execute=True):
        meeting = minutes.save_minutes_notes(
            meeting=meeting,
            notes={item.pk: "Un oubli."},
            chair=meeting.chair,
            secretary=meeting.secretary,
        )
    text = read_pdf(meeting.minutes)
    assert "La version 1, signée, a été rectifiée le" in text and "électroniquement" not in text
    extract = parse_pdf(extract_pdf(Resolution.objects.get())).words
    assert "un projet (version 2)" in extract and "Pour extrait" not in extract
    told = [email.address for email in get_emails("minutes") if "ne font plus foi" in email.text]
    assert sorted(told) == [PRESIDENT, MEMBER]
    query = f"?remplace={meeting.replaced_minutes.get().pk}"
    assert query in secretary_client.get(meeting.get_backoffice_url()).text
    assert secretary_client.get(meeting_action_url(meeting, "minutes") + query).getvalue() == signed
    assert "Atteint" in get_meeting_detail(secretary_client, meeting)


def edit_notes(meeting):
    item = meeting.items.first()
    notes = {item.pk: "Un oubli."}
    return minutes.save_minutes_notes(
        meeting=meeting, notes=notes, chair=meeting.chair, secretary=meeting.secretary
    )


def test_half_signed_minutes_of_an_earlier_wording_say_at_once_to_sign_on_paper(meeting, secretary_client):
    assert not approvals.get_signature_refusal(sign(meeting, "minutes"))
    request = approvals.request_approval(meeting=meeting, subject="secretary")
    Meeting.objects.update(minutes_hash="earlier wording", signed_hash="earlier wording")
    page = secretary_client.get(meeting_action_url(meeting, "faire-signer"), follow=True)
    assert page.redirect_chain and "À recueillir sur papier" in page.text
    assert "joindre l’exemplaire signé" in secretary_client.get(approvals.ApprovalLink(request).path).text


def test_employee_reads_on_the_form_the_text_to_sign(secretary_client):
    meeting = hold(create_board_meeting(), staff=factories.UserFactory(first_name="Odile", last_name="Marty"))
    former = minutes.get_minutes_hash(meeting)
    Person.objects.filter(last_name="Roux").update(last_name="Autrenom")
    url = meeting_action_url(meeting, "signer")
    for page in (secretary_client.get(url), secretary_client.post(url, {"content_hash": former})):
        assert "Autrenom" in get_html(page)
        assert minutes.get_minutes_hash(reload_meeting(meeting)) in page.text


def test_corrected_version_is_a_draft_that_gathers_its_reasons_until_it_is_signed(meeting, secretary_client):
    sign(meeting, "minutes")
    sign(meeting, "secretary")
    former_link = approvals.ApprovalLink(meeting.approvals.get(subject="minutes")).path
    page = secretary_client.get(
        reverse("console:correct", args=[meeting.pk], query={"scrutin": Ballot.objects.get().pk})
    )
    assert "annule les signatures" in get_html(page)
    edit_notes(meeting)
    assert "rectifié" in get_html(secretary_client.get(former_link))
    for _ in range(2):
        meeting = minutes.draft_minutes(meeting=meeting, reason="correction d’un vote")
    first, second = meeting.replaced_minutes.get().reason.split(" ; ")
    assert first.startswith("modification du point") and second == "correction d’un vote"
    assert "version 2 (projet" in read_pdf(meeting.minutes) and second in read_pdf(meeting.minutes)
    assert "(projet" not in read_pdf(sign(approvals.request_signatures(meeting=meeting), "minutes").minutes)
