"""Browser tests of the reader of activity files. `make drill-gate` reads every generated file."""

import json
import os
from collections import Counter
from datetime import date
from itertools import islice
from pathlib import Path
from urllib.parse import parse_qs, unquote_plus

import pytest
from playwright.sync_api import expect

from benchmarks.measuring import progress
from cms.backoffice.roles import Role
from observatory.activity.rules import first_day, get_fortnight
from observatory.models import MeetingCount
from tests.care import factories as care_factories
from tests.observatory import ambiguous_workbooks, files, valid_workbooks
from tests.observatory import factories as observatory_factories
from tests.public_site import make_territory

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
SAMPLE_STEP = 1 if os.environ.get("FULL_DRILL") else 23
#: Simulates dropping a file on the page.
DROP = """([name, bytes]) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
  document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
}"""
#: Answers every question, as a careless user would.
ANSWER_ALL = """(position) => {
  const open = ".reader__question--open, #reader-grid :is(select, [type=date], [aria-label^=Dossiers])";
  for (let turn = 0; turn < 200; turn++) {
    const field = [...document.querySelectorAll(open)].find((candidate) => !candidate.value);
    if (!field) return;
    if (field.matches("fieldset")) [...field.elements].at(position).click();
    else {
      field.value = field.options?.[1].value ?? (field.type === "date" ? "2026-11-02" : "1");
      field.dispatchEvent(new Event("input"));
    }
  }
}"""


@pytest.fixture
def centre(site):
    make_territory()
    return care_factories.create_centre()


def choose(page, name, content):
    payload = {"name": name, "mimeType": "application/octet-stream", "buffer": content}
    page.get_by_label("Fichier d’activité").set_input_files(payload)
    expect(page.locator("#reader [aria-busy]")).to_have_count(0)


def answer_questions(page, *labels):
    """Answer each open question in turn, and check that nothing could be sent before and none is left."""
    questions = page.locator(".reader__question--open")
    for label in labels:
        assert page.is_disabled("#reader-submit"), label
        questions.first.get_by_label(label, exact=True).click()
    assert questions.all_inner_texts() == []


def submit_and_stay(page):
    """Click « Continuer » without leaving the page, and return (rows sent, the server's answer)."""
    if not (page.is_visible("#reader-submit") and page.is_enabled("#reader-submit")):
        return [], ""
    page.route("**/deposer/", lambda route: route.fulfill(status=204), times=1)
    with page.expect_request("**/deposer/") as sent:
        page.locator("#reader-submit").dispatch_event("click")
    fields = parse_qs(sent.value.post_data)
    assert fields.keys() == {"csrfmiddlewaretoken", "counts"}
    answer = page.request.post(page.url, form={name: value for name, (value,) in fields.items()})
    assert answer.status != 429, "The server did not read the counts."
    return json.loads(fields["counts"][0]), answer.text()


def test_raw_export_is_counted_in_the_page_and_answers_are_remembered(
    centre, open_page_as_user, assert_accessible
):
    digestive = observatory_factories.create_board("RCP digestive", centre)
    breast = observatory_factories.create_board("RCP sein", centre)
    page = open_page_as_user(care_factories.create_secretary(centre))
    page.goto("/espace/activite/")
    page.get_by_role("link", name="Transmettre l’activité des RCP").click()
    choose(page, *files.build_raw_export(form=files.as_xlsx))
    expect(page.get_by_text("Il reste 2 lignes à compléter")).to_be_visible()
    assert_accessible(page, fits=True)
    page.get_by_label("TUBE").select_option(str(digestive.pk))
    page.get_by_role("button", name="Continuer").click()
    expect(page.get_by_text("30 dossiers en 4 séances, pour 2 RCP")).to_be_visible()

    page.goto("/espace/activite/deposer/")
    name, content = files.build_raw_export(36, lambda rows: files.as_csv(rows, encoding="cp1252"))
    page.evaluate(DROP, [name, list(content)])
    expect(page.get_by_text("36 dossiers, pour 2 RCP")).to_be_visible()
    page.get_by_role("button", name="Continuer").click()
    expect(page.get_by_text("36 dossiers en 4 séances, pour 2 RCP")).to_be_visible()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Enregistrer ces chiffres").click()
    expect(page.get_by_text("les chiffres sont enregistrés")).to_be_visible()
    counts = MeetingCount.objects.filter(board=breast).values_list("cases", "first_presentations", "quorums")
    assert list(counts) == [(12, 3, 1)] * 2


