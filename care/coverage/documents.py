"""The PDF and the spreadsheet of the register of needs, as sent to the health authority."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from datetime import date

from django.db.models import QuerySet

from care.coverage.measures import RegionalCoverage
from care.models import RegionalNeed
from cms.core.dated import today
from cms.core.french import french_date
from cms.documents import exports, pdf
from cms.mail.services import AttachmentFile

COLUMN_HEADINGS = ["Sujet", "Besoin", "Précisions", "Demandé par", "Enregistré le"]
METHOD_DESCRIPTION = (
    "À vol d’oiseau depuis le centre de chaque commune, d’après les annuaires du réseau. Une offre d’une "
    "région voisine ne compte que si elle y est inscrite. Population : INSEE."
)


def open_needs() -> QuerySet[RegionalNeed]:
    """Return the open needs whose topic concerns the health authority."""
    needs = RegionalNeed.objects.filter(closed_on=None, topic__in=RegionalNeed.AUTHORITY_TOPICS)
    return needs.select_related("organisation").order_by("topic", "pk")


def _rows(needs: Iterable[RegionalNeed]) -> list[list[str | date]]:
    return [
        [
            need.get_topic_display(),
            need.title,
            need.description,
            str(need.organisation or "Le réseau"),
            need.noted_on,
        ]
        for need in needs
    ]


def build_spreadsheet(needs: Iterable[RegionalNeed]) -> AttachmentFile:
    return AttachmentFile(
        f"besoins-{today()}.xlsx",
        exports.XLSX_CONTENT_TYPE,
        exports.write_xlsx(COLUMN_HEADINGS, _rows(needs)),
    )


def build_pdf(needs: Iterable[RegionalNeed]) -> AttachmentFile:
    distances = RegionalCoverage().distances()
    parts = [
        (
            "Besoins recensés",
            "",
            COLUMN_HEADINGS,
            [[*row[:-1], french_date(row[-1])] for row in _rows(needs)],
        ),
        ("Bilan par année", "", ["Année", "Sujet", "Enregistrés", "Clos depuis"], count_needs_by_year()),
        ("Part des habitants loin de chaque soin", METHOD_DESCRIPTION, distances.headings, distances.rows),
    ]
    content = {
        "title": "Besoins de la région",
        "about": f"Situation au {french_date(today())}",
        "parts": [dict(zip(("heading", "text", "headings", "rows"), part, strict=True)) for part in parts],
    }
    return AttachmentFile(
        f"besoins-{today()}.pdf", "application/pdf", pdf.compile("cms/documents/tables.typ", content)
    )


def count_needs_by_year() -> list[list[str]]:
    """Return rows of [year, topic, needs recorded, of which closed], latest year first."""
    needs = RegionalNeed.objects.all()
    noted = Counter((need.noted_on.year, need.get_topic_display()) for need in needs)
    closed = Counter((need.noted_on.year, need.get_topic_display()) for need in needs if need.closed_on)
    latest_first = sorted(noted, key=lambda key: (-key[0], key[1]))
    return [
        [str(year), topic, str(noted[year, topic]), str(closed[year, topic])] for year, topic in latest_first
    ]
