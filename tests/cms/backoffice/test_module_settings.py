"""The « Modules » screen."""

from django.urls import reverse
from django_tasks_db.models import DBTaskResult

from association.people.accounts.backoffice.actions import get_grantable_role_choices
from cms.backoffice.first_steps import has_chosen_modules
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.core.modules import REGISTERS, Module, ModuleSwitch, get_disabled_modules
from cms.mail.models import State
from cms.mail.services import queue_raw_email
from tests.cms.backoffice.helpers import get_html
from tests.factories import UserFactory


def test_administrator_chooses_modules(disable_modules, staff_client, django_capture_on_commit_callbacks):
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    form = client.get(reverse("modules")).context["form"]
    ticked = {field.name: "on" for field in form if field.initial}
    assert set(ticked) == set(Module) - REGISTERS
    assert not has_chosen_modules()
    del ticked["training"]
    with django_capture_on_commit_callbacks(execute=True):
        response = client.post(reverse("modules"), ticked | {"watch": "on"}, follow=True)
    assert "le module « Qualiopi » est désactivé" in " ".join(get_html(response).split())
    assert get_disabled_modules() == REGISTERS - {Module.WATCH} | {Module.TRAINING, Module.QUALIOPI}
    assert has_chosen_modules()
    logged = AuditEntry.objects.get_for_model(ModuleSwitch)
    assert {entry.label: entry.values["is_enabled"][1] for entry in logged} == {
        "Formations": False,
        "Qualiopi": False,
        "Veille": True,
    }
    assert DBTaskResult.objects.filter(task_path="cms.site.search.tasks.rebuild_later").exists()


def test_role_is_offered_while_one_of_its_modules_is_on(disable_modules):
    disable_modules(Module.TRAINING, Module.GOVERNANCE)
    offered = dict(get_grantable_role_choices(UserFactory(is_superuser=True)))
    assert set(Role) - set(offered) == {Role.TRAINING_MANAGER}


def test_switching_off_asks_first_when_something_would_stop(disable_modules, staff_client):
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    invoice, convocation = (
        queue_raw_email(kind=kind, to="a@exemple.invalid", subject="Objet", text="Texte")
        for kind in ("finance.invoice", "governance.convocation")
    )
    ticked = {module.value: "on" for module in set(Module) - REGISTERS - {Module.BILLING}}
    response = client.post(reverse("modules"), ticked)
    assert "E-mails en attente, qui ne partiront pas (1)" in get_html(response)
    assert get_disabled_modules() == REGISTERS

    hidden = {field.name: field.value() for field in response.context["form"]}
    client.post(reverse("modules"), hidden | {"confirmed": "1"})
    assert get_disabled_modules() == REGISTERS | {Module.BILLING}
    invoice.refresh_from_db()
    convocation.refresh_from_db()
    assert (invoice.state, convocation.state) == (State.CANCELLED, State.QUEUED)
