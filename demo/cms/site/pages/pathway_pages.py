"""The section « Parcours de soins »: the steps of care and their tools, for professionals."""

from decimal import Decimal

from demo.cms.site.pages import blocks
from demo.cms.site.pages.text import apply_typography, build_paragraph, build_source
from demo.knowledge.drugs import build_contact
from demo.knowledge.resources import add_dossier

ONCOMIP = "Oncomip, présentation publique du réseau, 2016 (données 2015)"
#: Tumour board forms recorded each year in the Midi-Pyrénées shared record (source: ONCOMIP).
FORMS = [(2006, 6559), (2009, 23777), (2012, 35004), (2015, 49120)]
#: Name, address, telephone, latitude and longitude of the town.
CENTRES = [
    ("Centre de coordination d’Albi", "7 rue de l’Exemple\n81000 Albi", "05 36 49 10 21",
     Decimal("43.9298"), Decimal("2.1480")),
    ("Centre de coordination de Perpignan", "8 rue de l’Exemple\n66000 Perpignan",
     "05 36 49 10 22", Decimal("42.6887"), Decimal("2.8948")),
    ("Centre de coordination de Cahors", "9 rue de l’Exemple\n46000 Cahors", "05 36 49 10 23",
     Decimal("44.4475"), Decimal("1.4410")),
]  # fmt: skip


def create_pathway_pages(section, pictures):
    section.open(
        "Parcours de soins",
        "parcours-de-soins",
        "De l’annonce à l’après-cancer : qui fait quoi, avec quels outils, et comment la ville et l’hôpital "
        "se parlent.",
    )
    _add_announcement_page(section)
    _add_tumor_board_page(section, pictures)
    _add_supportive_care_page(section)
    _add_follow_up_page(section)
    _record(section, pictures)
    _add_toolbox_page(section)
    section.close(
        blocks.build_picture(
            pictures["ville"],
            "À l’hôpital comme en ville, les mêmes informations suivent le patient.",
        ),
        build_paragraph(
            "<h2>Cinq étapes, une équipe</h2><p>Un parcours ne se résume pas à une suite de rendez-vous. À "
            "chaque étape, quelqu’un est nommé, un écrit est remis, et l’étape suivante est préparée avant "
            "que la première finisse.</p>"
        ),
        blocks.build_table(
            "Ce que chaque étape produit",
            ("Étape", "Qui la conduit", "L’écrit qui en reste"),
            ("Annonce", "Médecin et infirmière", "Compte rendu au médecin traitant"),
            ("Concertation", "Trois spécialités au moins", "Fiche de concertation"),
            ("Traitements", "Équipe référente", "Programme personnalisé de soins"),
            ("Soins de support", "Selon l’évaluation", "Fiche de liaison"),
            ("Après-cancer", "Équipe et médecin traitant", "Programme personnalisé de l’après-cancer"),
        ),
        blocks.build_related_pages(
            "dispositif-d-annonce", "concertation", "soins-de-support-organisation", "apres-cancer-suivi",
            "dossier-communicant", "boite-a-outils-3c", title="Étape par étape",
        ),
    )  # fmt: skip


def _add_announcement_page(section):
    section.add(
        "Le dispositif d’annonce",
        "dispositif-d-annonce",
        "Un lieu, du temps, quelqu’un qui reste : organiser l’annonce et s’assurer qu’elle a été entendue.",
        build_paragraph(
            "<h2>Ce que l’équipe prépare</h2><ul><li>Un lieu calme, sans téléphone, réservé à l’avance.</li>"
            "<li>Le dossier lu, et la question posée : « Que savez-vous déjà ? »</li><li>Une infirmière "
            "présente, ou un rendez-vous avec elle dans les jours qui suivent.</li></ul>"
        ),
        blocks.build_table(
            "Quatre temps et leur trace",
            ("Temps", "Délai visé (exemple)", "Trace"),
            ("Médical", "À la réception des résultats", "Courrier au médecin traitant le jour même"),
            ("Accompagnement soignant", "Sous trois jours", "Fiche d’accompagnement"),
            ("Soins de support", "À chaque étape", "Grille de repérage"),
            ("Lien avec la ville", "Avant le premier traitement", "Fiche de liaison et numéro d’appel"),
        ),
        blocks.build_accordion(
            (
                "La personne est venue seule : que faire ?",
                "Lui proposer d’appeler quelqu’un, de revenir accompagnée, ou un appel de l’infirmière le "
                "lendemain.",
            ),
            (
                "L’annonce a eu lieu ailleurs",
                "Reprendre depuis le début : ce qui a été dit, compris, et ce qui reste en suspens.",
            ),
            ("En cas de rechute", "Le dispositif s’applique de la même façon, avec plus de temps encore."),
        ),
        blocks.build_document_list("Pour l’équipe", "Annonce d’un cancer : repères pour l’équipe"),
    )


