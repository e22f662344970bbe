"""The fictitious resolutions that the governing bodies vote on."""

from dataclasses import dataclass
from datetime import date

from association.governance.models import AgendaItem, Body, DecisionRule
from demo.cms.site.pages.text import apply_typography

Kind = Body.Kind
Regime = DecisionRule.Regime
Audience = AgendaItem.Audience


@dataclass(frozen=True)
class Text:
    """The text of a resolution and the result of its vote.

    `against` and `abstained` are shares of the votes. None means a small random share.
    """

    words: str
    against: float | None = None
    abstained: float | None = None
    #: Whether the votes for and against are equal.
    tied: bool = False
    secret: bool = False
    by_phone: bool = False
    #: The deadline and the completion date of the follow-up action.
    due_on: date | None = None
    done_on: date | None = None

    def worded(self, year, before):
        """Return the text for a meeting in `year`. `before` names the previous one (« du 20 juin 2025 »)."""
        return apply_typography(self.words.format(before=before, last_year=year - 1, next_year=year + 1))


@dataclass(frozen=True)
class Subject:
    """An item that a meeting decided in addition to its usual agenda."""

    title: str
    notes: str
    text: Text
    regime: str = Regime.ORDINARY
    audience: str = Audience.EVERYONE
    #: The position in the agenda; by default, just before other business.
    order: int | None = None
    #: The conflict of interest for which a member withdrew from the vote.
    interest: str = ""


#: The main item of the assembly that is about to start.
NEW_STATUTES = "Vote à distance aux assemblées (article 16 des statuts)"
#: Resolutions by the beginning of the agenda item's title.
USUAL = {
    "Approbation du procès-verbal": [Text("Le procès-verbal de la séance {before} est approuvé.", 0)],
    "Rapport moral": [Text("L’assemblée approuve le rapport moral de l’année {last_year}.")],
    "Ratification des cooptations": [
        Text("L’assemblée ratifie les cooptations décidées par le conseil depuis sa dernière séance.")
    ],
    "Approbation des comptes": [
        Text("L’assemblée approuve les comptes de l’exercice {last_year} tels qu’ils lui sont présentés."),
        Text("Elle donne quitus de sa gestion au conseil et met le résultat en réserve."),
    ],
    "Conventions réglementées": [
        Text("L’assemblée approuve le rapport sur les conventions réglementées de l’exercice {last_year}.")
    ],
    "Programme de travail": [
        Text("L’assemblée adopte le programme de travail {next_year}, avec une journée des soins de support.")
    ],
    "Budget et cotisations": [
        Text("L’assemblée adopte le budget {next_year}."),
        Text("Les cotisations ne changent pas en {next_year}."),
    ],
    "Admissions": [
        Text("Le conseil admet les candidats dont le dossier est complet et prend acte des départs.")
    ],
    NEW_STATUTES: [
        Text(
            "Article 16 : « Les membres qui suivent l’assemblée à distance y votent, depuis leur téléphone. »"
        ),
        Text("Ce changement s’applique dès la prochaine assemblée."),
    ],
}

SUBJECTS = {
    (Kind.BOARD, date(2024, 12, 13)): Subject(
        "Journée régionale des soins de support",
        "Le lieu et le budget de la journée sont présentés ; le conseil les retient.",
        Text(
            "Le réseau organise à Carcassonne une journée régionale des soins de support, pour 18 000 €.",
            due_on=date(2025, 6, 30),
            done_on=date(2025, 6, 17),
        ),
    ),
    (Kind.BOARD, date(2025, 3, 14)): Subject(
        "Convention avec une association de patients",
        "La convention est lue article par article. Un administrateur concerné ne prend pas part au vote.",
        Text(
            "La présidence signe pour trois ans la convention de relecture des documents par les patients.",
            due_on=date(2025, 4, 30),
            done_on=date(2025, 4, 8),
        ),
        interest="siège au conseil de l’association qui signe",
    ),
    (Kind.ASSEMBLY, date(2025, 6, 20)): Subject(
        "Siège du réseau (article 3 des statuts)",
        "Plus de la moitié des voix sont favorables au transfert ; il en fallait les deux tiers.",
        Text("Article 3 : « Le siège du réseau est à Carcassonne. »", 0.4, 0.05, by_phone=True),
        regime=Regime.EXTRAORDINARY,
        order=99,
    ),
    (Kind.BOARD, date(2025, 6, 20)): Subject(
        "Séances du conseil à distance",
        "Les trajets pèsent, les échanges sur place comptent : les avis se partagent par moitié.",
        Text("À partir de septembre 2025, une séance du conseil sur deux se tient à distance.", tied=True),
    ),
    (Kind.BOARD, date(2025, 9, 26)): Subject(
        "Budget rectificatif 2025",
        "La trésorerie présente la dépense et ce qui la finance.",
        Text(
            "Le budget 2025 est complété de 12 500 € pour rendre les documents du site accessibles.",
            due_on=date(2026, 3, 31),
            done_on=date(2026, 3, 20),
        ),
    ),
    (Kind.BOARD, date(2025, 12, 12)): Subject(
        "Accueil téléphonique le samedi",
        "L’utilité est reconnue ; l’équipe ne peut pas l’assurer sans recruter.",
        Text("Le réseau ouvre un accueil téléphonique le samedi matin.", 0.6, 0.1),
    ),
    (Kind.BOARD, date(2026, 3, 13)): Subject(
        "Cooptation à trois sièges",
        "Trois administrateurs ont démissionné. Le vote a lieu à bulletin secret.",
        Text(
            "Le conseil coopte les personnes proposées par les collèges, jusqu’à la prochaine assemblée.",
            0.1,
            0.06,
            secret=True,
        ),
        audience=Audience.BODY,
    ),
    (Kind.ASSEMBLY, date(2026, 6, 19)): Subject(
        "Charte du réseau, version 3",
        "Les changements demandés par les adhérents sont présentés.",
        Text(
            "L’assemblée adopte la version 3 de la charte du réseau et la propose à la signature.",
            due_on=date(2027, 6, 30),
        ),
        order=7,  # It follows the accounts, which makes it the sixth resolution.
    ),
    (Kind.BOARD, date(2026, 6, 19)): Subject(
        "Arrêté des comptes 2025",
        "Les comptes sont présentés avant l’assemblée de l’après-midi.",
        Text("Le conseil arrête les comptes 2025 et les soumet à l’assemblée."),
    ),
    (Kind.BOARD, date(2026, 9, 25)): Subject(
        "Visioconférence ouverte aux adhérents",
        "L’équipe présente l’outil et les règles d’usage à écrire.",
        Text(
            "Le réseau écrit les règles d’usage de sa visioconférence, puis l’ouvre à tous ses adhérents.",
            due_on=date(2026, 11, 30),
        ),
    ),
}


def get_resolution_texts(item):
    """Return the resolutions for an agenda item, or [] if none is defined."""
    return next((texts for title, texts in USUAL.items() if item.title.startswith(title)), [])
