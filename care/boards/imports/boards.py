"""Boards from a spreadsheet. A line goes the same way to the public as what staff type on the screen."""

from collections import defaultdict

from association.organisations.imports.named_organisations import NamedOrganisations
from association.organisations.models import Organisation
from association.records.names import folded
from care.boards.imports.board_columns import BoardResource
from care.boards.rules.rhythm import clean_rhythm
from care.entries.services import changes
from care.entries.values import values_of
from care.facilities.centres import centre_of
from care.models import BoardCode, Change, Entry, TumorBoard
from cms.backoffice.imports.analysis import read_again
from cms.backoffice.imports.audit_entries import CHANGE, CREATE, RESTORE
from cms.backoffice.imports.formats import INFO, ImportFormat, LineReader
from cms.backoffice.imports.records import State, displayed, lock, plain
from cms.backoffice.models import ImportEffect

#: Columns that find a board and its organiser; each other one is the field of its name.
FINDING = ("board", "reference", "finess", "siret", "rna", "organisation", "city", "hour")
NEEDED = {"title": "Indiquez le nom de la RCP.", "rhythm": "Indiquez le jour et l’heure."}


def all_boards():
    return TumorBoard.objects.select_related("organisation").prefetch_related(
        "sites", "co_organisers", "changes"
    )


class BoardsFormat(ImportFormat):
    name = "boards"
    label = "RCP (tableur d’un 3C)"
    description = (
        "Une RCP par ligne. Son établissement doit déjà être enregistré\u00a0; son 3C est celui auquel "
        "il est "
        "rattaché. Les nouvelles RCP, et ce qui change l’offre, attendent la validation de l’autorité."
    )
    icon = "group"
    model, resource_class = TumorBoard, BoardResource
    one = many = "RCP"
    exportable = True

    def reader(self, headings):
        return BoardReader(BoardResource(), headings)

    def described(self, rows):
        columns = BoardResource().fields
        said = [row.changes or {name: [None, value] for name, value in row.values.items()} for row in rows]
        shown = [
            displayed({name: pair for name, pair in one.items() if name not in FINDING}, columns)
            for one in said
        ]
        return [
            [(columns[name].column_name, old, new) for name, (old, new) in one.items() if old or new]
            for one in shown
        ]

    def stale(self, batch, rows):
        lock(Entry, {row.object_id for row in rows if row.object_id})
        return read_again(batch, rows)

    def write(self, rows, trace):
        effects, entries, by_staff = [], [], {"checked": True, "user": trace.user}
        organisers = Organisation.objects.select_related("type").in_bulk(
            {row.values["organisation"] for row in rows}
        )
        for row in rows:
            before = None
            if row.state == State.CHANGED:
                before = {name: old for name, (old, _) in row.changes.items()}
                values = {name: new for name, (_, new) in row.changes.items()}
                board = changes.propose(entry=Entry(pk=row.object_id), values=values, **by_staff)
            else:
                values = row.values | {"centre": centre_of(organisers[row.values["organisation"]])}
                board = changes.open_entry(model=TumorBoard, values=values, **by_staff)
            effects.append(
                ImportEffect(row_id=row.pk, object_id=board.pk, before=before, written_at=board.updated_at)
            )
            entries.append(trace.entry(board, CHANGE if before else CREATE, line=row.line))
        return effects, entries

    def blockers(self, effects):
        keys = [effect.object_id for effect in effects]
        lock(Entry, keys)
        boards, found = all_boards().in_bulk(keys), []
        by_hand = set(
            TumorBoard.objects.filter(pk__in=keys, sessions__by_hand=True).values_list("pk", flat=True)
        )
        for effect in effects:
            board, line = boards[effect.object_id], f"Ligne {effect.row.line}\u00a0:"
            answered = effect.before is None and any(change.batch_id for change in board.changes.all())
            if answered or any(change.state == Change.State.SENT for change in board.changes.all()):
                found.append(f"{line} «\u00a0{board}\u00a0» est dans un lot soumis à l’autorité.")
            elif board.updated_at != effect.written_at or (effect.before is None and board.pk in by_hand):
                found.append(f"{line} «\u00a0{board}\u00a0» a été modifiée depuis.")
        return found

    def restore(self, effects, trace):
        boards, entries = all_boards().in_bulk([effect.object_id for effect in effects]), []
        for effect in effects:
            board = boards[effect.object_id]
            entries.append(trace.entry(board, RESTORE, line=effect.row.line, deleted=effect.before is None))
            if effect.before is None:
                board.delete()
            else:
                changes.propose(entry=board, values=effect.before, checked=True, user=trace.user)
        return entries

    def exported(self):
        columns, rows = BoardResource().fields, []
        for board in all_boards().running().order_by("organisation__search_text", "title", "pk"):
            at = board.organisation
            values = changes.wished_values(board) | {
                "board": board.pk,
                "reference": at.pk,
                "organisation": str(at),
            }
            values |= {"finess": at.finess, "siret": at.siret, "rna": at.rna, "city": at.city, "hour": ""}
            rows.append([column.display(values[name]) for name, column in columns.items()])
        return [column.column_name for column in columns.values()], rows