def _add_tumor_board_page(section, pictures):
    section.add(
        "La réunion de concertation",
        "concertation",
        "Préparer une demande, discuter un dossier, transmettre la proposition : le fil de la réunion.",
        blocks.build_picture(
            pictures["concertation"], "Plusieurs spécialistes étudient ensemble chaque dossier."
        ),
        build_paragraph(
            "<h2>Avant, pendant, après</h2><p>Un dossier incomplet est un dossier reporté. La demande dit la "
            "question posée, l’histoire en cinq lignes et ce que la personne souhaite.</p>"
        ),
        (
            "timeline",
            [
                {"date": when, "title": title, "text": f"<p>{apply_typography(text)}</p>"}
                for when, title, text in (
                    ("J – 7", "La demande", "Saisie dans le dossier communicant, pièces jointes."),
                    (
                        "J – 2",
                        "La liste",
                        "Le secrétariat vérifie les images et prévient les spécialités attendues.",
                    ),
                    (
                        "Jour J",
                        "La discussion",
                        "Au moins trois spécialités ; le quorum est noté avec les présents.",
                    ),
                    (
                        "J + 2",
                        "La proposition",
                        "Relue, validée, adressée au médecin traitant et au demandeur.",
                    ),
                )
            ],
        ),
        blocks.build_document_list(
            "Les outils",
            "Fiche de recueil pour une réunion de concertation",
            "Guide d’organisation d’une réunion de concertation à distance",
        ),
        blocks.build_related_pages("referentiels", "dispositif-d-annonce"),
    )


def _add_supportive_care_page(section):
    section.add(
        "Organiser les soins de support",
        "soins-de-support-organisation",
        "Repérer, orienter, réévaluer : ne laisser personne découvrir trop tard ce qui existait.",
        build_paragraph(
            "<h2>Repérer à chaque étape</h2><p>Une grille courte, la même partout, remplie avec la personne. "
            "Elle se relit au début des traitements, au milieu, à la fin, et à toute demande.</p>"
        ),
        blocks.build_table(
            "Orienter (exemple de grille)",
            ("Besoin repéré", "Première réponse", "Si cela ne suffit pas"),
            ("Douleur", "Équipe référente", "Consultation spécialisée"),
            ("Dénutrition", "Diététicienne", "Avis nutritionnel, hospitalisation de jour"),
            ("Détresse", "Psychologue", "Psychiatre de liaison"),
            ("Perte d’activité", "Activité physique adaptée", "Réadaptation"),
            ("Difficultés sociales", "Assistante sociale", "Réunion avec les services du département"),
        ),
        blocks.build_people(
            "Une équipe, plusieurs métiers",
            ("Infirmière de coordination", "tient le fil et rappelle"),
            ("Diététicienne", "évalue à chaque venue"),
            ("Psychologue", "reçoit les proches aussi"),
            ("Assistante sociale", "ouvre les droits avant qu’ils manquent"),
        ),
        blocks.build_related_pages("toxicites-des-traitements", "aide"),
    )


