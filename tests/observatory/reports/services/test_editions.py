"""Freezing, approving, publishing and verifying an edition."""

from datetime import date, timedelta

import pytest
from django.core.files.base import ContentFile
from django.core.management import CommandError, call_command

from cms.core.errors import BusinessRuleError
from observatory.models import Annex, Chapter, Edition, Indicator, Report
from observatory.reports.services import editions
from observatory.reports.services.reports import attach_annex
from tests.association.governance.row_factories import (
    create_body,
    create_item,
    create_meeting,
    create_resolution,
)
from tests.care.factories import LONG_AGO
from tests.care.helpers import normalise_spaces, read_fields
from tests.cms.documents.pdf_parser import parse_pdf
from tests.effects import record_effects
from tests.factories import now, today
from tests.shared_fixtures import shared_fixture

YEAR = today().year - 1


@shared_fixture
def report():
    """A report of one chapter, one figure and one annex. It lacks its accounts, which is a warning."""
    report = Report.objects.create(year=YEAR)
    Chapter.objects.create(
        report=report, topic="mot", title="Mot", text="[[pps.remis]] plans.", written_at=now()
    )
    Indicator.objects.create(code="pps.remis", label="PPS").values.create(year=YEAR, numerator=96)
    attach_annex(report=report, title="Comptes", file=ContentFile(b"%PDF comptes", "comptes.pdf"))
    return report


@shared_fixture
def edition(report):
    return freeze()


@shared_fixture
def resolution(edition):
    return create_resolution(create_item(create_meeting(create_body("assembly")), audience="everyone"))


def freeze(**options):
    return editions.freeze_edition(**{"kind": "rapport", "year": YEAR, "accepted": True} | options)


def read_pdf(edition):
    with Edition.objects.get(pk=edition.pk).file.open("rb") as file:
        return parse_pdf(file.read())


def test_first_edition_holds_the_figures_in_a_tagged_pdf(edition):
    assert read_fields(edition, "number", "frozen_on", "published_on") == (1, today(), None)
    pdf = read_pdf(edition)
    assert pdf.tagged
    assert "96 plans." in pdf.words


@pytest.mark.parametrize(
    ("text", "options", "message"),
    [
        ("[[pps.remis]] plans.", {"on": LONG_AGO}, "Rien n’a changé"),
        ("[[pps.inconnu]] plans.", {}, "n’existe pas"),
        ("Autre.", {"displayed_version": "avant"}, "vient de changer"),
        ("Autre.", {"accepted": False}, "points signalés"),
        ("Autre.", {}, "corrections apportées"),
    ],
)
def test_freezing_refuses_unchanged_wrong_stale_doubtful_or_unexplained_content(
    edition, text, options, message
):
    Edition.objects.update(published_on=today())
    Chapter.objects.update(text=text)
    with pytest.raises(BusinessRuleError, match=message):
        freeze(**options)


def test_edition_follows_those_of_its_own_kind_and_year(edition, manager):
    Edition.objects.create(kind="tableau", year=YEAR, number=7, content={}, published_on=today())
    Edition.objects.create(kind="rapport", year=YEAR + 1, number=8, content={}, published_on=today())
    Chapter.objects.update(text="Autre.")
    with record_effects() as effects:
        second = freeze(on=date(YEAR + 1, 1, 5), user=manager)
    assert read_fields(second, "number", "frozen_on", "frozen_by") == (2, date(YEAR + 1, 1, 5), manager.pk)
    assert (effects.actions, effects.emails) == (["observatory.freeze"], [])


def test_dashboard_without_a_warning_is_corrected_with_a_reason_alone(report):
    Edition.objects.create(kind="tableau", year=YEAR, number=1, content={}, published_on=today())
    corrected = freeze(kind="tableau", accepted=False, reason="Les PPS.")
    assert read_fields(corrected, "number", "reason") == (2, "Les PPS.")


def test_only_a_later_public_adoption_by_the_assembly_or_the_board_may_approve(edition, resolution):
    meeting = resolution.item.meeting
    create_resolution(resolution.item, state="rejected")
    create_resolution(create_item(meeting, audience="body"))
    create_resolution(create_item(create_meeting(create_body("committee")), audience="everyone"))
    in_reported_year = date(YEAR, 6, 1) - today() + timedelta(days=1)
    create_resolution(create_item(create_meeting(meeting.body, in_reported_year.days), audience="everyone"))
    assert list(editions.get_eligible_resolutions(edition)) == [resolution]


def test_approval_is_printed_in_a_new_pdf_and_the_first_is_kept(edition, resolution):
    with record_effects() as effects:
        editions.approve_edition(edition=edition, resolution=resolution)
    approved = Edition.objects.get(resolution=resolution)
    assert normalise_spaces(approved.approval) in read_pdf(approved).words
    assert [row.reason for row in approved.issued_documents.all()] == ["", "Vote d’approbation"]
    assert editions.get_integrity_error(approved) == ""
    assert (effects.actions, effects.emails) == (["observatory.approve"], [])


@pytest.mark.parametrize("reason", ["published", "sent", "already approved"])
def test_approval_leaves_the_pdf_of_an_edition_that_is(edition, resolution, reason):
    if reason == "published":
        Edition.objects.update(published_on=today())
    elif reason == "sent":
        edition.deliveries.create(to="authority")
    else:
        Edition.objects.update(resolution=resolution)
    editions.approve_edition(edition=edition, resolution=resolution)
    assert read_fields(edition, "resolution", "sha256") == (resolution.pk, edition.sha256)
    assert edition.issued_documents.count() == 1


def test_dashboard_is_not_put_to_a_vote(edition):
    Edition.objects.update(kind="tableau")
    with pytest.raises(BusinessRuleError, match="Seul le rapport"):
        editions.approve_edition(edition=edition, resolution=None)


def test_edition_is_published_and_withdrawn_once_and_not_published_after_its_correction(edition):
    with record_effects() as effects:
        for published, published_on, message in (
            (True, today(), "déjà publiée"),
            (False, None, "pas publiée"),
        ):
            editions.set_published(edition=edition, published=published)
            assert read_fields(edition, "published_on") == published_on
            with pytest.raises(BusinessRuleError, match=message):
                editions.set_published(edition=edition, published=published)
    assert effects.actions == ["observatory.publish_edition", "observatory.withdraw_edition"]
    assert effects.emails == []
    Edition.objects.create(kind="rapport", year=YEAR, number=2, content={}, published_on=today())
    with pytest.raises(BusinessRuleError, match="plus récente"):
        editions.set_published(edition=edition, published=True)


def test_command_detects_a_tampered_edition(edition):
    call_command("verify_editions")
    Edition.objects.update(content=edition.content | {"title": "Autre"})
    with pytest.raises(CommandError, match="1 of 1"):
        call_command("verify_editions")


def test_changed_or_missing_annex_is_detected(edition):
    file = Annex.objects.get().file
    with file.open("wb") as stored:
        stored.write(b"%PDF autre")
    assert editions.get_integrity_error(edition) == "an annex changed"
    file.storage.delete(file.name)
    assert editions.get_integrity_error(edition) == "a file is missing"


def test_digest_ignores_the_date_of_the_figures():
    digests = {
        editions.get_content_digest({"title": "Rapport", "read_on": day}) for day in ("lundi", "mardi")
    }
    assert len(digests) == 1
