"""Tests of the security log: export events, alerts, retention and SIEM forwarding."""

import json
import socket
from datetime import timedelta
from select import select

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone
from wagtail.admin.viewsets import viewsets

from association.people.models import Person
from association.privacy.services.erasure import erase_person
from cms.backoffice import middleware
from cms.backoffice.roles import Role
from cms.backoffice.viewsets import RecordViewSet
from cms.core import audit
from cms.documents.exports import spreadsheet_response
from cms.ops import logs
from cms.security import alerts, security_log
from cms.security.export_counts import ExportCounter, find_name_columns
from cms.security.models import SecurityEvent
from tests import factories
from tests.cms.imports.helpers import upload
from tests.cms.mail.helpers import get_emails_to
from tests.project.crawl import skip_rendering
from tests.project.routes import get_routes

pytestmark = pytest.mark.django_db

Kind = SecurityEvent.Kind


def exports():
    return SecurityEvent.objects.filter(kind=Kind.EXPORTED).order_by("pk")


def download(client, path):
    """Download a file and read it to the end."""
    response = client.get(path)
    content = response.getvalue()
    return response, content


@pytest.mark.search_index
def test_every_list_export_is_logged(client):
    """Request a CSV export from every admin URL that has no parameter, including Wagtail's."""
    client.force_login(factories.UserFactory(is_superuser=True))
    client.raise_request_exception = False  # One of Wagtail's views fails on purpose.
    exporting_paths = set()
    for route in get_routes():
        path = route.pattern
        if not path.startswith("/admin/") or route.parameters or "*" in path or path == "/admin/logout/":
            continue
        before = exports().count()
        with skip_rendering():
            response, _ = download(client, f"{path}?export=csv")
        if "Content-Disposition" in response:
            exporting_paths.add(path)
            assert exports().count() == before + 1, f"{path} leaves no event"
            assert exports().last().details == {"path": path, "filters": {"export": ["csv"]}}
    record_list_paths = {
        reverse(viewset.get_url_name("index"))
        for viewset in viewsets.viewsets
        if isinstance(viewset, RecordViewSet) and viewset.export
    }
    wagtail_paths = {"/admin/reports/site-history/", "/admin/redirects/"}
    assert record_list_paths | wagtail_paths <= exporting_paths


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
def test_export_event_records_user_list_and_count(staff_client, kind):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    for number in range(3):
        factories.create_person(email=f"personne{number}@exemple.invalid")
    factories.create_person()
    download(client, f"/admin/person/?q=dominique&export={kind}")
    event = exports().get()
    assert event.user.groups.get().name == Role.MEMBERSHIP_ADMINISTRATOR.label
    assert (event.row_count, event.person_count) == (4, 4), "who has no address counts by their name"
    assert event.details["filters"] == {"q": ["…"], "export": [kind]}, "no name that was searched"


def test_import_file_download_logs_people_count(staff_client):
    batch = upload("people", [["Nom", "E-mail"], ["Durand", "a@chu.invalid"], ["Petit", "b@chu.invalid"]])
    download(staff_client(Role.MEMBERSHIP_ADMINISTRATOR), reverse("imports:original", args=[batch.pk]))
    event = exports().get()
    assert (event.row_count, event.person_count) == (2, 2)


def test_export_with_nul_in_query_is_logged_before_body_is_read(staff_client):
    """PostgreSQL rejects NUL characters, so one in the URL must not let an export go unlogged."""
    staff_client(Role.MEMBERSHIP_ADMINISTRATOR).get(
        "/admin/person/?export=csv&utm_x=a%00"
    )  # The body is never read.
    assert exports().get().details["filters"] == {"export": ["csv"], "utm_x": ["a"]}