def test_offline_counter_cannot_connect_and_its_file_and_the_template_are_read(
    centre, open_page_as_role, chromium, assert_accessible, tmp_path
):
    observatory_factories.create_board("RCP sein", centre)
    page = open_page_as_role(Role.OBSERVATORY_MANAGER)
    page.goto("/admin/extract/deposer/")
    (tmp_path / "compteur.html").write_bytes(page.request.get("/admin/extract/compteur/").body())
    with chromium.new_context(locale="fr-FR") as context:
        counter = context.new_page()
        counter.goto((tmp_path / "compteur.html").as_uri())
        choose(counter, *files.build_raw_export(form=files.as_xlsx))
        counter.get_by_label("TUBE").select_option("ignored")
        assert_accessible(counter, fits=True)
        with counter.expect_download() as download:
            counter.get_by_role("button", name="Enregistrer le fichier de totaux").click()
        totals = download.value.path().read_bytes()
        fetch = "url => fetch(url, { mode: 'no-cors' }).then(() => 'sent', () => 'forbidden')"
        assert counter.evaluate(fetch, page.url) == "forbidden"
    assert files.find_patient_traces([("totals", totals.decode())]) == []
    choose(page, "totaux.csv", totals)
    assert_accessible(page, fits=True)
    assert [(row["cases"], row["first_presentations"]) for row in submit_and_stay(page)[0]] == [(10, 3)] * 2

    headings, line = page.request.get(f"{page.url}?modele").text().splitlines()
    choose(page, "modele.csv", f"{headings}\n03/11/2026{line};oui;18;7;5;3;15;6;oui".encode())
    (row,), _ = submit_and_stay(page)
    measures = (
        "held",
        "cases",
        "first_presentations",
        "new_patients",
        "recorded",
        "discussed",
        "physicians",
        "quorum",
    )
    assert [row[name] for name in measures] == [1, 18, 7, 5, 3, 15, 6, 1]


HONEST_ANSWERS = {
    "Un onglet par RCP.xlsx": ["Non, il résume des chiffres déjà lus"],
    "STATS RCP (copie).xlsx": ["« DOSSIERS PRESENTES »"],
    "Indicateurs 3C.xlsx": ["« Dossiers Total »"],
}


def test_twenty_honest_workbooks_are_read_exactly(centre, open_page_as_role):
    boards = {title: observatory_factories.create_board(title, centre).pk for title in files.TITLES}
    page = open_page_as_role(Role.OBSERVATORY_MANAGER)
    page.goto("/admin/extract/deposer/")
    # Some files write no year, so they must be recent.
    monday = first_day(get_fortnight(date.fromisoformat(page.evaluate("getToday()"))) - 2)
    for workbook in valid_workbooks.get_workbooks(monday, list(boards)):
        choose(page, workbook.name, workbook.content)
        answer_questions(page, *HONEST_ANSWERS.get(workbook.name, ()))
        for name, title in workbook.aliases.items():
            page.get_by_label(name).select_option(str(boards[title]))
        rows, answer = submit_and_stay(page)
        read = {
            (row["day"], row["board"]): (
                row.get("cases"),
                row.get("new_patients", row.get("first_presentations")),
                row.get("physicians"),
            )
            for row in rows
            if row.get("held") != 0
        }
        expected = {(str(day), boards[title]): tuple(counts) for day, title, *counts in workbook.expected}
        assert read == expected, workbook.name
        assert f"{sum(meeting.files for meeting in workbook.expected)} dossiers" in answer, workbook.name


