"""Seventeen workbooks that secretaries keep, of which seven mislead a reader. All figures are invented."""

from datetime import date, timedelta
from io import BytesIO
from typing import NamedTuple

from openpyxl import Workbook

from tests.observatory import files, valid_workbooks

#: Nine meetings of three boards, with 134 cases.
CASES = (14, 18, 12, 16, 9, 21, 13, 17, 14)


class Shape(NamedTuple):
    """A file, the labels of what its owner answers, and what is then sent."""

    name: str
    content: bytes
    answers: tuple[str, ...] = ()
    cases: int = sum(CASES)
    lines: int = len(CASES)


def write_workbook(sheets: dict[str, list], merged: tuple[str, ...] = ()) -> bytes:
    book = Workbook()
    content = BytesIO()
    book.remove(book.active)
    for title, rows in sheets.items():
        sheet = book.create_sheet(title)
        for row in rows:
            sheet.append(row)
        for cells in merged:
            sheet.merge_cells(cells)
    book.save(content)
    return content.getvalue()


def get_shapes(monday: date) -> list[Shape]:
    """Return the files of the three weeks from `monday`. Two facilities have a breast board."""
    meetings = [
        (monday + timedelta(7 * (rank // 3) + rank % 3), files.TITLES[rank % 3], cases)
        for rank, cases in enumerate(CASES)
    ]
    year = monday.year
    heading = ["Date", "RCP", "Nb de dossiers"]
    two_years = [["Date", "RCP", f"Dossiers {year - 1}", f"Dossiers {year}"]]
    two_years += [[day, title, cases + 5, cases] for day, title, cases in meetings]
    statuses = [["Nom", "Prénom", "Date RCP", "RCP", "Statut de la fiche"]]
    statuses += [
        [files.NAMES[rank % 4], f"Marie {rank}", day, title, "Validée" if rank else "Annulée"]
        for day, title, cases in meetings
        for rank in range(cases + 1)
    ]
    organs = [["Date", "RCP", "Organe", "Nb de dossiers"]]
    organs += [
        [day, title, organ, part]
        for day, title, cases in meetings
        for organ, part in (("Principal", cases - 7), ("Autres", 7))
    ]
    facilities = [heading]
    for name, held in (("Hôpital Nord", meetings[:5]), ("Clinique Sud", meetings[5:])):
        facilities += [[name], *([day, "Sein", cases] for day, _, cases in held)]
        facilities.append([f"Sous-total {name}", None, sum(cases for *_, cases in held)])
    merged = [
        ["Date", *(cell for title in files.TITLES for cell in (title, None))],
        [None, *["Dossiers", "Nouveaux"] * 3],
    ]
    merged += [[day, *[None] * (rank % 3 * 2), cases, 4] for rank, (day, _, cases) in enumerate(meetings)]
    patients = {
        f"{title} {day:%d.%m.%Y}": [
            ["Nom", "Prénom", "Décision"],
            *([files.NAMES[0], f"Marie {rank}", "Chirurgie"] for rank in range(cases)),
        ]
        for day, title, cases in meetings
    }
    totals = [["RCP", "Séances", "Dossiers"], *zip(files.TITLES, (50, 46, 26), (1250, 620, 410), strict=True)]
    readable = {
        "Activité RCP quinzaine.xlsx", "Bilan avec totaux.xlsx", "RCP par semaine.xlsx",
        "Tableau hebdo 3C.xlsx", "cahier des RCP.xlsx", "export activité.csv", "activite_3c.ods",
        "grille RCP.ods", "séances en colonnes.xlsx",
    }  # fmt: skip
    return [
        Shape("deux années.xlsx", write_workbook({"Sheet": two_years}), (f"« Dossiers {year} »",)),
        Shape("statuts.xlsx", write_workbook({"Sheet": statuses}), ("Non",)),
        Shape(
            "organes.xlsx",
            write_workbook({"Sheet": organs}),
            ("Une seule séance : additionner les dossiers",),
        ),
        Shape("établissements.xlsx", write_workbook({"Sheet": facilities})),
        Shape("fusion.xlsx", write_workbook({"Sheet": merged}, ("A1:A2", "B1:C1", "D1:E1", "F1:G1"))),
        Shape("un onglet par séance.xlsx", write_workbook(patients)),
        Shape("bilan annuel.xlsx", write_workbook({"Sheet": totals}), cases=2280, lines=3),
        Shape("liste.xlsx", write_workbook({"Sheet": [heading, *meetings]})),
        *(
            Shape(book.name, book.content, cases=sum(meeting.files for meeting in book.expected), lines=6)
            for book in valid_workbooks.get_workbooks(monday, list(files.TITLES))
            if book.name in readable
        ),
    ]
