"""The fictitious courses, funders and training needs of the demo."""

from dataclasses import dataclass, field

#: (name, kind, products).
FUNDERS = [
    ("Laboratoires Fictiva", "industry", "Thorax et digestif"),
    ("Exemplia Santé", "industry", "Hématologie, soins de support"),
    ("Imagimed Équipements", "industry", "Imagerie"),
    ("Fondation Demoville", "foundation", ""),
    ("Agence publique d’essai", "public", ""),
]
PARTNER = "Université du Midi"
CONGRESS = "Congrès annuel du réseau"
FICTIVA, EXEMPLIA, IMAGIMED, FOUNDATION, AGENCY = (name for name, *_ in FUNDERS)
GRANT = "grant"
ROOM = "room"
SPEAKER = "speaker"


@dataclass(frozen=True)
class DemoCourse:
    """The description of a demo course.

    Attributes:
        days: The dates of its sessions, in days from today.
        paid: This year's funding, as (funder, category, euros, purpose).
        before: The funding of earlier years, in the same shape.
        fate: "online", "draft" (nothing is signed) or "amended" (a change is pending).
    """

    title: str
    themes: tuple
    professions: tuple
    summary: str
    objectives: str
    days: tuple
    hours: int = 7
    price: int = 0
    kind: str = "training"
    budget: int = 6000
    paid: tuple = ()
    before: tuple = ()
    fate: str = "online"
    partner: bool = False
    remote: bool = False
    #: The number of towns, with one day of the session in each.
    towns: int = 1
    is_in_small_size: bool = True
    link: str = ""
    programme: tuple = field(default=("Accueil et attentes", "Apports", "Mises en situation", "Bilan"))


