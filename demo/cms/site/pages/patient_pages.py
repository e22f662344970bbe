"""The section « Patients et proches », for newly diagnosed patients and their relatives."""

from decimal import Decimal

from wagtail.contrib.redirects.models import Redirect

from care.models import HelpPage
from care.site_section import HELP_PAGE_BODY
from cms.site.pages.models import HomePage
from demo.cms.site.pages import blocks
from demo.cms.site.pages.text import build_paragraph, build_quote

#: Name, address, telephone, latitude and longitude of the town.
HOUSES = [
    ("Espace d’écoute de Toulouse", "3 rue de l’Exemple\n31000 Toulouse", "05 36 49 10 11",
     Decimal("43.6045"), Decimal("1.4440")),
    ("Espace d’écoute de Montpellier", "4 rue de l’Exemple\n34000 Montpellier", "05 36 49 10 12",
     Decimal("43.6108"), Decimal("3.8767")),
    ("Espace d’écoute de Rodez", "5 rue de l’Exemple\n12000 Rodez", "05 36 49 10 13",
     Decimal("44.3526"), Decimal("2.5740")),
    ("Espace d’écoute de Tarbes", "6 rue de l’Exemple\n65000 Tarbes", "05 36 49 10 14",
     Decimal("43.2329"), Decimal("0.0781")),
]  # fmt: skip


def create_patient_pages(section, pictures):
    section.open_landing_page(
        "Patients et proches",
        "patients-et-proches",
        "Comprendre ce qui va se passer, savoir à qui parler, préparer la suite : par où commencer.",
    )
    _add_after_diagnosis_page(section, pictures)
    _add_appointment_page(section)
    _add_help_page()
    _add_relatives_page(section)
    _add_after_treatment_page(section)


def _add_after_diagnosis_page(section, pictures):
    section.add(
        "Vous venez d’apprendre que vous avez un cancer",
        "apres-l-annonce",
        "Les premières semaines : ce qui est prévu pour vous, et ce que vous pouvez demander.",
        build_paragraph(
            "<h2>Quatre temps, pas un seul rendez-vous</h2><p>L’annonce ne se fait pas en une fois. Depuis "
            "les premiers plans cancer, elle est organisée en plusieurs temps, pour que chacun puisse poser "
            "ses questions quand elles viennent.</p>"
        ),
        blocks.build_table(
            "Les temps de l’annonce",
            ("Temps", "Avec qui", "Ce que vous pouvez y demander"),
            (
                "Le temps médical",
                "Le médecin",
                "Ce que l’on sait, ce que l’on propose, ce qui reste à décider",
            ),
            ("Le temps d’accompagnement", "Une infirmière", "De reprendre les mots, de dire vos craintes"),
            (
                "Les soins de support",
                "Selon vos besoins",
                "De l’aide pour la douleur, la fatigue, le travail",
            ),
            ("Le lien avec la ville", "Votre médecin traitant", "Qui appeler, le soir comme le week-end"),
        ),
        blocks.build_accordion(
            ("Puis-je venir avec quelqu’un ?", "Oui, avec la personne de votre choix, à chaque rendez-vous."),
            (
                "Puis-je demander un deuxième avis ?",
                "Oui. Parlez-en à votre médecin : il transmet votre dossier, et votre place n’est pas "
                "perdue.",
            ),
            (
                "Qui décide du traitement ?",
                "Plusieurs médecins proposent ensemble, en réunion de concertation. Vous décidez avec celui "
                "qui vous suit, et vous recevez un document qui résume ce qui est prévu.",
            ),
            (
                "Que dire aux enfants ?",
                "Des mots simples et vrais, à leur mesure. Une psychologue de l’équipe peut vous y aider.",
            ),
        ),
        blocks.build_video(
            "Que se passe-t-il en réunion de concertation ?",
            "https://film.demo.invalid/reunion",
            pictures["concertation"],
            [
                "Quatre médecins s’assoient autour d’une table. L’une lit le dossier d’une patiente : « Elle "
                "a 62 ans, elle habite seule, elle voudrait continuer à jardiner. »",
                "Chacun donne son avis ; une proposition est écrite. À la fin, le médecin appelle la "
                "patiente pour en parler avec elle : c’est elle qui décide.",
            ],
        ),
        blocks.build_document_list("À emporter", "Mes droits et mes démarches"),
        blocks.build_button("Trouver un établissement membre", slug="adherents"),
    )


