"""Older news items, from 2023 onwards, all fictitious."""

from datetime import date

from demo.cms.site.pages.news import Item

LIFE = "vie-du-reseau"
TOOLS = "referentiels-et-outils"
MEETINGS = "formations-et-rencontres"
RESEARCH = "recherche-et-innovation"
PREVENTION = "prevention-et-depistage"
PATIENTS = "patients-et-proches"


def build_news_item(day, category, picture, title, summary, *paragraphs):
    text = "".join(f"<p>{paragraph}</p>" for paragraph in paragraphs)
    return Item(date(*day), title, summary, text, picture=picture, category=category)


ITEMS = [
    build_news_item(
        (2023, 12, 5), LIFE, "lecture", "Le site du réseau fait peau neuve",
        "Deux portes d’entrée, une pour les patients et leurs proches, une pour les professionnels.",
        "Le contenu de l’ancien site a été relu page par page. Ce qui n’avait plus d’auteur a été retiré.",
        "Dites-nous ce qui manque : le formulaire de contact est fait pour cela.",
    ),
    build_news_item(
        (2024, 1, 16), TOOLS, "concertation",
        "Une fiche par spécialité pour préparer la réunion de concertation",
        "Une page, une liste de pièces à joindre, et le nom de qui peut aider.",
        "Les secrétariats nous disaient perdre du temps à réclamer des comptes rendus manquants. La fiche "
        "dit ce que le médecin joint à sa demande, spécialité par spécialité.",
    ),
    build_news_item(
        (2024, 2, 6), PREVENTION, "depistage", "Mars bleu : demandez vos affiches",
        "Les affiches et les dépliants du mois de mobilisation peuvent être commandés jusqu’au 20 février.",
        "Les membres qui organisent une action la signalent au réseau : elle paraît dans l’agenda.",
    ),
    build_news_item(
        (2024, 3, 12), MEETINGS, "atelier", "Retour sur la journée des secrétariats de concertation",
        "Quatre-vingts personnes à Albi : ce qui fait gagner du temps, ce qui en fait perdre.",
        "Trois ateliers ont traité des demandes incomplètes, des délais et des relations avec les "
        "laboratoires. Leurs conclusions sont dans l’espace des groupes.",
    ),
    build_news_item(
        (2024, 4, 9), PATIENTS, "consultation", "Que se passe-t-il en réunion de concertation ?",
        "Une page écrite avec des représentants d’usagers, pour ceux dont le dossier va être discuté.",
        "Elle explique qui est autour de la table, ce que l’on y décide et qui en parle ensuite au patient. "
        "Elle ne remplace pas l’échange avec le médecin.",
    ),
    build_news_item(
        (2024, 5, 21), LIFE, "assemblee", "L’assemblée générale adopte le rapport d’activité",
        "Le rapport moral, le rapport d’activité et les comptes ont été adoptés.",
        "Le rapport est lisible en vingt pages, avec ses chiffres et leurs sources.",
    ),
    build_news_item(
        (2024, 6, 18), RESEARCH, "recherche",
        "Essais cliniques : savoir lesquels sont ouverts près de chez soi",
        "Un groupe travaille à une liste tenue à jour avec les centres de recherche de la région.",
        "La difficulté n’est pas de faire une liste, mais de la tenir : chaque centre a désigné un "
        "correspondant.",
    ),
    build_news_item(
        (2024, 7, 9), LIFE, "permanence", "Le secrétariat en été",
        "Le réseau reste joignable tout l’été, avec des horaires réduits du 29 juillet au 16 août.",
        "Les demandes d’adhésion reçues pendant cette période sont étudiées à la rentrée.",
    ),
    build_news_item(
        (2024, 9, 3), MEETINGS, "formation", "Formations : le calendrier du dernier trimestre",
        "Annonce, soins de support, oncogériatrie : six dates, dont deux en visioconférence.",
        "Les inscriptions passent par l’agenda du site. Les places sont réservées d’abord aux membres.",
    ),
    build_news_item(
        (2024, 10, 1), PREVENTION, "marche", "Octobre rose dans les treize départements",
        "Marches, expositions, rencontres : les rendez-vous annoncés par les membres.",
        "Une carte et une liste disent où et quand. Les actions sont celles des membres, qui en répondent.",
    ),
    build_news_item(
        (2024, 11, 5), TOOLS, "lecture", "Deux référentiels en relecture",
        "Les professionnels de la région ont un mois pour envoyer leurs remarques.",
        "Chaque remarque reçoit une réponse écrite, retenue ou non. Les relecteurs sont nommés dans le "
        "document.",
    ),
    build_news_item(
        (2024, 12, 3), PATIENTS, "proches", "Après les traitements : une page pour s’y retrouver",
        "Retour au travail, fatigue, suivi : à qui parler de quoi.",
        "La page a été écrite avec deux associations et relue par des patients. Elle donne des adresses, "
        "jamais de conseil médical.",
    ),
    build_news_item(
        (2025, 2, 11), RESEARCH, "recherche", "Un appel à projets pour les équipes de la région",
        "Le réseau soutient trois projets d’amélioration des parcours, pour un an.",
        "Les dossiers font quatre pages au plus. Les membres du jury déclarent leurs liens d’intérêts.",
    ),
    build_news_item(
        (2025, 4, 1), PREVENTION, "depistage", "Dépistages organisés : ce que disent les chiffres",
        "Les taux de participation varient du simple au double entre les territoires.",
        "Le réseau a réuni les centres de dépistage et les représentants de médecins traitants. Un plan en "
        "quatre actions a été arrêté ; il est suivi tous les six mois.",
    ),
    build_news_item(
        (2025, 6, 10), TOOLS, "aines", "L’annuaire des consultations d’oncogériatrie est à jour",
        "Vingt-deux consultations, leurs jours et leurs numéros.",
        "Chaque consultation a confirmé sa fiche. Une fiche qui n’est pas confirmée depuis un an est "
        "retirée.",
    ),
    build_news_item(
        (2025, 8, 26), MEETINGS, "ville", "Rentrée : quatre rencontres territoriales",
        "Auch, Mende, Perpignan, Tarbes : le réseau vient à vous en septembre.",
        "Une demi-journée par ville, ouverte à tous les professionnels du territoire, en libre inscription.",
    ),
    build_news_item(
        (2025, 10, 14), PATIENTS, "ecoute", "Le comité d’usagers cherche trois personnes",
        "Patients, anciens patients ou proches : votre expérience compte.",
        "Le comité se réunit cinq fois par an. Les frais de déplacement sont remboursés.",
    ),
    build_news_item(
        (2025, 12, 9), LIFE, "ensemble", "Ce que le réseau a fait en 2025",
        "Douze groupes au travail, trois référentiels validés, neuf rencontres.",
        "Le bilan complet paraît avec le rapport d’activité, en juin.",
    ),
    build_news_item(
        (2026, 2, 3), RESEARCH, "congres",
        "Intelligence artificielle et imagerie : une soirée pour comprendre",
        "Ce qui est utilisé, ce qui est évalué, ce qui ne l’est pas encore.",
        "La soirée n’a aucun soutien industriel. Les intervenants ont déclaré leurs liens d’intérêts.",
    ),
    build_news_item(
        (2026, 5, 12), TOOLS, "pharmacie", "Reconnaître une urgence : une page pour l’équipe de ville",
        "Huit situations, un numéro, un délai : la page est en relecture externe.",
        "Elle s’adresse aux infirmiers, aux pharmaciens et aux médecins traitants.",
    ),
    build_news_item(
        (2026, 7, 7), PATIENTS, "activite", "Activité physique adaptée : qui fait quoi, où",
        "Soixante lieux recensés avec les associations et les maisons sport-santé.",
        "Une prescription est nécessaire pour certains programmes : la page le dit pour chacun.",
    ),
    build_news_item(
        (2026, 10, 6), MEETINGS, "visio", "L’agenda du réseau s’ajoute à votre calendrier",
        "Un lien suffit : les dates du réseau et de ses partenaires y paraissent d’elles-mêmes.",
        "Le lien est au bas de la page de l’agenda. Une date changée ou annulée l’est aussi chez vous.",
    ),
]  # fmt: skip
