"""The convocation as a letter, and the replies that it gets, by college."""

import pytest

from association.governance.meetings.backoffice.forms import ConvocationForm
from association.governance.meetings.backoffice.quorum_bars import build_expected_sections
from association.governance.meetings.convocation_letter import Signer, propose_signer, render_convocation_pdf
from association.governance.meetings.services import answers, convocation, proxies
from association.governance.models import Body
from association.governance.votes.services import resolutions
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.association.governance.factories import (
    create_assembly,
    create_draft_meeting,
    create_mandate,
    create_seat,
    get_participant,
    reload_meeting,
)
from tests.cms.documents.pdf_parser import parse_pdf

pytestmark = pytest.mark.django_db


def test_letter_is_signed_by_the_president_and_keeps_confidential_texts_out():
    link = "https://visio.exemple.invalid/ag"
    meeting = create_assembly(per_college=1, convened=False, mode="mixed", link=link)
    meeting.rule_set.remote_attendance = True
    meeting.rule_set.proxies_article = "23"
    meeting.rule_set.save()
    board = Body.objects.get(kind="board")
    president = factories.create_person(title="mme", first_name="Anne", last_name="Roux")
    mandate = create_mandate(create_seat(board, "Siège 7", office="president"), president)
    public, confidential = meeting.items.filter(kind="decision")[:2]
    resolutions.prepare_resolution(item=public, text="Les comptes sont approuvés.")
    resolutions.prepare_resolution(item=confidential, text="Le litige est clos.")
    meeting.items.filter(pk=confidential.pk).update(audience="confidential")
    item = meeting.items.create(title="Élection du conseil", kind="election")
    election = resolutions.prepare_election(item=item, seats=[create_seat(board, "Siège 12")])
    resolutions.add_candidate(resolution=election, person=factories.create_person(last_name="Candide"))
    convocation.convene(meeting=meeting)
    mandate.delete()

    text = " ".join(parse_pdf(render_convocation_pdf(reload_meeting(meeting))).words.split())
    for expected in (
        "Madame, Monsieur,",
        "Mme Anne Roux Présidente",
        "(article 23 des statuts)",
        "Quelqu’un d’autre vient",
        "Les comptes sont approuvés.",
        "Candide",
    ):
        assert expected in text
    assert link in text.replace(" ", "")
    assert "litige" not in text
    assert "Siège 12" not in text
    assert "Mme Anne Roux" in Message.objects.filter(kind="governance.convocation")[0].text


def test_signer_is_asked_for_once_when_no_president_is_on_file():
    meeting = create_assembly(per_college=1, convened=False)
    assert "signer_name" in ConvocationForm({}, meeting=meeting).errors
    convocation.convene(meeting=meeting, signer_name="Dr Léa Petit", signer_office="Présidente")
    assert propose_signer(create_draft_meeting(meeting.body)) == Signer("Dr Léa Petit", "Présidente")


def test_only_the_college_that_falls_short_is_reminded():
    meeting = create_assembly(per_college=4)
    meeting.rule_set.decision_rules.update(quorum_numerator=1, quorum_denominator=2, quorum_per_college=True)
    meeting = reload_meeting(meeting)
    holder = get_participant(meeting, "Hôpitaux 1")
    absentee = get_participant(meeting, "Libéraux 1")
    answers.record_answer(participant=holder, kind="present", via="link")
    answers.record_answer(participant=absentee, kind="absent", via="link")
    proxies.give_proxy(giver=get_participant(meeting, "Hôpitaux 2"), holder=holder, via="staff")

    (section,) = build_expected_sections(meeting, can_remind=True)
    rows = {row.bar.title: row for row in section.rows}
    figures = {part.label: part.weight for part in rows["Ensemble"].bar.parts}
    assert figures == {"Sur place": 1, "Représentés": 1, "Excusés": 1, "Sans réponse": 5}
    assert not rows["Hôpitaux"].reminder_url
    assert rows["Libéraux"].reminder_url.endswith(f"?college={absentee.college_id}")

    assert convocation.send_meeting_reminders(meeting=meeting, college=absentee.college).queued_count == 3
    with pytest.raises(BusinessRuleError, match="déjà été envoyée"):
        convocation.send_meeting_reminders(meeting=meeting, college=absentee.college)
    assert convocation.send_meeting_reminders(meeting=meeting).queued_count == 2
