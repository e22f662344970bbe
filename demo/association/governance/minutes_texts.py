"""Fictitious discussion summaries for the minutes of the governing bodies."""

from association.governance.models import ItemKind
from demo.association.governance.resolution_texts import SUBJECTS
from demo.association.groups.meeting_texts import INVENTED

#: Summaries by the beginning of the agenda item's title.
DISCUSSION_SUMMARIES = {
    "Approbation du procès-verbal": "Le procès-verbal est approuvé sans remarque.",
    "Rapport moral": "La présidence présente l’année : les groupes se réunissent, les référentiels avancent.",
    "Ratification": "Les cooptations décidées par le conseil sont ratifiées.",
    "Mouvements des adhérents": "Les admissions et les départs de l’année sont présentés.",
    "Rapport du trésorier": "Les comptes sont présentés ; le commissaire aux comptes les certifie.",
    "Approbation des comptes": "Les comptes sont approuvés et quitus est donné.",
    "Programme de travail": "Le programme est adopté, avec une journée de plus pour les soins de support.",
    "Budget et cotisations": "Le budget est adopté ; les cotisations ne changent pas.",
    "Élection": "Un tiers du conseil d’administration est élu, collège par collège, à bulletin secret.",
    "Point d’activité": "L’équipe présente les travaux en cours et répond aux questions.",
    "Admissions": "Les candidatures sont examinées une à une.",
    "Préparation du conseil": "L’ordre du jour du prochain conseil est arrêté.",
    "Date de la prochaine": "La prochaine assemblée se tiendra dans un an, à Carcassonne.",
    "Questions diverses": "Aucune question n’est soulevée.",
} | {subject.title: subject.notes for subject in SUBJECTS.values()}
ASKED = [
    "demande une version courte des comptes rendus, sans sigle.",
    "rappelle que les trajets comptent autant que les délais.",
    "propose qu’un patient relise chaque document avant sa diffusion.",
    "demande où trouver les soins de support dans chaque département.",
]
NOBODY = "Personne n’a demandé la parole."


def get_discussion_summary(item, patients, rng):
    """Return an item's summary. `patients` are the participants who may speak in the patients' slot."""
    if item.kind == ItemKind.PATIENTS:
        if not patients:
            return NOBODY
        participant = rng.choice(patients)
        speaker = (
            f"{participant.person}, pour {participant.organisation},"
            if participant.person and participant.organisation
            else str(participant)
        )
        return f"{speaker} {rng.choice(ASKED)}"
    return next(
        (summary for title, summary in DISCUSSION_SUMMARIES.items() if item.title.startswith(title)), INVENTED
    )
