"""The trials of a region, from the register to a consultation and to their closure, from the empty site."""

import pytest
from django_tasks_db.models import DBTaskResult

from care.trials.services import refresh
from tests.browser.conftest import NARROW
from tests.care.trials.factories import RODEZ, build_location, build_record
from tests.care.trials.fake_register import serve_register
from tests.journeys.test_publishing import open_menu

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

LUNG = "A Study of Exemplinib"
SUMMARY = "Un comprimé est comparé au traitement habituel."


def test_trials_from_the_register_to_a_consultation(
    administrator, make_actor, assert_accessible, live_server
):
    doctor = make_actor("Hélène", "Castan", NARROW)
    with serve_register() as register:
        register.records = [
            build_record(
                1, build_location(), build_location("Hôpital du Causse", "NOT_YET_RECRUITING", RODEZ)
            ),
            build_record(
                2, title="A Breast Study", conditions=("Breast Cancer",), eligibilityCriteria="HER2"
            ),
        ]
        switch_register_on(administrator, assert_accessible)
        confirm_trials(administrator, assert_accessible)
        add_local_knowledge(administrator, assert_accessible)
        publish_help_page(administrator)
        assert administrator.form_count <= 9

        doctor.open(f"{live_server.url}/aide/essais/")
        doctor.submit("Chercher", {"Commune": "Millau", "Mot des critères": "egfr"})
        for text in ("1 essai ouvert", SUMMARY, "Documented EGFR mutation", "à 53 km", "05 36 49 00 01"):
            doctor.sees(text)
        assert_accessible(doctor.page, fits=True)

        register.records[0] = build_record(1, build_location(status=None), status="TERMINATED")
        refresh.read_register()
        doctor.page.reload()
        doctor.sees("Aucun essai ouvert")


def open_trials(manager) -> None:
    open_menu(manager, "Annuaires", "Offres de soins et essais")
    manager.click("Essais cliniques")


def switch_register_on(manager, assert_accessible) -> None:
    open_trials(manager)
    manager.click("Ouvrir le registre")
    manager.click("Choisir la région")
    manager.page.get_by_role("combobox", name="Région").select_option(label="Occitanie")
    manager.submit("Enregistrer")
    manager.submit("Activer et lire le registre")
    manager.sees("Lecture en cours")
    DBTaskResult.objects.get(task_path__endswith="read_trial_register_now").task.call()
    manager.sees("2 essais ajoutés")
    assert_accessible(manager.page)


def confirm_trials(manager, assert_accessible) -> None:
    manager.click("Confirmer 2 essais")
    assert_accessible(manager.page)
    manager.submit("Enregistrer ces décisions")
    manager.sees("2 essais publiés")
    manager.click("Reconnaître les centres")
    manager.get_field("Institut Exemple").select_option(label="Aucun : afficher ce nom")
    assert_accessible(manager.page)
    manager.submit("Enregistrer ces établissements")
    manager.sees("1 nom de centre")


def add_local_knowledge(manager, assert_accessible) -> None:
    manager.click(LUNG)
    manager.click("Modifier")
    manager.submit("Enregistrer", {"En deux phrases": SUMMARY})
    manager.click("Mettre à jour les centres")
    manager.get_field("Recrutement").select_option(label="Ouvert")
    assert_accessible(manager.page)
    manager.submit("Enregistrer", {"Téléphone public de l’équipe": "0536490001"})


def publish_help_page(manager) -> None:
    open_trials(manager)
    manager.click("Créer la rubrique")
    manager.submit("Créer les rubriques cochées")
    open_trials(manager)
    manager.click("Ouvrir la page")
    manager.submit("Publier", within="body")
