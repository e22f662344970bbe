"""Care services: update links, imports, crisis directories, community professionals and unmet needs."""

import re
from datetime import date, timedelta
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from association.membership.confirmations.request_kinds import ConfirmationLink
from association.membership.confirmations.services import confirmations as yearly
from association.merging.services.merging import merge
from association.organisations.models import Organisation
from care.care_services.backoffice import StaffServiceForm
from care.care_services.forms import PractitionerApplicationForm
from care.care_services.imports import ServicesFormat
from care.care_services.kinds import SERVICE_KINDS_BY_CODE
from care.care_services.services import links, service_contacts
from care.care_services.services.links import DirectoryContactLink
from care.coverage.measures import RegionalCoverage
from care.entries.services import batches, changes
from care.entries.services.error_reports import report_error
from care.models import CareService, Change, ContactLink, DccDeployment, RegionalNeed
from care.tasks import remind_directory_contacts
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.imports.undo import undo
from cms.mail.models import Message
from cms.site.editorial.models import Crisis, CrisisPage
from tests import factories
from tests.care import factories as care_factories
from tests.care.factories import MENDE, local_datetime, reload_entry
from tests.care.test_help import get_public_outputs, search_titles
from tests.cms.backoffice.helpers import get_edit_data, get_html
from tests.cms.imports.helpers import (
    count_states,
    csv_bytes,
    join_row_messages,
    run_import,
    stage_rows,
    upload,
)
from tests.public_site import add_page

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("clock", "site")]


def link_in(kind):
    return re.search(r"/annuaires/mes-fiches/[^/]+/", Message.objects.filter(kind=kind).latest("pk").text)[0]


def build_request(**typed):
    return {
        "title": "Claire Fabre, psychologue",
        "contact_email": "Claire@ville.invalid",
        "price": "payant",
        "care_types": care_factories.get_care_type_ids("psychologique"),
        "modality": "sur-place",
        "postcode": "48000",
        "city": "mende",
        "phone": "0465710042",
        "agrees": "on",
    } | typed


def join(client, **typed):
    return client.post(reverse("care_join"), build_request(**typed))


@pytest.fixture
def office(create_staff_user, client):
    other = type(client)()
    other.force_login(create_staff_user(Role.DIRECTORY_MANAGER))
    return other


