"""The default charter text, installed as a draft for a new network's board to amend and adopt.

Its ten articles restate what circulaire 2007/357 requires of the charter, and what the standards of
independence have in common. A lawyer should review it before it is adopted.
"""

DEFAULT_ARTICLES = [
    ("Indépendance", "Le réseau choisit seul les thèmes, les intervenants, le public et les documents de "
        "ses formations. Qui finance n’a aucune part à ces choix."),
    ("Aucune promotion", "Aucune formation ne fait la promotion d’un produit de santé. Les médicaments y "
        "sont désignés par leur dénomination commune."),
    ("Plusieurs financeurs", "Le réseau préfère plusieurs financeurs à un seul. Aucun n’a d’exclusivité."),
    ("Convention écrite", "Chaque financement fait l’objet d’une convention qui dit son montant et son "
        "objet, signée avant qu’il soit reçu. Il est versé au réseau, jamais à un participant."),
    ("Affichage public", "Le nom de chaque financeur, ce qu’il donne et ce que cela paie sont publics, "
        "comme l’absence de tout financement industriel."),
    ("Liens d’intérêts", "Qui intervient dans une formation ou en décide le contenu déclare ses liens "
        "avec les entreprises de santé. Ils sont affichés avec le programme et rappelés au début de "
            "l’intervention."),
    ("Logos", "Aucun logo ni aucune marque ne paraît sur le programme ni sur les supports. Les "
        "financeurs sont remerciés par leur nom."),
    ("Données des participants", "Aucun financeur ne reçoit le nom ni les coordonnées d’un participant."),
    ("Hospitalité", "Repas, transports et nuitées restent raisonnables et accessoires, dans les limites "
        "de la loi."),
    ("Bilan", "Le réseau publie chaque année ce qu’il a reçu et la part que cela représente."),
]  # fmt: skip
DEFAULT_COMMITMENTS = [
    "Le réseau a choisi seul les thèmes et le contenu de cette formation.",
    "Il en a choisi seul les intervenants.",
    "Aucun produit de santé n’y est promu ; les médicaments y sont désignés par leur dénomination commune.",
    "Aucun logo ni aucune marque ne paraît sur le programme ni sur les supports.",
    "Aucune entreprise ne paie quoi que ce soit directement à un participant.",
    "Aucun financeur ne recevra le nom ni les coordonnées d’un participant.",
    "Les stands et réunions d’entreprises, s’il y en a, se tiennent à part et au moins trente minutes "
    "avant ou après.",
]


def ship(apps, schema_editor):
    """Create the default text and its commitments, unless a text exists. A data migration calls this."""
    CharterText = apps.get_model("charter", "CharterText")
    Commitment = apps.get_model("charter", "Commitment")
    if CharterText.objects.exists():
        return
    body = "".join(
        f"<h2>{number}. {title}</h2><p>{text}</p>"
        for number, (title, text) in enumerate(DEFAULT_ARTICLES, start=1)
    )
    text = CharterText.objects.create(version=1, body=body)
    Commitment.objects.bulk_create(
        Commitment(text=text, sentence=sentence, sort_order=index)
        for index, sentence in enumerate(DEFAULT_COMMITMENTS)
    )
