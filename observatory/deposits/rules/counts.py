"""From the values of a line to the counts of a meeting; from meetings to the total of a fortnight."""

from typing import NamedTuple

from observatory.deposits.rules.headings import HELD, QUORUM, Measure

#: Beyond these a meeting is unusual, and whoever deposits is asked to look.
MANY_CASES, MANY_PHYSICIANS = 150, 60
#: Three specialties at least (Code de la santé publique, D. 6124-131).
LEAST_FOR_A_QUORUM = 3


class Counts(NamedTuple):
    """None is not known, 0 is none. meetings: 1 for one that was held, 0 for one that was not.

    physicians: presences, added up over the meetings. quorums: meetings that had their quorum.
    """

    meetings: int | None = None
    cases: int | None = None
    first_presentations: int | None = None
    new_patients: int | None = None
    recorded: int | None = None
    discussed: int | None = None
    physicians: int | None = None
    quorums: int | None = None


NOTHING = Counts(*[0] * len(Counts._fields))


def counts_of(said, is_meeting):
    """(Counts, what is doubtful in them, in French). said: {meaning of a column: its value}.

    A detail that contradicts the number of files is taken for unknown.
    """
    doubts = []
    cases, recorded, discussed = (
        said.get(one) for one in (Measure.CASES, Measure.RECORDED, Measure.DISCUSSED)
    )
    if None not in (recorded, discussed):
        if cases is None:
            cases = recorded + discussed
        elif recorded + discussed != cases:
            doubts.append(
                "enregistrés et discutés ne font pas le nombre de dossiers\u00a0: ce détail est laissé"
            )
            recorded = discussed = None
    meetings = said.get(Measure.MEETINGS, said.get(HELD))
    if meetings is None and is_meeting and cases is not None:
        meetings = int(cases > 0)
    if meetings == 0:
        return NOTHING, ["séance non tenue\u00a0: ses dossiers ne sont pas comptés"] if cases else []
    parts = [said.get(Measure.FIRST), said.get(Measure.NEW), recorded, discussed]
    if cases is not None and any((part or 0) > cases for part in parts):
        doubts.append("un détail dépasse le nombre de dossiers\u00a0: il est laissé")
        parts = [None if (part or 0) > cases else part for part in parts]
    physicians, mean = said.get(Measure.PHYSICIANS), said.get(Measure.MEAN_PHYSICIANS)
    if physicians is None and mean is not None and meetings:
        physicians = mean * meetings
    quorums = said.get(QUORUM) if meetings == 1 else None
    numbers = (meetings, cases, *parts, physicians, quorums)
    counts = Counts(*(None if one is None else round(one) for one in numbers))
    return counts, doubts + (_unusual(counts) if is_meeting else [])


def _unusual(counts):
    found = {
        "nombre de dossiers inconnu\u00a0: cette RCP manquera à la quinzaine": counts.cases is None,
        f"plus de {MANY_CASES} dossiers en une séance": (counts.cases or 0) > MANY_CASES,
        f"plus de {MANY_PHYSICIANS} médecins en une séance": (counts.physicians or 0) > MANY_PHYSICIANS,
        f"quorum atteint avec moins de {LEAST_FOR_A_QUORUM} médecins": counts.quorums
        and counts.physicians is not None
        and counts.physicians < LEAST_FOR_A_QUORUM,
    }
    return [doubt for doubt, is_so in found.items() if is_so]


def total_of(meetings):
    """The sum of several Counts; what one of them does not know is not known. Zeros for none."""
    return Counts(
        *(None if None in values else sum(values) for values in zip(NOTHING, *meetings, strict=True))
    )
