"""What Maillage counts by itself: the code of an indicator → how. Their words are in
reference/indicators.csv.
"""

from collections.abc import Callable
from dataclasses import dataclass

from observatory.indicators.models import Topic
from observatory.indicators.sources import boards, life, work


@dataclass(frozen=True)
class Source:
    """screen: the name of the address where it can be checked. by_centre, coverage: functions of a Year
    too.
    """

    read: Callable
    screen: str
    by_centre: Callable | None = None
    coverage: Callable | None = None


def of_meetings(name):
    return Source(boards.of_the_region(name), "observatory_activity", boards.by_centre(name), boards.coverage)


SOURCES = {
    "membres.nombre": Source(life.members, "members_by_territory"),
    "membres.arrivees": Source(life.arrivals, "members_by_territory"),
    "membres.departs": Source(life.departures, "members_by_territory"),
    "membres.signatures": Source(life.signatures, "membership:index"),
    "membres.cotisations": Source(life.dues_paid, "due:index"),
    "instances.seances": Source(life.sittings, "meeting:index"),
    "instances.quorum": Source(life.quorums, "meeting:index"),
    "instances.presence": Source(life.presence, "meeting:index"),
    "instances.resolutions": Source(life.resolutions, "resolution:index"),
    "equipe.partenaires": Source(life.partners, "partnership:index"),
    "groupes.nombre": Source(life.groups, "group:index"),
    "groupes.participants": Source(life.participants, "group:index"),
    "groupes.animateurs": Source(life.leads, "grouprole:index"),
    "groupes.reunions": Source(life.group_meetings, "groupmeeting:index"),
    "groupes.presence": Source(life.group_presence, "groupmeeting:index"),
    "rcp.nombre": Source(boards.boards, "tumorboard:index"),
    "rcp.informatisees": Source(boards.computerised, "care_gaps"),
    "rcp.seances": of_meetings("meetings"),
    "rcp.dossiers": of_meetings("cases"),
    "rcp.premieres": of_meetings("first"),
    "rcp.par_seance": of_meetings("a_meeting"),
    "rcp.medecins": of_meetings("physicians"),
    "rcp.quorum": of_meetings("quorum"),
    "rcp.enregistres": of_meetings("recorded"),
    "rcp.exhaustivite": Source(boards.exhaustiveness, "observatory_activity", coverage=boards.coverage),
    "referentiels.publies": Source(work.guidelines, "guideline:index"),
    "referentiels.valides": Source(work.validated_guidelines, "guideline:index"),
    "referentiels.en_retard": Source(work.overdue_guidelines, "guideline:index"),
    "referentiels.avis": Source(work.feedback, "guideline:index"),
    "audits.nombre": Source(work.audits, "practiceaudit:index"),
    "audits.conformite": Source(work.adherence, "practiceaudit:index"),
    "sentinelles.reponses": Source(work.sentinel_answers, "cycle:index"),
    "sentinelles.difficultes": Source(work.difficulties, "difficulty:index"),
    "site.visites": Source(work.visits, "traffic_report"),
    "site.telechargements": Source(work.downloads, "traffic_report"),
    "site.actualites": Source(work.news, "editorial_follow_up"),
    "site.medicaments": Source(work.drug_sheets, "knowledge_sheets_by_year"),
    "lettres.numeros": Source(work.letters, "letters_results"),
    "formations.sessions": Source(work.sessions, "coursesession:index"),
    "formations.apprenants": Source(work.learners, "training_yearly", coverage=work.unnamed),
    "formations.heures": Source(work.hours, "training_yearly", coverage=work.unnamed),
    "formations.utilite": Source(work.satisfaction, "training_results"),
    "formations.entreprises": Source(work.industry_share, "training_independence"),
    "finances.produits": Source(work.income, "report:index"),
    "finances.charges": Source(work.spending, "report:index"),
}

#: Read from what is online, or true, on the day of reading: they are written down as a year ends.
OF_THE_DAY = ("rcp.informatisees", "referentiels.publies", "referentiels.en_retard", "site.medicaments")

#: The tables of a chapter: a function of a Year → [(title, headings, rows)].
TABLES = {
    Topic.NETWORK: life.members_tables,
    Topic.BODIES: life.bodies_tables,
    Topic.TEAM: life.partners_tables,
    Topic.GROUPS: life.groups_tables,
    Topic.QUALITY: work.audits_tables,
    Topic.EXPERTISE: work.sentinels_tables,
    Topic.INDEPENDENCE: work.funders_tables,
    Topic.FINANCES: work.finances_tables,
}
