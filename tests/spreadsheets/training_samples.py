"""Sample training spreadsheets: the responses to an online registration form."""

from datetime import date

from cms.core.dated import today
from tests import factories
from tests.cms.imports.helpers import csv_bytes
from tests.spreadsheets.spreadsheet import Spreadsheet
from tests.training import factories as training_factories


def create_session():
    """Create a session of course F00012 on 12 March 2099, and a person who can register."""
    taught_course = training_factories.create_course("Annoncer une maladie grave", pk=12)
    training_factories.publish_with_charter(taught_course)
    training_factories.create_session(taught_course, days=(date(2099, 3, 12) - today()).days)
    factories.create_person(first_name="Éva", last_name="Durand", email="eva@ch.invalid")


SPREADSHEETS = [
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
        records=create_session,
        columns={"Un régime ?": "Régime alimentaire"},
        filled={"Formation : référence": "F00012", "Session": "12/03/2099"},
    ),
]