COURSES = [
    DemoCourse(
        "Annoncer une maladie grave", ("parcours-de-soins",), ("10", "60", "93"),
        "Une journée de mises en situation, avec des comédiens.",
        "Préparer l’entretien\nChoisir ses mots\nAccueillir une émotion\nVérifier ce qui a été compris",
        (-420, -230, -55, 24, 118), price=180, budget=8400, before=((FOUNDATION, GRANT, 2000, "Comédiens"),),
    ),
    DemoCourse(
        "Effets indésirables des immunothérapies", ("medicaments", "thorax"), ("10", "21", "60"),
        "Les reconnaître tôt, savoir qui appeler.",
        "Repérer les signes d’alerte\nGraduer un effet\nOrienter sans attendre",
        (-300, -120, 38, 87), budget=12000, link="Fictiva",
        paid=((FICTIVA, GRANT, 2500, "Location de la salle et supports"),
              (EXEMPLIA, GRANT, 1500, "Déplacement de deux intervenants")),
        before=((FICTIVA, GRANT, 3000, "Supports"),),
    ),
    DemoCourse(
        "Oncogériatrie : dépister la fragilité", ("oncogeriatrie",), ("10", "60", "70"),
        "Le questionnaire G8 et ce qu’il change.",
        "Faire passer le questionnaire\nDécider d’une évaluation\nAdapter le projet de soins",
        (-390, -90, 31, 150), hours=4, budget=3000, remote=True, is_in_small_size=False,
        before=((AGENCY, GRANT, 1200, "Animation"),),
    ),
    DemoCourse(
        "Le dossier communicant, prise en main", ("rcp",), ("secretaire-rcp", "attache-3c", "10"),
        "Deux heures pour préparer une réunion de concertation sans papier.",
        "Créer une fiche\nInscrire un dossier\nRetrouver une décision",
        (-200, -60, 12, 19, 45), hours=2, kind="tools", budget=900, remote=True, is_in_small_size=False,
    ),
    DemoCourse(
        "Rencontre régionale de sénologie", ("senologie",), ("10", "21", "60"),
        "Un an de nouveautés, vu par toutes les disciplines.",
        "Connaître les référentiels mis à jour\nDiscuter des cas difficiles",
        (-370, -12, 96), kind="meeting", budget=15000, is_in_small_size=False,
        paid=((IMAGIMED, "stand", 1800, "Stand, dans un autre espace que les conférences"),
              (AGENCY, GRANT, 4000, "Organisation")),
        before=((IMAGIMED, "stand", 1500, "Stand"), (AGENCY, GRANT, 4000, "Organisation")),
    ),
    DemoCourse(
        "Pharmaciens : accompagner un traitement oral", ("medicaments",), ("21",),
        "L’entretien pharmaceutique, pas à pas.",
        "Conduire un premier entretien\nRepérer une interaction\nÉcrire au prescripteur",
        (-160, 52), hours=4, kind="dpc", price=90, budget=4200, fate="amended", is_in_small_size=False,
        paid=((FOUNDATION, GRANT, 800, "Supports"),),
    ),
    DemoCourse(
        "Soins de support : qui fait quoi", ("soins-de-support",), ("60", "93", "95", "assistant-social"),
        "Faire connaissance entre métiers pour mieux orienter.",
        "Connaître le panier de soins\nOrienter selon le besoin",
        (-75, 5, 66), hours=3, budget=1800,
    ),
    DemoCourse(
        "Prélèvements et génétique tumorale", ("oncogenetique",), ("10", "86"),
        "Du prélèvement au compte rendu : ce qui fait gagner du temps.",
        "Choisir le prélèvement\nLire un compte rendu",
        (73,), hours=4, budget=5200, fate="draft", link="Fictiva",
        paid=((FICTIVA, ROOM, 1200, "Salle et repas"),),
    ),
    DemoCourse(
        "Évaluer ses réunions de concertation", ("rcp",), ("10", "qualiticien", "attache-3c"),
        "Une évaluation des pratiques : un jour dans un établissement, le lendemain dans un autre.",
        "Choisir trois critères\nMesurer\nAméliorer",
        (-140, 41), kind="practice", hours=14, budget=2500, towns=2, is_in_small_size=False,
    ),
    DemoCourse(
        "Douleur et cancer, diplôme interuniversitaire", ("soins-de-support",), ("10", "21", "60"),
        "Une année universitaire, un jeudi par mois.",
        "Évaluer une douleur\nAdapter un traitement\nTravailler avec une équipe de la douleur",
        (110,), hours=84, price=950, budget=38000, partner=True, is_in_small_size=False,
    ),
    DemoCourse(
        "Patients partenaires : intervenir en formation", ("parcours-de-soins",), ("patient-partenaire",),
        "Trouver sa place et raconter son parcours devant des soignants.",
        "Choisir ce que l’on raconte\nRépondre aux questions",
        (-45, 59), hours=6, budget=1600, is_in_small_size=False,
    ),
    DemoCourse(
        "Radiothérapie : informer avant la première séance", ("parcours-de-soins",), ("98", "60"),
        "Une consultation paramédicale, du premier mot à la remise du livret.",
        "Expliquer une séance\nRépondre aux inquiétudes", (), hours=4, budget=2200, fate="draft",
    ),
    DemoCourse(
        CONGRESS, ("parcours-de-soins",), (),
        "Une journée de plénières et d’ateliers pour tous les professionnels de la région.",
        "Connaître les travaux de l’année\nÉchanger en atelier", (), price=80, kind="event", budget=28000,
        programme=(),
    ),
]  # fmt: skip
#: (subject, theme, profession, number of people).
NEEDS = [
    ("Parler de sexualité après un cancer", "apres-cancer", "60", 12),
    ("Prévenir la chute des cheveux", "soins-de-support", "60", 8),
    ("Lire un essai clinique", "recherche-clinique", "21", 5),
    ("Annoncer une mauvaise nouvelle par téléphone", "parcours-de-soins", "10", 9),
    ("Activité physique pendant la chimiothérapie", "soins-de-support", "70", 14),
    ("Utiliser le dossier communicant au quotidien", "rcp", "secretaire-rcp", 20),
    ("Accompagner un adolescent malade", "parcours-de-soins", "93", 4),
    ("Dénutrition : par où commencer", "soins-de-support", "95", 11),
]
