"""Sample training spreadsheets: a partner's catalogue, its session dates and form responses."""

from datetime import date

from cms.core.dated import today
from tests import factories
from tests.cms.imports.files import csv_bytes
from tests.spreadsheets.spreadsheet import Spreadsheet
from tests.training import making

INSTITUTE, TITLE = "Institut d’essai", "Annoncer une maladie grave"
COURSE = ["Organisme", "Titre", "Résumé", "Objectifs", "Public", "Durée", "Tarif", "Contact", "Accessibilité"]


def institute():
    return making.provider(name=INSTITUTE)


def course():
    making.course(TITLE, provider=institute())


def session():
    """Create a session of course F00012 on 12 March 2099, and a person who can register."""
    taught_course = making.course(TITLE, pk=12)
    making.online(taught_course)
    making.session(taught_course, days=(date(2099, 3, 12) - today()).days)
    factories.person(first_name="Éva", last_name="Durand", email="eva@ch.invalid")


SPREADSHEETS = [
    Spreadsheet(
        "of courses, written to be read",
        "courses",
        csv_bytes(
            [
                COURSE,
                [
                    INSTITUTE,
                    TITLE,
                    "Une journée pour s’exercer.",
                    "• Choisir ses mots\n• Accueillir une émotion",
                    "Médecins ; Infirmières",
                    "7 h",
                    "350 €",
                    "formations@institut.invalid",
                    "Référente handicap : 05 36 49 00 12",
                ],
                ["idem", "Respirer", "Un atelier.", "Souffler", "", "3h30", "Gratuit", "idem", "idem"],
            ]
        ),
        {
            2: {
                "Objectifs": "Choisir ses mots\nAccueillir une émotion",
                "Professions": "Médecin ; Infirmier",
                "Durée en heures": "7,00",
                "Prix par personne": "350,00",
            },
            3: {"Organisme": INSTITUTE, "Durée en heures": "3,50", "Prix par personne": "0,00"},
        },
        records=institute,
    ),
    Spreadsheet(
        "of dates, as a programme announces them",
        "course-sessions",
        csv_bytes(
            [
                ["Organisme", "Formation", "Dates", "Ville", "Département", "Modalité"],
                [INSTITUTE, TITLE, "Vendredi 12 mars 2027, 9h-12h30 et 13h30-17h", "Foix", "9", "Présentiel"],
                [INSTITUTE, TITLE, "le 2 avril 2027 : de 9 h à 12 h / 14 h à 17 h", "", "", "Distanciel"],
                [INSTITUTE, TITLE, "En mai", "", "", ""],
            ]
        ),
        {
            2: {
                "Demi-journées": "12/03/2027 09:00-12:30 ; 12/03/2027 13:30-17:00",
                "Département": "Ariège (09)",
                "Modalité": "Sur place",
            },
            3: {
                "Demi-journées": "02/04/2027 09:00-12:00 ; 02/04/2027 14:00-17:00",
                "Modalité": "À distance",
            },
            4: "« En mai » n’est pas reconnu",
        },
        records=course,
    ),
    Spreadsheet(
        "of answers to an online form, whose headings are questions",
        "registrations",
        csv_bytes(
            [
                ["Horodateur", "Adresse e-mail", "Nom et prénom", "Faut-il un aménagement ?", "Un régime ?"],
                ["2026/12/01 10:32:11 AM UTC+1", "eva@ch.invalid", "Durand Éva", "Fauteuil roulant", "Aucun"],
                ["2026/12/01 11:02:45 AM UTC+1", "anne@ch.invalid", "Petit Anne", "Non", ""],
            ],
            ",",
        ),
        {
            2: {"Aménagement": "Fauteuil roulant", "Régime alimentaire": None},
            3: "Aucune personne enregistrée n’a ce nom",
        },
        records=session,
        columns={"Un régime ?": "Régime alimentaire"},
        filled={"Formation : référence": "F00012", "Session": "12/03/2099"},
    ),
]
