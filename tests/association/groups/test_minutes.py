"""Tests of the minutes PDF: content, access and corrections."""

from datetime import date, timedelta

import pytest
from django.core.files.base import ContentFile
from django.db import connection

from association.groups.models import Action, GroupMeeting
from association.groups.services import actions, meetings
from association.groups.services.attendance import take_attendance
from association.groups.services.decisions import record_decisions, save_summary
from association.groups.services.minutes import publish_minutes
from association.privacy.services.erasure import erase_person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.groups.helpers import create_convened_meeting, create_held_meeting, mark_all_attended
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def words(meeting):
    meeting.refresh_from_db()
    return parse_pdf(meeting.issued_documents.last().read())


def test_minutes_contain_attendance_summary_decisions_and_actions():
    meeting = create_held_meeting("Durand", "Petit", title="Réunion de printemps")
    take_attendance(
        meeting=meeting, presences={meeting.invitees.get(person__last_name="Petit").pk: "excused"}
    )
    save_summary(meeting=meeting, summary="Les délais s’allongent.\n#panic() $x$")
    record_decisions(
        meeting=meeting,
        decisions=[("Adopter le référentiel", "consensus"), ("  ", "noted"), ("Écrire à l’ARS", "noted")],
    )
    Action.objects.create(
        group=meeting.group, meeting=meeting, text="Envoyer la lettre", due_on=date(2027, 5, 4),
        owner=meeting.invitees.first().person,
    )  # fmt: skip
    publish_minutes(meeting=meeting)
    pdf = words(meeting)
    assert pdf.tagged
    assert pdf.title.startswith("Réunion de printemps")
    assert "1 présent ; 1 excusé." in pdf.words
    for expected in ("Dominique Durand", "Excusés (1)", "Les délais s’allongent.", "#panic() $x$"):
        assert expected in pdf.words
    assert "1. Adopter le référentiel (Consensus)" in pdf.words
    assert "2. Écrire à l’ARS (Pris acte)" in pdf.words
    assert "Envoyer la lettre" in pdf.words
    assert "04/05/2027" in pdf.words
    assert "Version 1, publiée le" in pdf.words


def test_a_cancelled_meeting_has_no_minutes():
    meeting = create_convened_meeting("Durand")
    meetings.cancel(meeting=meeting, reason="Grève")
    with pytest.raises(BusinessRuleError, match="annulée"):
        publish_minutes(meeting=meeting)


@shared_fixture
def meeting():
    return create_held_meeting("Durand")


def test_correction_requires_description_and_keeps_previous_file(meeting, django_capture_on_commit_callbacks):
    publish_minutes(meeting=meeting)
    meeting.refresh_from_db()
    first = meeting.issued_documents.get().read()
    with pytest.raises(BusinessRuleError, match="indiquez l’objet de la correction"):
        publish_minutes(meeting=meeting, correction=" ")
    with django_capture_on_commit_callbacks(execute=True):
        publish_minutes(meeting=meeting, correction="Le Dr Durand était à distance.")
    pdf = words(meeting)
    assert meeting.minutes_version == 2
    assert "Version 2" in pdf.words
    assert "Correction : Le Dr Durand était à distance." in pdf.words
    assert meeting.issued_documents.get(version=1).read() == first
    assert AuditEntry.objects.for_instance(meeting).filter(action="groups.publish_minutes").count() == 2


def test_editing_notes_or_attendance_marks_minutes_outdated(meeting):
    publish_minutes(meeting=meeting)
    for change in (
        lambda: record_decisions(meeting=meeting, decisions=[("Une décision", "noted")]),
        lambda: save_summary(meeting=meeting, summary="Un résumé"),
        lambda: take_attendance(meeting=meeting, presences={meeting.invitees.get().pk: "remote"}),
    ):
        GroupMeeting.objects.filter(pk=meeting.pk).update(has_outdated_minutes=False)
        change()
        meeting.refresh_from_db()
        assert meeting.has_outdated_minutes
    publish_minutes(meeting=meeting, correction="Tout")
    meeting.refresh_from_db()
    assert not meeting.has_outdated_minutes