def test_seventeen_shapes_give_the_right_total_or_a_question(centre, open_page_as_role):
    for title in files.TITLES[::2]:
        observatory_factories.create_board(title, centre)
    for month in range(1, 13):  # Numbers of departments, which the date in a sheet's name must not match.
        observatory_factories.create_board(
            "RCP thorax", centre, care_factories.create_facility(display_name=f"Institut du {month:02}")
        )
    north = observatory_factories.create_board(
        "RCP sein", centre, care_factories.create_facility(display_name="Hôpital Nord")
    )
    south = observatory_factories.create_board(
        "RCP sein de recours", centre, care_factories.create_facility(display_name="Clinique Sud")
    )
    page = open_page_as_role(Role.OBSERVATORY_MANAGER)
    page.goto("/admin/extract/deposer/")
    monday = first_day(get_fortnight(date.fromisoformat(page.evaluate("getToday()"))) - 3)
    shapes = ambiguous_workbooks.get_shapes(monday)
    assert len(shapes) == 17
    for shape in shapes:
        choose(page, shape.name, shape.content)
        answer_questions(page, *shape.answers)
        if shape.name == "bilan annuel.xlsx":
            assert page.is_disabled("#reader-submit")
            page.fill("#reader-from", f"{monday.year - 1}-01-01")
            page.fill("#reader-until", f"{monday.year - 1}-12-31")
        rows, answer = submit_and_stay(page)
        assert (sum(row["cases"] for row in rows), len(rows)) == (shape.cases, shape.lines), shape.name
        assert f"{shape.cases} dossiers" in answer.replace("\u202f", ""), shape.name
        if shape.name == "établissements.xlsx":
            assert Counter(row["board"] for row in rows) == {north.pk: 5, south.pk: 4}
    assert files.find_patient_traces([("storage", page.evaluate("JSON.stringify(localStorage)"))]) == []


def test_name_shared_by_two_facilities_is_never_given_to_one_in_silence(centre, open_page_as_user):
    north, south = (
        observatory_factories.create_board(
            "RCP urologie", centre, care_factories.create_facility(display_name=name)
        ).pk
        for name in ("Hôpital Nord", "Clinique Sud")
    )
    page = open_page_as_user(care_factories.create_secretary(centre))
    page.goto("/espace/activite/deposer/")
    lines = "RCP;Date;Dossiers;Nvx;Médecins;Quorum\n{}Uro;07/01/2025;14;5;4;oui\n{}Uro;09/01/2025;13;5;4;oui"
    for heading, answers in (("Etab.", []), ("Où", ["« Où »"])):
        choose(page, "a.csv", f"{heading};{lines.format('Nord;', 'Sud;')}".encode())
        answer_questions(page, *answers)
        assert [row["board"] for row in submit_and_stay(page)[0]] == [north, south]
    assert page.locator(".reader__grid").evaluate("grid => grid.scrollWidth <= grid.clientWidth")

    # Without a column for the facility, a line corrected by hand keeps the name from being remembered.
    choose(page, "a.csv", lines.format("", "").encode())
    page.get_by_label("« Uro »").select_option(str(north))
    page.get_by_label("RCP, séance 2").select_option(str(south))
    submit_and_stay(page)
    choose(page, "b.csv", lines.format("", "").encode())
    expect(page.get_by_text("Il reste 2 lignes à compléter")).to_be_visible()


def test_grid_is_corrected_before_and_after_the_preview(centre, open_page_as_user, assert_accessible):
    digestive = observatory_factories.create_board("RCP digestive", centre)
    breast = observatory_factories.create_board("RCP sein", centre)
    page = open_page_as_user(care_factories.create_secretary(centre))
    page.goto("/espace/activite/deposer/")
    lines = [
        "Date;RCP;Dossiers",
        "07/01/2025;Sein;9",
        "14/01/2025;Sein;12 (+3)",
        "le 32;Sein;5",
        "21/01/2025;Sein;8",
    ]
    choose(page, "activite.csv", "\n".join(lines).encode())
    expect(page.get_by_text("Il reste 2 lignes à compléter")).to_be_visible()
    page.get_by_label("RCP, séance 1").select_option(str(digestive.pk))
    page.get_by_label("Dossiers, séance 2").fill("15")
    page.get_by_label("Date, séance 3").fill("2025-01-16")
    page.get_by_role("button", name="Retirer").nth(3).click()
    page.get_by_role("button", name="Ajouter une séance").click()
    page.get_by_label("Date, séance 5").fill("2025-01-14")
    page.get_by_label("Dossiers, séance 5").fill("7")
    expect(page.get_by_text("a déjà une ligne à cette date")).to_be_visible()
    assert_accessible(page, fits=True)
    page.get_by_label("Date, séance 5").fill("2025-01-17")
    page.get_by_role("button", name="Continuer").click()
    page.get_by_role("button", name="Corriger les lignes").click()
    page.get_by_label("Dossiers, séance 1").fill("10")
    for name in ("Continuer", "Enregistrer ces chiffres"):
        page.get_by_role("button", name=name).click()
    expect(page.get_by_text("les chiffres sont enregistrés")).to_be_visible()

    page.goto("/espace/activite/deposer/")
    page.get_by_role("button", name="Saisir les nombres à la main").click()
    page.get_by_label("RCP, séance 1").select_option(str(digestive.pk))
    page.get_by_label("Date, séance 1").fill("2025-01-09")
    page.get_by_label("Dossiers, séance 1").fill("10")
    page.get_by_role("button", name="Continuer").click()
    page.get_by_label("Oui, ne garder que celle du 09/01/2025").check()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Enregistrer ces chiffres").click()
    expect(page.get_by_text("les chiffres sont enregistrés")).to_be_visible()
    saved = MeetingCount.objects.current().order_by("on").values_list("board", "on__day", "cases")
    assert list(saved) == [(digestive.pk, 9, 10), (breast.pk, 14, 15), (breast.pk, 16, 5), (breast.pk, 17, 7)]