class BoardReader(LineReader):
    def compare(self, findings, cells_list):
        organisations = NamedOrganisations(cells_list, self.columns)
        self.codes, self.empty = (
            BoardCode.objects.select_related("successor").in_bulk(),
            values_of(TumorBoard()),
        )
        boards, named = all_boards().in_bulk(), defaultdict(dict)
        for board in boards.values():
            if not board.is_closed:
                named[board.organisation_id][folded(board.title)] = board
        for finding, cells in zip(findings, cells_list, strict=True):
            board, finding.title = boards.get(cells.get("board")), cells.get("title") or ""
            if cells.get("board") and board is None:
                finding.refuse("Aucune RCP n’a cette référence.", self._heading("board"))
            says_where = any(cells.get(name) for name in FINDING[1:-1])
            organiser = board.organisation if board and not says_where else organisations.find(cells, finding)
            if organiser is None:
                continue
            if board and board.organisation_id != organiser.pk:
                finding.refuse(
                    f"Cette RCP est celle de {board.organisation}\u00a0: changez-la d’établissement sur "
                    "sa fiche."
                )
            title = cells.get("title") or ""
            self._compare(finding, cells, organiser, board or named[organiser.pk].get(folded(title)))

    def _compare(self, finding, cells, organiser, board):
        self._read_rhythm(finding, cells)
        values = {
            name: self.empty[name] if value is None else plain(value)
            for name, value in cells.items()
            if name not in FINDING
        }
        wished = changes.wished_values(board) if board else self.empty
        whole = wished | values
        finding.title = f"{whole['title']} – {organiser}"[:250]
        finding.keys = [f"record:{board.pk}" if board else f"board:{organiser.pk}:{folded(whole['title'])}"]
        finding.values, finding.object_id = values | {"organisation": organiser.pk}, board and board.pk
        for name, sentence in NEEDED.items():
            if not whole[name]:
                finding.refuse(sentence, self._heading(name))
        code = self.codes.get(whole["code"])
        if code and code.objection and whole["code"] != wished["code"]:
            finding.refuse(code.objection, self._heading("code"), code.code)
        if board is None:
            finding.state = State.NEW
        else:
            finding.changes = {
                name: [wished[name], value] for name, value in values.items() if value != wished[name]
            }
            finding.state = State.CHANGED if finding.changes else State.UNCHANGED
        asked = (
            {one.field for one in board.changes.all() if one.state == Change.State.PROPOSED}
            if board
            else set()
        )
        for name in asked & finding.changes.keys():
            finding.refuse(
                "Son secrétariat demande à changer cela\u00a0: vérifiez d’abord sa demande.",
                self._heading(name),
            )
        if not finding.refused and finding.state != State.UNCHANGED:
            self._say_what_follows(finding, whole, code, board)

    def _read_rhythm(self, finding, cells):
        """The hour may stand in a column of its own."""
        if cells.get("rhythm"):
            try:
                cells["rhythm"] = clean_rhythm(f"{cells['rhythm']}, {cells.get('hour') or ''}")
            except ValueError as error:
                finding.refuse(str(error), self._heading("rhythm"), cells["rhythm"])

    def _say_what_follows(self, finding, whole, code, board):
        lacking = TumorBoard.lacks(whole, code)
        if board and board.validated_on:
            for name in lacking.keys() & finding.changes.keys():
                finding.refuse(lacking[name], self._heading(name))
            if supply := [self._heading(name) for name in finding.changes if name in board.SUPPLY]:
                finding.say(INFO, f"Attendra la validation de l’autorité\u00a0: {', '.join(supply)}.")
        elif lacking:
            finding.warn(f"À compléter avant d’aller à l’autorité. {' '.join(lacking.values())}")

    def _heading(self, name):
        return self.columns[name].column_name
