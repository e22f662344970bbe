"""Logs and task arguments contain no name, e-mail address or secret."""

import json
import logging

import pytest
from django_tasks_db.models import DBTaskResult

from association.people.models import User
from association.privacy.models import ErasureRequest
from association.privacy.tasks import anonymise_erasure_notices, nightly_purge
from cms.backoffice.roles import Role
from cms.mail.message_queue import message_queue
from cms.mail.sender import drain
from cms.ops.logs import JSONFormatter
from tests.association.people.accounts.helpers import reauthenticate, sign_up
from tests.association.people.test_declarations import signed_form_data
from tests.cms.mail.helpers import extract_link, get_emails_to

pytestmark = pytest.mark.django_db

EMAIL = "zoe.zzcanari@hopital.invalid"
FIRST = "Zoezzcanari"
LAST = "Durandzzcanari"
PASSWORD = "un secret zzcanari bien long"
NEW_PASSWORD = "un autre zzcanari bien long"
COMPANY = "Laboratoire zzcanari"


def run_user_journeys(client, administrator):
    """Run every user action from sign-up to erasure, and return the secrets used."""
    sign_up(client, EMAIL, PASSWORD, first_name=FIRST, last_name=LAST)
    confirmation = extract_link(get_emails_to(EMAIL)[-1], "/compte/confirm-email/")
    client.post(confirmation)
    client.post("/compte/login/", {"login": EMAIL, "password": "pas le bon zzcanari"})
    client.post("/compte/login/", {"login": EMAIL, "password": PASSWORD})
    client.post("/compte/logout/")
    client.post("/compte/password/reset/", {"email": EMAIL})
    reset = extract_link(get_emails_to(EMAIL)[-1], "/compte/password/reset/key/")
    form = client.get(reset, follow=True).request["PATH_INFO"]
    client.post(form, {"password1": NEW_PASSWORD, "password2": NEW_PASSWORD})
    client.post("/compte/login/", {"login": EMAIL, "password": NEW_PASSWORD})
    client.post(
        "/espace/profil/modifier/", {"first_name": FIRST, "last_name": LAST, "phone": "05 61 zzcanari"}
    )
    client.post("/espace/profil/adresses/", {"address": "autre.zzcanari@hopital.invalid"})
    client.post("/espace/consentements/", {"purpose": "surveys", "given": "yes"})
    link = {"liens-0-company": COMPANY, "liens-0-subject": "zzcanari"}
    client.post("/espace/interets/declarer/", signed_form_data(**link))
    client.post("/espace/fiche-publique/", {"published": "on", "presentation": "zzcanari"})
    client.post("/compte/reauthenticate/", {"password": NEW_PASSWORD})
    assert COMPANY in client.get("/espace/donnees/telecharger/").text
    client.post("/espace/donnees/effacement/", {"understood": "on"})
    erasure_request = ErasureRequest.objects.get()
    client.force_login(administrator)
    reauthenticate(client)
    drain(message_queue)
    client.post(f"/admin/erasurerequest/effacer/{erasure_request.pk}/", {"confirmation": "EFFACER"})
    drain(message_queue)
    anonymise_erasure_notices()
    nightly_purge()
    assert not User.objects.filter(email=EMAIL).exists()
    return [part for link in (confirmation, reset) for part in link.strip("/").split("/") if len(part) > 12]


def test_logs_and_task_arguments_contain_no_personal_data(client, site, create_staff_user, caplog):
    caplog.set_level(logging.INFO)
    for name in ("django.request", "django.tasks", "django_tasks", "django_tasks_db", "allauth"):
        caplog.set_level(logging.DEBUG, logger=name)
    secrets = run_user_journeys(client, create_staff_user(Role.NETWORK_ADMINISTRATOR))
    logging.getLogger("cms").info("the control: a line is read here")
    formatter = JSONFormatter()
    lines = [formatter.format(record) + str(record.args) + json.dumps(record.__dict__, default=str)
             for record in caplog.records]  # fmt: skip
    assert any("the control" in line for line in lines)
    log_text = "\n".join(lines).lower()
    for word in ("zzcanari", *(secret.lower() for secret in secrets)):
        assert word not in log_text, [line for line in lines if word in line.lower()]
    task_arguments = [json.dumps(task.args_kwargs).lower() for task in DBTaskResult.objects.all()]
    assert not [line for line in task_arguments if "zzcanari" in line or "@" in line]