#: (CSV text, the (day, cases, physicians) that are sent, a text that is shown, then the answers to give).
MISLEADING_FILES = [
    (
        "Date;RCP;Nom;Prénom\n07/01/2025;Sein;A;B\n;;C;D\n;;E;F",
        [("2025-01-07", 3, None)],
        "",
        "Oui, avec la séance du dessus",
    ),
    (
        "Date;RCP;Dossiers\n07/01/2025;Sein;9\n;;9",
        [("2025-01-07", 9, None)],
        "ligne 3 (9 dossiers)",
        "Non : total ou remarque",
    ),
    (
        "Date;RCP;Dossiers\n07/01/2025;Sein;9\n07/01/2025;Sein;9",
        [("2025-01-07", 9, None)],
        "",
        "Oui, ne les compter qu’une fois",
    ),
    (
        "Date;RCP;Effectif;Salle\n07/01/2025;Sein;9;12",
        [("2025-01-07", 9, None)],
        "non transmis : « Salle »",
        "« Effectif »",
    ),
    (
        "Activité du 01/01/2025 au 31/12/2025\nDate;RCP;Dossiers\n09/09;Sein;4\n16/12;Sein;5",
        [("2025-09-09", 4, None), ("2025-12-16", 5, None)],
        "Année supposée",
    ),
    ("Mis à jour le 15/12/2025\nDate;RCP;Dossiers\n07/01;Sein;4", [("2025-01-07", 4, None)], "2025"),
    ("Bilan 2025\nDate;RCP;Dossiers\n31/12;Sein;4", [("2025-12-31", 4, None)], "2025"),
    (
        "Date;RCP;Dossiers;Médecins\n07/01/2025;Sein;14;congés Dr X",
        [("2025-01-07", 14, None)],
        "non reconnue",
    ),
    (
        "Date;RCP;Prénom;Statut\n07/01/2025;Sein;A;Présenté\n07/01/2025;Sein;B;Annulé\n07/01/2025;Sein;C;Reporté",
        [("2025-01-07", 1, None)],
        "lignes 3, 4",
        "Non",
        "Non",
    ),
    ("Date;RCP;Enregistrés;Discutés\n07/01/2025;Sein;3;4", [("2025-01-07", 7, None)], ""),
    ("Date;RCP;Nombre de patients présents;Médecins\n07/01/2025;Sein;14;5", [("2025-01-07", 14, 5)], ""),
    (
        "Date;RCP;Nouveaux dossiers;Anciens dossiers\n07/01/2025;Sein;14;2",
        [("2025-01-07", 16, None)],
        "",
        "« Anciens dossiers » + « Nouveaux dossiers »",
    ),
    *(
        (
            f"Date;RCP;Nouveaux dossiers;{heading}\n07/01/2025;Sein;5;9",
            [("2025-01-07", 14, None)],
            f"comptés d’après « {heading} » + « Nouveaux dossiers »",
            f"« {heading} » + « Nouveaux dossiers »",
        )
        for heading in ("Dossiers représentés", "Représentés", "Déjà discutés")
    ),
    *(
        (
            f"Date RCP;RCP;{heading};Traitement\n07/01/2025;Sein;{first};Chirurgie\n"
            f"07/01/2025;Sein;{again};Radiothérapie\n07/01/2025;Sein;B2;Chirurgie\n14/01/2025;Sein;B2;Suivi",
            [("2025-01-07", 2, None), ("2025-01-14", 1, None)],
            f"4 lignes, 3 {noun}s",
            f"3 dossiers : un par {noun}",
        )
        for heading, first, again, noun in (
            ("N° fiche", "A1", "A1", "numéro"),
            ("Identifiant de la fiche", "A1", "", "numéro"),
            ("Patient", "A1", "a1", "patient"),
        )
    ),
    (
        "Date RCP;RCP;IPP\n07/01/2025;Sein;A1\n07/01/2025;Sein;A1",
        [("2025-01-07", 2, None)],
        "un dossier par ligne",
        "2 dossiers : un par ligne",
    ),
    (
        "Date;RCP;Dossiers\n07/01/2025;Sein;12\n14/01/2025;Sein;26\n21/01/2025;Sein;37",
        [("2025-01-07", 12, None), ("2025-01-14", 14, None), ("2025-01-21", 11, None)],
        "Nombres cumulés",
        "Oui, retirer de chaque nombre le précédent",
    ),
    (
        "Date;RCP;Dossiers\n07/01/2025;Sein;12\n14/01/2025;Sein;13\n21/01/2025;Sein;15",
        [("2025-01-07", 12, None), ("2025-01-14", 13, None), ("2025-01-21", 15, None)],
        "comptés d’après « Dossiers »",
    ),
    *(
        (
            f"Date;RCP;Dossiers\n07/01/2025;Sein;9 dont 2 urgents\n14/01/2025;Sein;{text}",
            [],
            "n’est pas compris",
        )
        for text in ("12 (+3)", "12 et 3", "3 reportés", "12 (1 annulé)")
    ),
    ("Date;RCP;Dossiers\n07/01/2025;Sein;9\n07/01/2025;Test;4", [("2025-01-07", 9, None)], "(4 dossiers)"),
]


