"""Declarations to the préfecture."""

from datetime import timedelta

import pytest
from dateutil.relativedelta import relativedelta
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from association.governance.bodies.services.mandates import mandates
from association.governance.models import Body, OfficerDetails, PrefectureDeclaration
from association.governance.prefecture.changes import (
    get_pending_changes,
    get_supporting_decisions,
    summarise_changes,
)
from association.governance.prefecture.officer_list import get_officers
from association.governance.prefecture.services import (
    OfficerDetailsLink,
    record_declaration,
)
from association.membership.models import FoundingText
from association.people.models import Profession
from cms.backoffice.issued_documents import get_download_url
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.documents.models import IssuedDocument
from cms.site.pages.models import NetworkSettings
from tests import factories
from tests.association.governance.factories import (
    BEGUN,
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
    move_start_to_now,
)
from tests.cms.backoffice.helpers import get_edit_data, get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def days_ago(days):
    return today() - timedelta(days=days)


def get_descriptions():
    return summarise_changes(get_pending_changes())


@shared_fixture
def treasurer():
    treasury = create_seat(create_bodies()[Body.Kind.EXECUTIVE_BOARD], "Trésorerie", office="treasurer")
    return create_mandate(
        treasury,
        factories.create_person(first_name="Noé", last_name="Castan", email="noe@essais.invalid"),
        start_on=days_ago(10),
    )


def test_declaration_covers_only_changes_known_and_effective_on_its_day(treasurer):
    create_mandate(treasurer.seat, kind="deputy", start_on=days_ago(10))
    create_mandate(create_seat(treasurer.seat.body, "Siège ancien"))
    assert get_descriptions() == [("Entrée en fonction", "Noé Castan"), ("Trésorerie", "Noé Castan")]
    record_declaration(declared_on=days_ago(11))
    assert get_descriptions()
    for _ in range(2):
        declaration = record_declaration(declared_on=today())
    assert (declaration.subject, get_descriptions()) == ("Changement de dirigeants", [])
    mandates.end(row=treasurer, on=days_ago(2), reason="resignation")
    assert get_descriptions() == [("Fin des fonctions", "Noé Castan"), ("Trésorerie", "Fonction vacante")]
    with pytest.raises(BusinessRuleError, match="futur"):
        record_declaration(declared_on=days_ago(-1))


def test_amendment_of_statutes_is_one_change_with_its_decision():
    meeting = move_start_to_now(create_draft_meeting(create_bodies()[Body.Kind.ASSEMBLY]))
    item = meeting.items.create(title="Modification des statuts", kind="decision", regime="extraordinary")
    item.resolutions.create(text="Article 3", state="rejected")
    assert not get_pending_changes()
    amendment = item.resolutions.create(text="Article 16", state="adopted")
    assert list(get_supporting_decisions(get_pending_changes())) == [amendment]
    for version, day in enumerate((BEGUN, days_ago(5), today())):
        FoundingText.objects.create(kind="statutes", version=version, adopted_on=day)
    assert [change.day for change in get_pending_changes()] == [days_ago(5), today()]


def test_network_that_is_not_an_association_declares_nothing(treasurer):
    NetworkSettings.load()
    NetworkSettings.objects.update(legal_form="Groupement de coopération sanitaire")
    assert not get_pending_changes()


def test_new_office_of_a_seat_is_a_change(secretary_client, treasurer):
    record_declaration(declared_on=today())
    url = reverse("seat:edit", args=[treasurer.seat_id])
    secretary_client.post(
        url, get_edit_data(secretary_client, url, office="president", start_on="03/01/2022", order=1)
    )
    assert get_descriptions() == [("Présidence", "Noé Castan")]


def test_secretary_goes_from_task_to_receipt(secretary_client, treasurer):
    due_on = french_date(days_ago(10) + relativedelta(months=3))
    assert f"échéance le {due_on}" in get_html(secretary_client.get("/admin/"))
    url = reverse("prefecturedeclaration:add")
    person = treasurer.person_id
    assert "Il manque des informations pour 1 personne" in get_html(secretary_client.get(url))
    details = {"profession": "Médecin", "nationality": "Française", "home_address": "3 rue Haute, Albi"}
    secretary_client.post(reverse("prefecturedeclaration:officer", args=[person]), details)
    assert OfficerDetails.objects.values(*details).get() == details
    downloaded = secretary_client.post(reverse("prefecturedeclaration:pdf")).getvalue()
    assert "3 rue Haute, Albi" in parse_pdf(downloaded).words

    secretary_client.post(url, {"declared_on": f"{today():%d/%m/%Y}"})
    assert "Déclaration en préfecture" not in get_html(secretary_client.get("/admin/"))
    declaration = PrefectureDeclaration.objects.get()
    url = get_download_url(IssuedDocument.objects.get())
    assert url in secretary_client.get(declaration.get_backoffice_url()).text
    assert secretary_client.get(url).getvalue() == downloaded
    data = {"subject": declaration.subject, "file": SimpleUploadedFile("recu.pdf", b"%PDF-1.4 recu")}
    secretary_client.post(reverse("prefecturedeclaration:edit", args=[declaration.pk]), data)
    assert (
        secretary_client.get(reverse("prefecturedeclaration:file", args=[declaration.pk])).getvalue()
        == b"%PDF-1.4 recu"
    )
    secretary_client.post(reverse("prefecturedeclaration:delete", args=[declaration.pk]))
    assert get_pending_changes()


def test_volunteer_role_is_not_proposed_as_a_profession():
    role, _ = Profession.objects.get_or_create(code="patient-partenaire")
    create_mandate(create_seat(create_bodies()["board"]), factories.create_person()).person.professions.add(
        role
    )
    assert [officer.details.profession for officer in get_officers()] == [""]


def test_re_elected_officer_is_named_once(treasurer):
    record_declaration(declared_on=days_ago(9))
    mandates.end(row=treasurer, on=days_ago(2), reason="term")
    create_mandate(treasurer.seat, treasurer.person, start_on=days_ago(2))
    assert get_descriptions() == [("Mandat renouvelé", "Noé Castan"), ("Trésorerie", "Noé Castan")]


def test_link_takes_details_without_showing_them_and_ends_with_the_mandate(client, treasurer):
    path = OfficerDetailsLink(treasurer.person).path
    details = {"profession": "Médecin", "nationality": "Française", "home_address": "3 rue Haute, Albi"}
    page = get_html(client.post(path, details, follow=True))
    assert OfficerDetails.objects.values(*details).get(person=treasurer.person) == details
    assert "Vos informations sont enregistrées" in page
    assert "rue Haute" not in page
    mandates.end(row=treasurer, on=days_ago(2), reason="resignation")
    assert client.post(path, details).status_code == 404