def _add_follow_up_page(section):
    section.add(
        "L’après-cancer",
        "apres-cancer-suivi",
        "Passer le relais sans rompre le lien : le programme de l’après-cancer et le suivi partagé.",
        build_paragraph(
            "<h2>Préparer la fin avant la fin</h2><p>Le programme personnalisé de l’après-cancer se remplit "
            "avec la personne, dans le mois qui précède la dernière séance. Il dit qui fait quoi, à quel "
            "rythme, et qui rappeler.</p>"
        ),
        blocks.build_table(
            "Suivi partagé (exemple)",
            ("Moment", "Équipe hospitalière", "Médecin traitant"),
            ("3 mois", "Consultation", "Bilan social et professionnel"),
            ("6 mois", "Sur appel", "Consultation"),
            ("12 mois", "Consultation", "Consultation"),
            ("Ensuite", "Sur appel", "Une fois par an"),
        ),
        blocks.build_document_list("À remettre", "Après les traitements : préparer la suite"),
        blocks.build_related_pages("apres-les-traitements", "medicaments"),
    )


def _record(section, pictures):
    """Add the page about the shared cancer record, whose figures are real and public."""
    section.add(
        "Le dossier communicant de cancérologie",
        "dossier-communicant",
        "Le DCC garde les fiches de concertation et les programmes de soins, et les fait circuler.",
        build_source(f"{ONCOMIP}."),
        blocks.build_figures(
            ("49 120", "fiches de concertation en 2015"),
            ("103", "réunions informatisées"),
            ("91 %", "des réunions dans le dossier partagé"),
            source=ONCOMIP,
        ),
        blocks.build_chart(
            "Fiches enregistrées chaque année en Midi-Pyrénées", "lines", ("Année", "Fiches"), *FORMS,
            source=ONCOMIP,
        ),
        build_paragraph(
            "<h2>À quoi il sert</h2><p>Une fiche saisie une fois se lit partout où la personne est soignée. "
            "Le médecin traitant la reçoit par messagerie sécurisée ; la réunion suivante la "
            "retrouve.</p><h2>Qui y entre</h2><p>Les professionnels qui soignent la personne, avec leur "
            "carte, et elle seule peut s’y opposer. Ce site n’en montre rien : il n’y a ici que le "
            "chemin.</p>"
        ),
        blocks.build_accordion(
            ("Comment demander un accès ?", "Par le référent de votre établissement, en deux jours."),
            ("J’ai oublié mon mot de passe", "Le support répond du lundi au vendredi, de 8 h à 18 h."),
            (
                "Une fiche contient une erreur",
                "Son auteur la corrige ; l’ancienne version reste lisible, avec sa date.",
            ),
            ("Le patient refuse", "Son opposition est notée, et la fiche ne circule pas."),
        ),
        blocks.build_button("Ouvrir le dossier communicant", url="https://dcc.demo.invalid/"),
        blocks.build_picture(pictures["visio"], "Un même dossier, lu là où la personne est soignée."),
    )  # fmt: skip


def _add_toolbox_page(section):
    """Add the toolbox page for coordination centres (3C)."""
    add_dossier(
        section.page, section.author, "Boîte à outils des centres de coordination (3C)", "boite-a-outils-3c",
        "Ce qu’un centre de coordination en cancérologie tient à portée de main : concertation, annonce, "
        "qualité.",
        [
            ("Tenir les réunions", "Le calendrier, la liste, les présents, la fiche.",
             ["concertation", "dossier-communicant"],
             ["Fiche de recueil pour une réunion de concertation",
              "Guide d’organisation d’une réunion de concertation à distance"]),
            ("Accompagner l’annonce", "Vérifier chaque année que les quatre temps ont lieu.",
             ["dispositif-d-annonce"], ["Annonce d’un cancer : repères pour l’équipe"]),
            ("Faire connaître les soins de support", "Une grille et deux dépliants à remettre.",
             ["soins-de-support-organisation"], ["Vivre avec la fatigue", "Manger pendant les traitements"]),
            ("Mesurer", "Trois indicateurs suffisent : le délai, le quorum, la fiche reçue en ville.",
             ["referentiels"], ["Rapport d’activité 2025"]),
        ],
        theme="parcours-de-soins",
        audience="professionals",
        contacts_title="Les centres de coordination",
        contacts=[
            build_contact(apply_typography(name), place=address.rpartition(" ")[2], phone=phone)
            for name, address, phone, *_ in CENTRES
        ],
    )  # fmt: skip
