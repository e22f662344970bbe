"""The editions and the proposed texts of earlier versions."""

from copy import deepcopy
from importlib import import_module

import pytest
from django.apps import apps

from cms.documents.services import add_version
from observatory.document_kinds import EDITION
from observatory.models import Chapter, Edition
from observatory.reports import rendering
from observatory.reports.content import EditionContent
from observatory.reports.models import compute_edition_checksum
from observatory.reports.services.editions import get_integrity_error
from observatory.reports.services.reports import open_report
from tests.factories import now
from tests.observatory.factories import create_indicator_value, keep_indicators

pytestmark = pytest.mark.django_db
migration = import_module("observatory.migrations.0014_convert_report_contents")
PDF = b"%PDF-1.4 rapport"


def store_edition(number, content, checksum=None):
    edition = Edition(kind="rapport", year=2026, number=number, content=content)
    edition.sha256 = checksum or compute_edition_checksum(content, PDF)
    edition.save()
    add_version(kind=EDITION, record=edition, content=PDF)
    return edition


def test_old_edition_gains_todays_keys_and_keeps_its_pdf_and_its_verdict():
    open_report(year=2026)
    keep_indicators("annonce.acces")
    create_indicator_value("annonce.acces", 2026, 30, 40)
    content = EditionContent("rapport", 2026).serialize()
    old = deepcopy(content)
    del old["other_figures"], old["legend"], old["chapters"][0]["figures"][0]["base"]
    old["chapters"][0]["tables"] = [{"curves": [{"like_for_like": "+2 %"}, {}]}]
    current = store_edition(1, content)
    published = store_edition(2, old).sha256
    store_edition(3, old, checksum="altered")

    migration.convert_editions(apps, None)

    unchanged, converted, altered = Edition.objects.order_by("number")
    assert (unchanged.content, unchanged.sha256) == (content, current.sha256)
    assert [bool(get_integrity_error(edition)) for edition in (converted, altered)] == [False, True]
    assert (unchanged.published_sha256, converted.published_sha256) == ("", published)
    with converted.file.open("rb") as file:
        assert file.read() == PDF
    [chapter] = converted.content["chapters"]
    assert rendering.get_figure_rows(converted.content) == rendering.get_figure_rows(content)
    assert "30 sur 40" in rendering.get_figure_table(chapter, converted.content)["rows"][0][1]
    assert [curve["caption"][-4:] for curve in chapter["tables"][0]["curves"]] == ["+2 %", ""]
    assert converted.content["legend"].endswith(rendering.BREAK_LEGEND)


def test_outlook_that_nobody_wrote_is_emptied():
    text = "<p>En 2027, le réseau poursuivra ses travaux.</p>"
    for year, written_at in ((2025, now()), (2026, None)):
        open_report(year=year).chapters.filter(topic="perspectives").update(text=text, written_at=written_at)
    migration.drop_proposed_outlook(apps, None)
    assert Chapter.objects.get(text=text).report.year == 2025