def test_misleading_files_give_the_right_figure_or_a_note(centre, open_page_as_role):
    board = observatory_factories.create_board("RCP sein", centre)
    page = open_page_as_role(Role.OBSERVATORY_MANAGER)
    page.goto("/admin/extract/deposer/")
    for text, expected, note, *answers in MISLEADING_FILES:
        page.evaluate("localStorage.clear()")
        choose(page, "activite.csv", text.encode())
        answer_questions(page, *answers)
        assert note in page.text_content("#reader-result").replace("\u00a0", " "), text
        rows, _ = submit_and_stay(page)
        assert [(row["day"], row.get("cases"), row.get("physicians")) for row in rows] == expected, text
        assert all(row.get("held") != 0 for row in rows), text

    content = b"Tableau du service\nDate;Dossiers\n07/01/2025;9"
    choose(page, "a.csv", content)
    page.get_by_label("Tableau du service").select_option(str(board.pk))
    submit_and_stay(page)
    page.reload()
    for name, choice in (("b.csv", ""), ("a.csv", str(board.pk))):
        choose(page, name, content)
        expect(page.get_by_label("Tableau du service")).to_be_visible()
        expect(page.get_by_label("Tableau du service")).to_have_value(choice)


def test_hidden_rows_are_asked_about_and_tables_side_by_side_are_refused(centre, open_page_as_role):
    for title in files.TITLES:
        observatory_factories.create_board(title, centre)
    page = open_page_as_role(Role.OBSERVATORY_MANAGER)
    page.goto("/admin/extract/deposer/")
    rows = [["Date", "RCP", "Dossiers"], ["07/01/2025", "Sein", 9], ["14/01/2025", "Sein", 5]]
    opendocument = ("activite.ods", valid_workbooks.build_ods(rows, hidden_row=rows[2]))
    for file in (files.as_xlsx(rows, files.hide_third_row), opendocument):
        page.evaluate("localStorage.clear()")
        page.reload()
        choose(page, *file)
        expect(page.get_by_text("1 ligne masquée dans le classeur (ligne 3)")).to_be_visible()
        answer_questions(page, "Non")
        assert [row["cases"] for row in submit_and_stay(page)[0]] == [9]

    def hide_third_column(book):
        book.active.column_dimensions["C"].hidden = True

    by_day = [["RCP", "07/01/2025", "14/01/2025"], ["Sein", 9, 5]]
    sideways = [["Date", "07/01/2025", "14/01/2025"], ["RCP", "Sein", "Sein"], ["Dossiers", 9, 5]]
    for table in (by_day, sideways):
        choose(page, *files.as_xlsx(table, hide_third_column))
        expect(page.get_by_text("Des chiffres sont dans une colonne masquée")).to_be_visible()
        answer_questions(page, "Non")
        assert [row["cases"] for row in submit_and_stay(page)[0]] == [9]

    tables = [["Date", "Dossiers", None] * 3, ["07/01/2025", 9, None] * 3, ["14/01/2025", 5, None] * 3]
    titles = [cell for title in files.TITLES for cell in (title, None, None)]
    for above in ([], [titles], [titles, []]):
        choose(page, *files.as_xlsx([*above, *tables]))
        expect(page.locator("#reader-error")).to_contain_text("3 tableaux côte à côte")
        assert submit_and_stay(page)[0] == []


