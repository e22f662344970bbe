"""Concurrent edits of one import must be reviewed before confirmation."""

from contextlib import suppress

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from association.organisations.models import Organisation
from association.people.models import Person
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.imports import confirmation
from cms.imports.confirmation import StaleRowsError
from cms.imports.preview_edits import get_preview_edits
from cms.imports.undo import undo
from steering.models import Step
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import stage_rows
from tests.steering.factories import create_project

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]


def test_colleague_change_must_be_reviewed_before_confirmation(secretary_client, create_staff_user):
    line = {"Nature": "Site géographique"}
    batch = stage_rows(
        "organisations", line | {"Raison sociale": "CH DU PORT"}, line | {"Raison sociale": "CLINIQUE DU LAC"}
    )
    preview_url, confirm_url = (reverse(f"imports:{name}", args=[batch.pk]) for name in ("batch", "confirm"))
    seen_edits = secretary_client.get(preview_url).context["others_edits"]
    colleague = create_staff_user(Role.NETWORK_ADMINISTRATOR, first_name="Karim", last_name="Bousquet")
    colleague_client = Client()
    colleague_client.force_login(colleague)
    colleague_client.post(reverse("imports:tick", args=[batch.pk, 2]), {"retenir": "non"})

    refused_response = secretary_client.post(confirm_url, {"vu": seen_edits}, follow=True)
    assert "vient de modifier cet aperçu" in get_html(refused_response) and not Organisation.objects.exists()
    assert "revérifiées ici par Karim Bousquet" in get_html(refused_response)
    confirmed_response = secretary_client.post(
        confirm_url, {"vu": refused_response.context["others_edits"]}, follow=True
    )
    assert Organisation.objects.count() == 1 and "Karim Bousquet" in get_html(confirmed_response)
    assert get_preview_edits(batch).get().user == colleague


def make_person_row(person):
    return {"Référence": person.reference, "Nom": person.last_name, "Prénom": person.first_name}


def test_rows_reanalysed_by_colleague_must_be_reviewed(secretary_client, create_staff_user):
    edited_person = factories.create_person()
    batch = stage_rows("people", make_person_row(edited_person) | {"Téléphone": "05 61 00 00 01"})
    Person.objects.filter(pk=edited_person.pk).update(phone="05 61 00 00 02", updated_at=timezone.now())
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirmation.confirm(batch=batch, user=create_staff_user(Role.NETWORK_ADMINISTRATOR))
    response = secretary_client.post(reverse("imports:confirm", args=[batch.pk]), {"vu": 0}, follow=True)
    assert "vient de modifier cet aperçu" in get_html(response)


def test_personal_data_export_omits_internal_notes_of_undone_import(client, create_staff_user):
    person = factories.create_person(user=factories.UserFactory())
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    batch = stage_rows(
        "people",
        make_person_row(person) | {"Notes internes": "Litige avec un tiers"},
    )
    undo(batch=confirmation.confirm(batch=batch, user=administrator), user=administrator)
    client.force_login(person.user)
    reauthenticate(client)
    export = client.get("/espace/donnees/telecharger/").text
    assert "Lignes de fichiers importés" in export and "Litige" not in export


def test_undoing_an_import_does_not_take_somebody_out_of_a_project():
    batch = confirmation.confirm(batch=stage_rows("people", {"Nom": "Durand", "Prénom": "Éva"}), user=None)
    Step.objects.create(project=create_project(), title="Relire", responsible=Person.objects.get())
    with suppress(BusinessRuleError):
        undo(batch=batch, user=None)
    assert Step.objects.get().responsible