def test_adding_or_dropping_action_marks_minutes_outdated(meeting):
    publish_minutes(meeting=meeting)
    owner = meeting.invitees.get().person

    def outdated():
        meeting.refresh_from_db()
        was_outdated = meeting.has_outdated_minutes
        meeting.has_outdated_minutes = False
        GroupMeeting.objects.filter(pk=meeting.pk).update(has_outdated_minutes=False)
        return was_outdated

    fields = {"group": meeting.group, "owner": owner, "due_on": today() + timedelta(days=9)}
    actions.add_action(text="Sans réunion", **fields)
    assert not outdated()
    finished_action = actions.add_action(text="Écrire à l’ARS", meeting=meeting, **fields)
    assert outdated()
    dropped_action = actions.add_action(text="Relire la charte", meeting=meeting, **fields)
    assert outdated()
    actions.finish_action(action=finished_action)
    assert not outdated(), "it was asked for, and still was"
    actions.drop_action(action=dropped_action)
    assert outdated()
    publish_minutes(meeting=meeting, correction="Une action")
    assert f"abandonnée le {today():%d/%m/%Y}" in words(meeting).words


def test_recording_decisions_replaces_previous_ones_in_order(meeting):
    record_decisions(meeting=meeting, decisions=[("Une", "consensus"), ("Deux", "noted")])
    record_decisions(meeting=meeting, decisions=[("Deux", "noted"), ("Trois", "majority")])
    assert [(row.text, row.method, row.order) for row in meeting.decisions.all()] == [
        ("Deux", "noted", 1),
        ("Trois", "majority", 2),
    ]
    with pytest.raises(BusinessRuleError, match="comment"):
        record_decisions(meeting=meeting, decisions=[("Une", "by force")])


def test_audit_log_stores_changed_lines_up_to_5000_characters(meeting):
    for summary in ("Accueil.\nBudget.", "Accueil.\nBudget voté.", "Anne Martin " * 4_000):
        save_summary(meeting=meeting, summary=summary)
    _, corrected, long = (
        entry.values["summary"] for entry in AuditEntry.objects.filter(action="groups.summary").order_by("pk")
    )
    assert corrected == ["Budget.", "Budget voté."]
    assert (long[0], len(long[1])) == ("Accueil.\nBudget voté.", 5_000)


def test_draft_meeting_rejects_decisions_and_summary():
    meeting = factories.create_group_meeting()
    with pytest.raises(BusinessRuleError, match="pas encore convoquée"):
        record_decisions(meeting=meeting, decisions=[("Une", "noted")])
    with pytest.raises(BusinessRuleError, match="pas encore convoquée"):
        save_summary(meeting=meeting, summary="Rien")


def test_minutes_are_in_private_storage(meeting, settings):
    publish_minutes(meeting=meeting)
    meeting.refresh_from_db()
    assert str(settings.MEDIA_ROOT) not in meeting.issued_documents.get().file.path
    assert meeting.issued_documents.get().file.path.startswith(str(settings.PRIVATE_DIR))


def test_pdf_renders_outside_transaction_and_detects_concurrent_edit(monkeypatch):
    meeting = mark_all_attended(create_held_meeting("Durand"))
    transactions = len(connection.atomic_blocks)

    def typeset(*what):
        assert len(connection.atomic_blocks) == transactions
        save_summary(meeting=meeting, summary="Ajouté entre-temps.")
        return b"%PDF"

    monkeypatch.setattr("cms.documents.pdf.compile", typeset)
    with pytest.raises(BusinessRuleError, match="vient d’être modifiée"):
        publish_minutes(meeting=meeting)
    assert publish_minutes(meeting=meeting).minutes_version == 1


def test_erasure_warns_that_published_minutes_keep_name():
    meeting = create_held_meeting("Durand", "Petit")
    publish_minutes(meeting=meeting)
    create_held_meeting("Abel")
    durand = meeting.invitees.get(person__last_name="Durand").person
    assert erase_person(person=durand)["groups.GroupMeeting"] == ["keep", 1]
    publish_minutes(meeting=meeting, correction="Un nom est effacé")
    assert "Durand" not in words(meeting).words


def test_uploaded_minutes_are_not_doubled_outdated_or_replaced_by_an_empty_pdf():
    meeting = create_held_meeting("Durand")
    upload = ContentFile(b"%PDF-1", "cr.pdf")
    publish_minutes(meeting=meeting, upload=upload)
    with pytest.raises(BusinessRuleError, match="déjà le compte rendu"):
        publish_minutes(meeting=meeting, upload=upload)
    with pytest.raises(BusinessRuleError, match="Choisissez le fichier"):
        publish_minutes(meeting=meeting, correction="Une faute")
    meeting = take_attendance(meeting=meeting, presences={meeting.invitees.get().pk: "remote"})
    assert not meeting.has_outdated_minutes