def _add_appointment_page(section):
    section.add(
        "Préparer son rendez-vous",
        "preparer-son-rendez-vous",
        "Une feuille, trois questions, quelqu’un à côté de soi : de quoi ne rien oublier.",
        build_paragraph(
            "<h2>La veille</h2><ul><li>Écrivez vos trois questions les plus importantes, et commencez par "
            "elles.</li><li>Rassemblez vos ordonnances, vos derniers examens, la liste de ce que vous prenez "
            "sans ordonnance.</li><li>Demandez à un proche de venir, ou d’être au téléphone.</li></ul>"
            "<h2>Pendant</h2><p>Vous pouvez prendre des notes, faire répéter, dire que c’est trop à la fois. "
            "« Je n’ai pas compris » est une bonne phrase.</p>"
            "<h2>Après</h2><p>Notez ce que vous avez retenu, et ce qui manque. L’infirmière de coordination "
            "rappelle quand on le lui demande.</p>"
        ),
        blocks.build_accordion(
            ("Que veut dire ce mot ?", "Demandez-le sur le moment, ou notez-le : l’équipe le reprendra."),
            (
                "Comment lire mon ordonnance ?",
                "Chaque médicament a sa fiche pour les patients, à télécharger ou à demander au pharmacien.",
            ),
        ),
        blocks.build_document_list("Pour noter", "Carnet de suivi d’un traitement par voie orale"),
        blocks.build_related_pages("medicaments", "traitement-par-voie-orale", "questions-frequentes"),
    )


def _add_help_page():
    """Create the directory's page, which demo.care.care_services fills, before the pages that link to it."""
    page = HelpPage(
        title="Trouver de l’aide",
        slug="aide",
        intro="<p>Choisissez ce qu’il vous faut, puis indiquez votre commune.</p>",
        body=[
            *HELP_PAGE_BODY,
            blocks.build_document_list(
                "Deux dépliants", "Vivre avec la fatigue", "Manger pendant les traitements"
            ),
            blocks.build_places("Les espaces d’écoute", *HOUSES),
        ],
    )
    HomePage.objects.get().add_child(instance=page)
    Redirect.add_redirect("/patients-et-proches/se-faire-aider/", page)


def _add_relatives_page(section):
    section.add(
        "Proches : tenir dans la durée",
        "proches-aidants",
        "Accompagner quelqu’un sans s’oublier : ce qui existe pour vous aussi.",
        build_paragraph(
            "<h2>Vous n’êtes pas seulement « la personne de confiance »</h2><p>Conduire, écouter, tenir la "
            "maison, remplir les papiers : c’est beaucoup, et cela se partage. Dites à l’équipe qui vous "
            "êtes et ce que vous faites ; elle en tiendra compte.</p>"
        ),
        blocks.build_people(
            "Qui peut vous soulager",
            ("L’assistante sociale", "congé de proche aidant, aides à domicile, transport"),
            ("La psychologue", "un temps pour vous, sans la personne malade"),
            (
                "Les bénévoles d’associations",
                "une présence, une sortie, une parole de quelqu’un qui est passé par là",
            ),
            ("L’hospitalisation à domicile", "des soins chez vous, et quelqu’un qui répond la nuit"),
        ),
        build_quote(
            "On m’a demandé comment j’allais, moi. C’était la première fois.",
            "Alain, qui accompagne sa femme",
        ),
        blocks.build_related_pages("agenda", "liens-utiles", title="Des rencontres, des adresses"),
    )


def _add_after_treatment_page(section):
    section.add(
        "Après les traitements",
        "apres-les-traitements",
        "Le suivi, le retour au travail, ce qui reste : une étape à préparer comme les autres.",
        build_paragraph(
            "<p>La fin des traitements n’est pas toujours le soulagement que l’on attendait. Un document, le "
            "programme de l’après-cancer, dit ce qui est prévu : il se prépare avec vous avant la dernière "
            "séance.</p>"
        ),
        (
            "timeline",
            [
                {"date": when, "title": title, "text": f"<p>{text}</p>"}
                for when, title, text in (
                    ("Avant la fin", "Faire le point", "Ce qui va mieux, ce qui gêne, qui vous suivra."),
                    ("À trois mois", "Première consultation", "Ce qui reste, la reprise d’une activité."),
                    ("À six mois", "Le travail", "Une visite de préreprise, un poste adapté."),
                    ("À un an", "Le rythme du suivi", "Des examens plus espacés, avec le médecin traitant."),
                )
            ],
        ),
        blocks.build_document_list("À remplir ensemble", "Après les traitements : préparer la suite"),
        blocks.build_related_pages("aide", "proches-aidants"),
    )  # fmt: skip