@pytest.mark.search_index
def test_withdrawal_removes_professional_at_once_and_keeps_date(client, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        service = care_factories.create_private_practice()
        changes.propose(entry=service, values={"title": "Claire Fabre-Roux, psychologue"}, checked=True)
        changes.propose(
            entry=service,
            values={"care_types": care_factories.get_care_type_ids("psychologique", "social")},
            checked=True,
        )
    care_factories.validate_changes(
        {service.changes.get(field="care_types").pk: "Mme Fabre n’est pas assistante sociale"}
    )
    changes.propose(
        entry=service,
        values={"care_types": care_factories.get_care_type_ids("sexualite", "psychologique")},
        checked=True,
    )
    batch = batches.make_batch()
    report_error(organisation=None, entry=service, topic="other", message="Fabre a déménagé", email="")
    named = [path for path, text in get_public_outputs(client, service).items() if "Fabre" in text]
    assert len(named) == 8
    client.post(reverse("care_link"), {"email": "CLAIRE@ville.invalid"})
    url = f"{link_in('care.link')}{service.pk}/retrait/"
    with django_capture_on_commit_callbacks(execute=True):
        assert [client.post(url, {"retrait": ""}).status_code for _ in range(2)] == [302, 410]
    assert not [
        path for path, text in get_public_outputs(client, service).items() if re.search("Fabre|00.?42", text)
    ]
    stored_rows = [
        list(model.objects.values()) for model in (CareService, Change, AuditEntry, ContactLink, Message)
    ]
    assert not re.search("Fabre|ville.invalid|00 42", repr(stored_rows)) and not batch.lines.exists()
    assert reload_entry(service).withdrawn_on == factories.today()
    with pytest.raises(BusinessRuleError, match="retirée"):
        changes.propose(entry=service, values={"title": "Claire Fabre"}, checked=False)


def test_update_link_covers_only_entries_of_its_contact(client, clock):
    hospital = care_factories.create_facility(email="direction@hopital.invalid")
    care_factories.create_secretary(hospital)
    own_services = [care_factories.create_service(title, hospital) for title in ("Un", "Deux")]
    other = care_factories.create_service("Trois", hospital, contact_email="autre@hopital.invalid")
    clock.move_to(local_datetime(2028, 2, 2, 6).timestamp())
    remind_directory_contacts()
    remind_directory_contacts()
    messages = Message.objects.filter(kind="care.reminder")
    assert sorted(record.address for record in messages) == [
        "autre@hopital.invalid",
        "direction@hopital.invalid",
    ]
    link = DirectoryContactLink(links.renew_contact_link("direction@hopital.invalid")).path
    assert link in messages.get(address="direction@hopital.invalid").text
    client.post(link, {"fiche": [record.pk for record in (*own_services, other)]})
    assert [record.confirmations.count() for record in (*own_services, other)] == [1, 1, 0]
    url = f"{link}{own_services[0].pk}/"
    client.post(url, get_edit_data(client, url, hours="Le lundi", notes="x", contact_email="x@x.invalid"))
    assert [(record.field, record.state) for record in Change.objects.all()] == [("hours", "proposed")]
    assert client.get(f"{link}{other.pk}/").status_code == client.get(f"{url}retrait/").status_code == 404
    with pytest.raises(BusinessRuleError, match="fermeture"):
        service_contacts.withdraw(service=other)
    hospital.email = "nouvelle@hopital.invalid"
    hospital.save()
    assert "ne tient plus aucune fiche" in client.get(link).text
    clock.shift(timedelta(days=91))
    assert client.get(link).status_code == client.get(link[:-3] + "/").status_code == 410


def test_stranger_cannot_replace_request_or_extend_old_link(client, clock):
    join(client)
    genuine_request = CareService.objects.get()
    link = link_in("care.join")
    join(client, phone="04 65 71 00 66")
    stranger_request = CareService.objects.exclude(pk=genuine_request.pk).get()
    client.post(link, {"demande": genuine_request.pk})
    assert list(CareService.objects.values_list("phone", "awaits_email_verification")) == [
        ("04 65 71 00 42", False)
    ]
    assert "n’a pas été transmise" in client.post(link, {"demande": stranger_request.pk}, follow=True).text
    for _ in range(2):
        clock.shift(timedelta(days=60))
        service_contacts.send_link(address=genuine_request.contact_email)
    assert (client.get(link).status_code, client.get(link_in("care.link")).status_code) == (410, 200)


def test_contact_cannot_edit_draft_without_review(client):
    draft = care_factories.create_draft_service(price="", contact_email="a@hopital.invalid")
    url = f"{DirectoryContactLink(links.renew_contact_link('a@hopital.invalid')).path}{draft.pk}/"
    assert "id_price_error" in client.post(url, get_edit_data(client, url, summary="Non relu")).text
    client.post(url, get_edit_data(client, url, summary="Non relu", price="gratuit"))
    assert draft.changes.get().state == "proposed"


def test_the_yearly_confirmation_of_a_member_shows_and_confirms_its_services(client):
    service = care_factories.create_service(hours="Le mardi matin")
    factories.create_member(service.organisation)
    representative = factories.create_representative(organisation=service.organisation).person
    confirmation = yearly.open_campaign(year=2027, deadline=date(2027, 4, 1)).confirmations.get()
    link = ConfirmationLink(confirmation, representative).path
    assert "Le mardi matin" in client.get(link).text
    client.post(link, {"exact": "oui"})
    assert service.confirmations.get().method == "yearly"


def test_facility_merge_combines_services_needs_and_dcc_row():
    merge_target = care_factories.create_facility()
    twin = care_factories.create_facility()
    service = care_factories.create_service(organisation=twin)
    RegionalNeed.objects.create(topic="visio", title="Caméra", organisation=twin)
    for organisation, stage in ((merge_target, "en-service"), (twin, "prevu")):
        DccDeployment.objects.create(organisation=organisation, stage=stage)
    merge(model=Organisation, survivor_id=merge_target.pk, absorbed_id=twin.pk, user=None)
    assert reload_entry(service).organisation == RegionalNeed.objects.get().organisation == merge_target
    assert DccDeployment.objects.get().stage == "en-service"


def test_email_without_entries_receives_no_message(client):
    assert client.post(reverse("care_link"), {"email": "x@x.invalid"}).status_code == 302
    assert not Message.objects.exists()


def test_imported_service_awaits_validation_and_can_be_undone():
    care_factories.create_facility("Hôpital des Essais")
    line = {"Nom": "HAD", "Établissement": "Hôpital des Essais", "Commune": "Toulouse", "Nature": "domicile"}
    contact_cells = {
        "Commune de l’offre": "Mende",
        "Code postal de l’offre": "48000",
        "Téléphone": "0465710001",
    }
    batch = run_import("services", line | contact_cells | {"Communes desservies": "48, meyrueis 48150"})
    service = CareService.objects.get()
    assert (service.towns_served, service.town, service.phone) == ("48, Meyrueis (48150)", "Mende", "")
    assert service.changes.get().state == "checked"
    for cells, expected_message in (
        ({"Communes desservies": "Mende"}, "n’est pas reconnu"),
        ({"Nature": "recours"}, "ne peut pas être modifiée"),
        ({"Langues parlées": "Occitan"}, "ne concerne pas"),
        ({"Nom": "Autre", "Nature": ""}, "sa nature"),
    ):
        assert expected_message in join_row_messages(stage_rows("services", line | cells).rows.get())
    undo(batch=batch, user=None)
    assert not CareService.objects.exists()


def test_crisis_directory_opens_at_once_and_is_still_reviewed(office, client, site):
    form_data = {"kind": "fertilite", "waiting_time": "48 h", "crisis_access": "Urgences seulement"}
    confirmed = care_factories.create_service("Connu", **form_data)
    unconfirmed = care_factories.create_service("Muet", **form_data)
    accepted_draft = care_factories.create_draft_service("Bon", **form_data)
    rejected_draft = care_factories.create_draft_service("Mauvais", **form_data)
    url = f"{reverse('careservice:crisis')}?nature=fertilite"
    assert "Aucune crise" in office.get(url, follow=True).text
    page = add_page(site.home, CrisisPage(title="Épidémie", slug="epidemie"))
    crisis = Crisis.objects.create(
        title="Épidémie", page=page, state="on", begun_at=local_datetime(2027, 3, 1)
    )
    assert "Crise en cours" in office.get("/admin/").text
    office.post(
        url, {"note": "Appelez avant", "services": [confirmed.pk, accepted_draft.pk, rejected_draft.pk]}
    )
    assert "/aide/?type=fertilite" in client.get(page.url).text
    listing = get_html(client.get("/aide/?type=fertilite"))
    assert (listing.count("onfirmée le 1 mars 2027") + listing.count("onfirmée le 1er mars 2027")) == 3
    assert listing.count("Publiée en urgence") == 2 and listing.count("Urgences seulement") == 4
    assert "Appelez avant" in listing and reload_entry(unconfirmed).confirmed_on is None
    care_factories.validate_changes({rejected_draft.changes.get().pk: "Pas autorisé"})
    assert search_titles(client, "type=fertilite") == ["Bon", "Connu", "Muet"]
    Crisis.objects.filter(pk=crisis.pk).update(state="over", ended_at=local_datetime(2027, 3, 1, 8))
    assert not re.search(
        "urgence,|Urgences seulement|Appelez avant", client.get("/aide/?type=fertilite").text
    )


def test_need_is_unmet_when_most_of_department_lives_far_away():
    care_factories.create_service(kind="fertilite", organisation=care_factories.create_facility(**MENDE))
    care_factories.create_service(kind="domicile", towns_served="48", chemo_trained_on="2026-01-05")
    coverage = RegionalCoverage()
    fertility, home, chemo = (
        next(measure for measure in coverage.measures if measure.code == code)
        for code in ("fertilite", "domicile", "chimio-domicile")
    )
    assert 76_000 < coverage.population["48"] < 77_000 and 6.0e6 < sum(coverage.population.values()) < 6.3e6
    assert fertility.population_beyond[60]["48"] == 0 < fertility.population_beyond[30][
        "48"
    ] and fertility.counts == {"48": 1}
    assert "Gers (100 %)" in coverage.finding(fertility) and "Lozère" not in coverage.finding(fertility)
    assert (
        home.population_beyond[60]["48"] < 1000
        and home.population_beyond[60]["31"] == coverage.population["31"]
    )
    assert coverage.finding(chemo).startswith("Dans tous les départements")


def test_member_need_is_sent_to_the_authority(office, client):
    url = reverse("regionalneed:send")
    hospital = care_factories.create_facility("Hôpital des Essais")
    assert "Aucun besoin n’est en cours" in office.post(url, {"to": "ars@x.invalid"}).text
    client.force_login(care_factories.create_secretary(hospital))
    for organisation in (hospital, care_factories.create_facility()):
        client.post(
            reverse("espace_need"), {"organisation": organisation.pk, "topic": "visio", "title": "Caméra"}
        )
    RegionalNeed.objects.create(topic="appui", title="Réglé", closed_on=factories.today())
    assert "Besoins à traiter" in office.get("/admin/").text
    office.post(url, {"to": "ars@x.invalid"})
    _, table = Message.objects.get(kind="care.needs").attachments.all()
    rows = list(load_workbook(BytesIO(table.content)).active.values)
    assert [row[1:4:2] for row in rows[1:]] == [("Caméra", "Hôpital des Essais")]
    assert "transmis à l’autorité" in client.get(reverse("espace_need")).text


@pytest.mark.parametrize(
    ("field", "typed"),
    [
        ("agrees", ""),
        ("city", "Nulle-Part"),
        ("postcode", "20"),
        ("rpps", "123"),
        ("title", "Voir https://x.invalid"),
    ],
)
def test_form_of_a_practitioner_rejects_an_invalid_field(field, typed):
    assert field in PractitionerApplicationForm(build_request(**{field: typed})).errors


def test_every_kind_of_service_has_a_form_and_is_exported_as_it_is_imported():
    facility = care_factories.create_facility()
    for code, kind in SERVICE_KINDS_BY_CODE.items():
        form = StaffServiceForm(entry=None, kind=code, user=None, staff=True)
        assert set(kind.fields) <= set(form.fields)
        care_factories.create_entry(CareService, facility, kind=code)
    headings, rows = ServicesFormat().export_rows()
    assert set(count_states(upload("services", csv_bytes([headings, *rows])))) == {"unchanged"}


def test_service_entered_by_staff_is_listed_once_validated(office, client):
    url = f"{reverse('careservice:add')}?nature=domicile"
    facility = care_factories.create_facility()
    office.post(url, get_edit_data(office, url, title="Offre", organisation=facility.pk, towns_served="48"))
    care_factories.validate_changes()
    assert search_titles(client, "type=domicile") == ["Offre"]
    service = CareService.objects.public().get()
    url = reverse("careservice:modifier", args=[service.pk])
    assert office.post(url, get_edit_data(office, url)).status_code == 302
    assert service.changes.count() == 1
