"""The script of test_local_folder.py: it uses the example's app, in a process where LOCAL_DIR names it."""

import re
from datetime import date
from io import BytesIO

from django.apps import apps
from django.contrib.auth.management import create_permissions
from django.core.checks import run_checks
from django.db import connection
from django.test import Client
from django.urls import reverse
from loans.models import EquipmentPage, Inventory, Loan, LoanTermsPage
from pypdf import PdfReader

from association.involvements.asking import NOW
from association.merging.services.merging import merge
from association.people.models import Person
from association.people.services.staff import grant_role
from association.privacy.services.erasure import erase_person
from association.privacy.services.export import as_json
from association.privacy.services.subjects import build_subject
from association.questions.question import QUESTION_PARAM, Condition, Group, dump_question
from cms.backoffice.roles import Role, sync_roles
from cms.documents import pdf
from cms.mail.models import Message
from cms.mail.services import render_email
from cms.ops.full_export.tables import ExportedTable, RecordNameCache, get_exported_models
from cms.site.pages.blocks.sections import FeaturedBlock
from tests import factories
from tests.public_site import add_page, make_site

NOTICE = "Avec le soutien de la Région Exemple"


def install() -> None:
    """Create the tables, which `migrate` would take much longer to do. A check compares the migration."""
    assert run_checks(tags=["models", "local"], include_deployment_checks=True) == []
    app = apps.get_app_config("loans")
    with connection.schema_editor() as editor:
        for model in app.get_models():
            editor.create_model(model)
    create_permissions(app, verbosity=0)
    sync_roles()


def check_pages_and_styles() -> None:
    home = make_site().home
    client = Client()
    for page in (
        EquipmentPage(title="Vidéoprojecteur", slug="materiel", description="<p>Un mois au plus.</p>"),
        LoanTermsPage(title="Conditions", slug="conditions", terms="<p>Un mois au plus.</p>"),
    ):
        html = client.get(add_page(home, page).url).text
        assert "Un mois au plus." in html
        assert NOTICE in html
        assert "Nous contacter" in html
        assert page.title in client.get("/api/v2/pages/?fields=*").text
        block = FeaturedBlock()
        assert page.title in block.render(block.to_python({"items": [{"page": page.pk}]}))
    styles = client.get("/static/cms/site/site.css").getvalue().decode()
    assert styles.index(".site-footer") < styles.index(".funding-notice")


def check_menu_and_permissions() -> None:
    url = reverse("wagtailsnippets_loans_loan:list")
    for role, is_allowed in ((Role.MEMBERSHIP_ADMINISTRATOR, True), (Role.ACCOUNTANT, False)):
        user = factories.UserFactory()
        grant_role(user=user, role=role, by=None)
        client = Client()
        client.force_login(user)
        assert (url in client.get(reverse("whats_new")).text) == is_allowed
        assert (client.get(url).status_code == 200) == is_allowed


def check_record() -> None:
    person = factories.create_person()
    loan = Loan.objects.create(equipment="Borne", borrower=person, due_on=date(2020, 1, 1))
    for role, is_allowed in ((Role.MEMBERSHIP_ADMINISTRATOR, True), (Role.TRAINING_MANAGER, False)):
        user = factories.UserFactory()
        grant_role(user=user, role=role, by=None)
        client = Client()
        client.force_login(user)
        response = client.get(person.get_backoffice_url())
        assert response.status_code == 200
        assert ("Borne" in response.text) == is_allowed
        has_loan = dump_question(Group([Condition("loan", period=NOW)]))
        answer = client.get(reverse("person:index"), {QUESTION_PARAM: has_loan})
        assert (person.get_backoffice_url() in answer.text) == is_allowed
    loan.delete()


def check_request() -> None:
    person = factories.create_person(email="anne@chu.invalid")
    loan = Loan.objects.create(equipment="Borne", borrower=person, due_on=date(2020, 1, 1))
    user = factories.UserFactory()
    grant_role(user=user, role=Role.MEMBERSHIP_ADMINISTRATOR, by=None)
    staff = Client()
    staff.force_login(user)
    staff.post(reverse("wagtailsnippets_loans_inventory:add"), {"due_on": "2099-01-01"})
    [path] = set(re.findall(r"/votre-reponse/[^/]+/", Message.objects.get(kind="requests.request").text))
    assert "Merci" in Client().post(path, {"condition": "Écran rayé"}, follow=True).text
    screen = reverse("requests:campaign", args=["inventaire", Inventory.objects.get().pk])
    assert "Écran rayé" in staff.get(screen).text
    assert "Écran rayé" in staff.get(person.get_backoffice_url(), {"onglets": "tous"}).text
    loan.delete()


def check_merge_exports_and_erasure() -> None:
    survivor = factories.create_person()
    absorbed = factories.create_person()
    Loan.objects.create(equipment="Tablette", borrower=absorbed, due_on=date(2030, 1, 1))
    other_loan = Loan.objects.create(
        equipment="Micro", borrower=factories.create_person(), due_on=date(2030, 1, 1)
    )
    merge(model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    assert Loan.objects.get(equipment="Tablette").borrower == survivor

    assert Loan in get_exported_models()
    assert "Tablette" in next(ExportedTable(Loan, RecordNameCache()).rows())
    assert "Tablette" in str(as_json(build_subject(person=survivor)))

    erase_person(person=survivor)
    assert list(Loan.objects.all()) == [other_loan]


def check_email_and_pdf() -> None:
    email = render_email("association/meetings/emails/date_poll.html", {"dates": []})
    assert NOTICE in email.html
    assert NOTICE in email.text
    assert "vos disponibilités" in email.subject
    assert "heure de Martinique" in email.text
    document = pdf.compile("loans/receipt.typ", {})
    assert NOTICE in PdfReader(BytesIO(document)).pages[0].extract_text()


def main() -> None:
    install()
    check_pages_and_styles()
    check_menu_and_permissions()
    check_record()
    check_request()
    check_merge_exports_and_erasure()
    check_email_and_pdf()
