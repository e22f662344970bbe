"""Validity of a convocation: notice period, who may call the meeting, and a future date."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.governance.meetings.rules.meetings import (
    get_agenda_and_notice_problems,
    get_convener_error,
    get_earliest_second_call,
)
from association.governance.meetings.services import attendance, convocation, proxies, rescheduling
from association.governance.models import AgendaItem, RuleSet
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.factories import (
    create_assembly,
    create_draft_meeting,
    get_participant,
    reload_meeting,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf

DAY = date(2026, 6, 30)
AGENDA = [AgendaItem(kind="patients")]


def get_warnings(*, sent_on, notice_days, on=DAY):
    rules = RuleSet(notice_days=notice_days, notice_article="article 15")
    remarks = get_agenda_and_notice_problems(on=on, sent_on=sent_on, rules=rules, agenda=AGENDA)
    assert not any(remark.blocking for remark in remarks)
    return [remark.text.replace("\u00a0", " ") for remark in remarks]


def test_notice_of_fifteen_days_is_accepted_and_fourteen_gives_a_warning():
    assert get_warnings(sent_on=date(2026, 6, 15), notice_days=15) == []
    assert get_warnings(sent_on=date(2026, 6, 16), notice_days=15) == [
        "Le délai de convocation est de 15 jours (article 15) : il n’en reste que 14. "
        "Reportez la séance au 01/07/2026, ou indiquez le motif de l’urgence en convoquant."
    ]


@given(st.integers(-400, 400), st.integers(0, 60), st.integers(0, 60))
def test_suggested_second_call_date_is_earliest_valid_date(ahead, notice_days, days):
    sent_on = DAY + timedelta(days=ahead)
    earliest = get_earliest_second_call(DAY, days=days, sent_on=sent_on, notice_days=notice_days)
    assert get_warnings(on=earliest, sent_on=sent_on, notice_days=notice_days) == []
    day_before = earliest - timedelta(days=1)
    assert (day_before - DAY).days < days or get_warnings(
        on=day_before, sent_on=sent_on, notice_days=notice_days
    )


def test_a_quarter_of_the_members_may_call_a_meeting_and_one_less_may_not():
    def get_error(requester_count, rules):
        return get_convener_error("members", rules, requester_count=requester_count, members=57)

    assert get_error(15, RuleSet()) is None
    assert "15 sur 57" in get_error(14, RuleSet())
    assert "n’autorisent pas les membres" in get_error(57, RuleSet(callers_numerator=0))


@pytest.mark.django_db
def test_short_notice_needs_a_reason_which_the_convocation_gives(secretary_client):
    meeting = create_assembly(per_college=1, convened=False, in_days=2)
    with pytest.raises(BusinessRuleError, match="indiquez le motif de l’urgence"):
        convocation.convene(meeting=meeting, short_notice_reason=" ")
    url = meeting_action_url(meeting, "convoquer")
    reason = "Réponse attendue par l’ARS"
    assert "Motif de l’urgence" in get_html(secretary_client.get(url))
    secretary_client.post(url, {"short_notice_reason": reason, "signer_name": "Dr Anne Martin"})
    assert reload_meeting(meeting).short_notice_reason == reason
    assert reason in Message.objects.first().text
    assert reason in parse_pdf(secretary_client.get(meeting_action_url(meeting, "convocation")).content).words
    in_time = create_draft_meeting(meeting.body)
    assert "Motif de l’urgence" not in get_html(
        secretary_client.get(meeting_action_url(in_time, "convoquer"))
    )


@pytest.mark.django_db
def test_moved_meeting_keeps_a_reason_only_while_its_notice_is_short():
    meeting = create_assembly(per_college=1)
    for days, recorded in ((-25, "Audit"), (5, "")):
        times = {name: getattr(meeting, name) + timedelta(days=days) for name in ("starts_at", "ends_at")}
        rescheduling.move_meeting(meeting=meeting, short_notice_reason="Audit", **times)
        assert reload_meeting(meeting).short_notice_reason == recorded


@pytest.mark.django_db
def test_meeting_in_the_past_cannot_be_convened():
    meeting = create_assembly(convened=False)
    meeting.rule_set.notice_days = 0
    meeting.rule_set.save()
    type(meeting).objects.update(starts_at=meeting.starts_at - timedelta(days=30, minutes=1))
    with pytest.raises(BusinessRuleError, match="L’heure de la séance est passée"):
        convocation.convene(meeting=meeting)


@pytest.mark.django_db
def test_past_unopened_meeting_refuses_check_in_and_proxies():
    meeting = create_assembly()
    past = timedelta(days=32)
    type(meeting).objects.update(starts_at=meeting.starts_at - past, ends_at=meeting.ends_at - past)
    meeting = reload_meeting(meeting)
    first = get_participant(meeting, "Hôpitaux 1")
    second = get_participant(meeting, "Hôpitaux 2")
    for action in (
        lambda: attendance.record_arrival(participant=first),
        lambda: proxies.give_proxy(giver=first, holder=second, via="staff"),
        lambda: convocation.send_meeting_reminders(meeting=meeting),
    ):
        with pytest.raises(BusinessRuleError, match="La date de cette séance est passée"):
            action()
    assert not first.presences.exists() and not first.given_proxies.exists()
    assert create_draft_meeting(meeting.body).state == "draft"