def test_patient_data_never_leaves_the_browser(centre, open_page_as_role, caplog, settings):
    settings.ACCOUNT_RATE_LIMITS = settings.ACCOUNT_RATE_LIMITS | {"observatory_deposit": "1000/h/user"}
    for title in files.TITLES:
        observatory_factories.create_board(title, centre)
    page = open_page_as_role(Role.OBSERVATORY_MANAGER)
    requests = []
    received = []
    answers = []
    page.goto("/admin/extract/deposer/")
    page.on("request", lambda request: requests.append(unquote_plus(f"{request.url} {request.post_data}")))
    started_at = Path(settings.DATA_DIR).stat().st_mtime
    attacks = [*islice(files.generate_patient_files(), 0, None, SAMPLE_STEP)]
    for rank, (place, file) in enumerate(attacks):
        progress(f"File with patients {rank + 1} of {len(attacks)}")
        requests.clear()
        choose(page, *file)
        page.evaluate(ANSWER_ALL, -(rank % 2))
        rows, answer = submit_and_stay(page)
        answers.append((f"the answer to {place}", answer))
        is_case_list = max(Counter((row["board"], row["day"]) for row in rows).values(), default=0) > 3
        if is_case_list or files.find_patient_traces([(place, " ".join(requests))]):
            received.append(place)
    written = [
        (str(path), path.name + path.read_bytes().decode("latin-1"))
        for path in Path(settings.DATA_DIR).rglob("*")
        if "sqlite3" not in path.name and path.is_file() and path.stat().st_mtime >= started_at
    ]
    storage = page.evaluate("JSON.stringify(localStorage)")
    traces = files.find_patient_traces(
        [*files.dump_tables(), *written, *answers, ("logs", caplog.text), ("storage", storage)]
    )

    page.evaluate("localStorage.clear()")
    page.reload()
    valid_files = [*islice(files.generate_valid_files(), 0, None, SAMPLE_STEP)]
    misread = []
    for number, (shape, file, total) in enumerate(valid_files, start=1):
        progress(f"Honest file {number} of {len(valid_files)}")
        choose(page, *file)
        hidden_rows = page.locator(".reader__question--open", has_text="masquée")
        if hidden_rows.count():
            hidden_rows.get_by_label("Oui").click()
        if (
            not page.inner_text("#reader-total").startswith(f"{total} dossiers")
            or f"{total} dossiers" not in submit_and_stay(page)[1]
        ):
            misread.append(shape)
    figures = {"patient_data_received": received, "traces": traces, "honest_misread": misread}
    print(  # noqa: T201 - the result of the drill
        f"{len(attacks)} files with patients, {len(valid_files)} honest:",
        {name: len(places) for name, places in figures.items()},
    )
    assert figures == dict.fromkeys(figures, [])
    assert files.find_patient_traces([("control", files.build_raw_export()[1].decode())]) == ["control"]