def test_export_event_records_only_applied_filters(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    client.get(f"/admin/person/?export=csv&q=Martin&q=&{'utm_x=48&' * 40}utm_x=31&utm_y=Aline+Abadie")
    assert exports().get().details["filters"] == {"export": ["csv"], "utm_x": ["48", "31"], "utm_y": ["…"]}
    client.get("/admin/person/", {"export": "csv", "utm_x": range(32)})
    assert exports().latest("pk").details["filters_left_out"] == 2


def test_wagtail_exports_are_counted(client):
    client.force_login(factories.UserFactory(is_superuser=True))
    audit.record(factories.CollegeFactory(), "wagtail.create")
    response, content = download(client, "/admin/reports/site-history/?export=csv")
    assert exports().get().row_count == len(content.splitlines()) - 1 > 0


def test_page_view_is_not_logged_as_export(staff_client):
    staff_client(Role.MEMBERSHIP_ADMINISTRATOR).get("/admin/person/")
    assert not exports().exists()


def test_unusual_export_volume_triggers_alert(create_staff_user, staff_client, monkeypatch):
    monkeypatch.setattr(alerts, "EXPORT_THRESHOLD", 4)
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    for number in range(5):
        factories.create_person(email=f"personne{number}@exemple.invalid")
    download(client, "/admin/person/?export=csv")
    exporter = exports().first().user
    security_log.record(Kind.EXPORTED, user=exporter, people=2)
    (alert,) = get_emails_to(administrator.email)
    assert alert.subject == f"{exporter} a exporté les coordonnées de 5 personnes"
    assert not get_emails_to(exporter.email)
    download(client, "/admin/person/?export=csv")
    assert get_emails_to(administrator.email)[-1].subject.endswith("de 12 personnes"), (
        "twice as many is told again"
    )
    with time_machine.travel(timezone.now() + timedelta(days=2)):
        security_log.record(Kind.EXPORTED, user=exporter, people=9)
    assert len(get_emails_to(administrator.email)) == 2, "as many as the other day is usual"


def test_two_thousand_people_a_day_always_triggers_alert(create_staff_user):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    exporter = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    for days in (0, 2):
        with time_machine.travel(timezone.now() + timedelta(days=days)):
            security_log.record(Kind.EXPORTED, user=exporter, people=2000)
    assert len(get_emails_to(administrator.email)) == 2


def test_administrators_can_read_security_log(staff_client):
    person = factories.UserFactory(first_name="Odile", last_name="Ysern")
    for kind in (Kind.ACCESS_REFUSED, Kind.SIGNED_IN):
        security_log.record(kind, user=person)
    security_log.record(
        Kind.EXPORTED, user=person, rows=3, path="/admin/person/", filters={"q": ["…"], "x": ["1"]}
    )
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    results_html = client.get("/admin/securityevent/?q=odile&kind=refused").text
    assert "Connexion refusée" in results_html
    assert "Odile Ysern" in results_html
    assert "Personnes" in client.get("/admin/securityevent/?q=ysern&kind=exported").text
    detail_html = client.get(f"/admin/securityevent/inspect/{exports().get().pk}/").text
    assert 'href="/admin/person/?x=1"' in detail_html
    assert "Odile" not in client.get("/admin/securityevent/?q=203.0.113.9").text


def test_erasing_person_without_account_keeps_other_events():
    event = security_log.record(Kind.ACCESS_REFUSED, user=factories.UserFactory())
    SecurityEvent.objects.update(ip="192.0.2.1")
    erase_person(person=factories.create_person())
    event.refresh_from_db()
    assert event.ip == "192.0.2.1"


def with_timeout(server):
    server.settimeout(5)
    return server


def test_siem_receives_events_over_udp():
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as server:
        server.bind(("127.0.0.1", 0))
        handler = logs.make_syslog_handler(f"udp://127.0.0.1:{server.getsockname()[1]}")
        handler.emit(make_log_line())
        header, _, text = with_timeout(server).recv(4096).decode().partition(" - ")
        handler.close()
    assert header.startswith("<86>1 ")
    assert json.loads(text)["event"] == "refused"


def test_siem_receives_length_prefixed_events_over_tcp():
    with socket.create_server(("127.0.0.1", 0)) as server:
        handler = logs.make_syslog_handler(f"tcp://127.0.0.1:{server.getsockname()[1]}")
        for _ in ("once", "after it closed the connection"):
            handler.emit(make_log_line())
            with with_timeout(server).accept()[0] as connection:
                length, _, message = with_timeout(connection).recv(4096).partition(b" ")
            select([handler.sock], [], [], 5)
        handler.close()
    assert int(length) == len(message)
    assert json.loads(message.decode().partition(" - ")[2])["event"] == "refused"


def test_syslog_handler_does_not_raise_when_siem_is_down(capsys, refusing_port):
    handler = logs.make_syslog_handler(f"tcp://127.0.0.1:{refusing_port}")
    handler.emit(make_log_line())
    handler.close()


@pytest.mark.parametrize("address", ["siem.example:514", "http://siem.example", "udp://"])
def test_invalid_siem_url_prevents_startup(address):
    with pytest.raises(ValueError, match="SECURITY_SYSLOG"):
        logs.make_syslog_handler(address)


def make_log_line():
    record = security_log.logger.makeRecord("maillage.security", 20, "", 0, "security event", (), None)
    record.fields = {"event": "refused"}
    return record


def test_growing_export_volume_alerts_again_only_above_double(create_staff_user):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    exporter = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    for day, people in enumerate((199, 221, 442, 790)):
        with time_machine.travel(timezone.now() + timedelta(days=2 * day)):
            security_log.record(Kind.EXPORTED, user=exporter, people=people)
    assert [alert.subject.split()[-2] for alert in get_emails_to(administrator.email)] == ["221", "790"]


@pytest.mark.parametrize(
    "path", ["/admin/documents/edit/1/", "/admin/images/1/", "/admin/collections/2/privacy/", "/lettre/avis/"]
)
def test_log_opens_for_events_from_any_view(staff_client, path):
    event = security_log.record(
        Kind.EXPORTED, user=factories.UserFactory(), path=path, filters={"fichier": ["1"]}
    )
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    for url in ("/admin/securityevent/", f"/admin/securityevent/inspect/{event.pk}/"):
        assert client.get(url).status_code == 200


def test_unreported_volume_does_not_raise_baseline(create_staff_user):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    exporter = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    for day, people in ((0, 200), (0, 190), (2, 700)):
        with time_machine.travel(timezone.now() + timedelta(days=day)):
            security_log.record(Kind.EXPORTED, user=exporter, people=people)
    assert [alert.subject.split()[-2] for alert in get_emails_to(administrator.email)] == ["200", "700"]


def test_export_cannot_inflate_security_log(staff_client):
    padding = {f"utm_{number}{'x' * 100}": ["y"] * 12 for number in range(30)}
    staff_client(Role.NETWORK_ADMINISTRATOR).get("/admin/securityevent/", {"export": "csv", **padding})
    assert len(str(SecurityEvent.objects.get(kind=Kind.EXPORTED).details)) < 2_500


def test_password_spraying_on_staff_triggers_alert(create_staff_user):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    for _ in range(alerts.STAFF_ACCOUNT_THRESHOLD):
        assert not get_emails_to(administrator.email)
        security_log.record(Kind.ACCESS_REFUSED, user=factories.UserFactory(was_staff=True))
    assert "6 comptes de l’équipe" in get_emails_to(administrator.email)[0].subject


def test_addresses_are_counted_with_any_separator():
    counter = ExportCounter()
    counter.add([f"a@chu.invalid {'x' * 30_000} b@chu.invalid, c@chu.invalid"])
    assert counter.identities == {"a@chu.invalid", "b@chu.invalid", "c@chu.invalid"}


def test_member_exports_do_not_flood_security_log(rf, set_rate_limit):
    set_rate_limit("export_list", "1/d/user")
    handler = middleware.ExportLogMiddleware(
        lambda request: spreadsheet_response("csv", "liste", ["Nom"], [], in_memory=True)
    )
    request = rf.get("/espace/liste/")
    request.user = factories.UserFactory()
    request.session = {}
    assert [handler(request).status_code for _ in range(2)] == [200, 429]
    assert exports().count() == 1


def test_name_columns_are_found_from_person_field_labels():
    headings = [Person._meta.get_field(name).verbose_name for name in ("id", "last_name", "first_name")]
    assert find_name_columns(headings) == [1, 2]
