"""The draft of a report: its plan, its chapters and its annexes."""

import pytest
from django.core.files.base import ContentFile

from cms.core.errors import BusinessRuleError
from observatory.indicators.models import Topic
from observatory.models import Chapter, FinanceLine, Report
from observatory.reports.services import reports
from tests.care.factories import days_from_today
from tests.care.helpers import read_fields
from tests.effects import record_effects
from tests.factories import UserFactory, now
from tests.shared_fixtures import shared_fixture

TO_MANAGER = [("observatory.chapter", "rachid@reseau.invalid")]


@shared_fixture
def report(manager):
    return reports.open_report(year=2026)


@pytest.fixture
def chapter(report):
    return report.chapters.get(topic="dcc")


def get_topics(report):
    return list(Chapter.objects.filter(report=report).values_list("topic", flat=True))


def test_report_is_opened_once_and_regains_the_standard_chapters_that_it_lacks(report):
    Chapter.objects.filter(topic__in=("mot", "dcc", "annuaires", "essais")).delete()
    with record_effects() as effects:
        assert reports.open_report(year=2026) == report
    assert (get_topics(report), effects.actions) == (Topic.values, [])


def test_new_report_copies_the_plan_of_the_one_before_without_texts_amounts_or_former_staff(report, manager):
    Report.objects.update(legal_basis="La nôtre")
    Report.objects.create(year=2028)
    FinanceLine.objects.create(report=report, kind="charge", label="Personnel", actual=9)
    report.chapters.filter(topic="mot").update(owner=manager, text="Texte", title="Éditorial")
    report.chapters.filter(topic="reseau").update(owner=UserFactory(), is_included=False)
    Chapter.objects.create(report=report, topic="libre-1", title="Les patients")
    Chapter.objects.create(report=report, topic="libre-2", title="Une erreur", is_included=False)
    with record_effects() as effects:
        following = reports.open_report(year=2027)
    chapters = Chapter.objects.filter(report=following)
    assert get_topics(following) == ["mot", "libre-1", *Topic.values[1:]]
    assert list(chapters.exclude(owner=None).values_list("title", "text")) == [("Éditorial", "")]
    assert chapters.get(is_included=False).topic == "reseau"
    assert list(FinanceLine.objects.filter(report=following).values_list("label", "actual")) == [
        ("Personnel", None)
    ]
    assert (read_fields(following, "legal_basis"), effects.actions) == ("La nôtre", ["wagtail.create"])


def test_chapter_is_added_moved_and_renamed(report, chapter):
    added = Chapter(report=report)
    with record_effects() as effects:
        reports.place_chapter(chapter=chapter, title="Le DCC", after=None)
        reports.place_chapter(chapter=added, title="Les patients", after=chapter)
    assert get_topics(report)[:3] == ["dcc", added.topic, "mot"]
    assert (added.topic[:6], read_fields(chapter, "title")) == ("libre-", "Le DCC")
    assert effects.actions == ["observatory.arrange_chapter", "observatory.add_chapter"]


def test_two_chapters_cannot_have_one_title(chapter):
    with pytest.raises(BusinessRuleError, match="existe déjà"):
        reports.place_chapter(chapter=chapter, title="perspectives", after=None)


def test_chapter_is_left_out_once_and_put_back(chapter):
    with record_effects() as effects:
        for _ in range(2):
            reports.set_chapter_included(chapter=chapter, is_included=False)
        assert Chapter.objects.get(is_included=False) == chapter
        reports.set_chapter_included(chapter=chapter, is_included=True)
    assert read_fields(chapter, "is_included")
    assert effects.actions == ["observatory.leave_out_chapter", "observatory.restore_chapter"]


def test_chapter_is_signed_by_whoever_changes_its_text_or_its_illustrations(chapter, manager):
    table = [{"type": "table", "value": {"caption": "Présents", "cells": "<table></table>", "source": ""}}]
    with record_effects() as effects:
        reports.save_chapter(chapter=chapter, text="<p>Oui.</p>")
        reports.save_chapter(chapter=chapter, text="<p>Oui.</p>", illustrations=table, user=manager)
        reports.save_chapter(chapter=chapter, text="<p>Oui.</p>")
    chapter.refresh_from_db()
    assert (chapter.text, len(chapter.illustrations), chapter.written_by) == ("<p>Oui.</p>", 1, manager)
    assert (effects.actions, effects.emails) == (["observatory.write"] * 2, [])


def test_owner_is_told_only_of_an_assignment_that_somebody_else_changes(chapter, manager):
    def assign(owner, days, user=None):
        with record_effects() as effects:
            reports.save_chapter(
                chapter=chapter, text="", owner=owner, due_on=days_from_today(days), user=user
            )
        return effects.emails

    assert assign(manager, 1, user=manager) == []
    assert assign(manager, 1) == []
    assert assign(manager, 2) == TO_MANAGER
    assert assign(UserFactory(), 2) == []
    assert assign(None, 2, user=manager) == []


@pytest.mark.parametrize(
    ("days", "fields", "is_reminded"),
    [
        (0, {"text": "Le texte proposé"}, True),
        (-14, {"written_at": now()}, True),
        (1, {}, False),
        (-15, {}, False),
        (0, {"text": "Écrit", "written_at": now()}, False),
        (0, {"is_included": False}, False),
    ],
)
def test_owner_of_an_unwritten_chapter_is_reminded_once_it_is_due(report, manager, days, fields, is_reminded):
    Chapter.objects.filter(topic="dcc").update(owner=manager, due_on=days_from_today(days), **fields)
    with record_effects() as effects:
        reports.remind_chapter_owners()
        reports.remind_chapter_owners()
    assert effects.emails == (TO_MANAGER if is_reminded else [])


def test_file_is_attached_once_unless_it_was_withdrawn(report):
    def attach(content):
        reports.attach_annex(report=report, title="Comptes", file=ContentFile(content, "comptes.pdf"))

    with record_effects() as effects:
        for content in (b"%PDF bilan", b"%PDF bilan", b"%PDF annexe"):
            attach(content)
        reports.detach_annex(annex=report.annexes.first())
        attach(b"%PDF bilan")
    assert list(report.annexes.values_list("withdrawn", flat=True)) == [True, False, False]
    with report.annexes.last().file.open("rb") as file:
        assert file.read() == b"%PDF bilan"
    assert [action.removeprefix("observatory.") for action in effects.actions] == [
        "attach", "attach", "detach", "attach",
    ]  # fmt: skip


def test_nothing_is_detached_once_every_annex_is_withdrawn(report):
    withdrawn = report.annexes.create(title="Brouillon", withdrawn=True)
    reports.detach_annex(annex=report.annexes.create(title="Comptes"))
    with pytest.raises(BusinessRuleError, match="pas d’annexe"):
        reports.detach_annex(annex=withdrawn)


def test_report_keeps_its_plan_when_another_is_arranged(report):
    other = Chapter(report=Report.objects.create(year=2025))
    reports.place_chapter(chapter=other, title="Perspectives", after=None)
    assert get_topics(report) == Topic.values
