"""Tests of resignation and of the exclusion procedure."""

from datetime import datetime, timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from association.membership.leaving import services
from association.membership.leaving.models import ExclusionProcedure, Resignation
from association.membership.models import MembershipRules
from association.membership.services import memberships
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.association.membership.test_resignature import make_represented_member
from tests.cms.backoffice.forms import shown
from tests.factories import today

pytestmark = pytest.mark.django_db


@pytest.fixture
def member(db):
    return make_represented_member("Association Alpha", address="alpha@essais.invalid")


@pytest.fixture
def procedure(member):
    return services.open_procedure(membership=member, reason="Manquement répété", on=today(), user=None)


def at(days, hour=14):
    return timezone.make_aware(datetime.combine(today() + timedelta(days=days), datetime.min.time())) + (
        timedelta(hours=hour)
    )


def summoned(procedure, days=20):
    return services.summon(procedure=procedure, hearing_at=at(days), place="Siège du réseau", user=None)


def later(procedure, days=21):
    """Simulate the passing of days by moving the hearing date back."""
    ExclusionProcedure.objects.filter(pk=procedure.pk).update(
        hearing_at=procedure.hearing_at - timedelta(days=days)
    )
    procedure.refresh_from_db()
    return procedure


def address(slug, procedure):
    return reverse(f"exclusionprocedure:{slug}", args=[procedure.pk])


def test_exclusion_workflow_from_opening_to_decision(staffer, member):
    page = staffer.get(reverse("membership:exclude", args=[member.pk]))
    assert "L’adhérent reste membre" in shown(page)
    data = {"on": f"{today():%d/%m/%Y}", "reason": "Manquement répété"}
    staffer.post(reverse("membership:exclude", args=[member.pk]), data)
    procedure = ExclusionProcedure.objects.get()
    detail = shown(staffer.get(member.get_backoffice_url()))
    assert "Une procédure de radiation est ouverte" in detail
    assert not Message.objects.exists()
    page = shown(staffer.get(address("convoquer", procedure)))
    assert "Rep Association Alpha (alpha@essais.invalid)" in page
    assert "15 jours" in page
    when = f"{at(20):%d/%m/%Y} 14:00"
    staffer.post(address("convoquer", procedure), {"hearing_at": when, "place": "Siège du réseau"})
    mail = Message.objects.get(kind="membership.hearing")
    for expected in ("Manquement répété", "Siège du réseau", "14 h"):
        assert expected in mail.text, expected
    calendar = bytes(mail.attachments.get().content).decode()
    assert "BEGIN:VEVENT" in calendar
    assert "Siège du réseau" in calendar
    procedure.refresh_from_db()
    page = staffer.post(address("entendue", procedure), {"hearing_report": "Venue avec un avocat."})
    assert "attendez qu’elle ait eu lieu" in shown(page)
    later(procedure)
    home = shown(staffer.get(reverse("wagtailadmin_home")))
    assert "Auditions passées, à enregistrer" in home
    staffer.post(address("entendue", procedure), {"hearing_report": "Venue avec un avocat."})
    decided = {
        "decided_on": f"{today():%d/%m/%Y}",
        "decision": "CA du jour, n° 7",
        "on": f"{today() - timedelta(days=1):%d/%m/%Y}",
    }
    staffer.post(address("radier", procedure), decided)
    member.refresh_from_db()
    assert member.status == "excluded"
    event = member.events.get(kind="exclusion")
    assert event.decision == "CA du jour, n° 7"
    assert "Entendu le" in event.reason
    second_result = shown(staffer.post(address("radier", procedure), decided, follow=True))
    assert "radiée" in second_result
    assert member.events.filter(kind="exclusion").count() == 1


def test_notice_period_is_enforced_and_configurable(procedure):
    with pytest.raises(BusinessRuleError, match="15 jours"):
        summoned(procedure, days=14)
    assert summoned(procedure, days=15).state == "summoned"
    MembershipRules.objects.update_or_create(pk=1, defaults={"hearing_notice_days": 30})
    with pytest.raises(BusinessRuleError, match="30 jours"):
        summoned(procedure, days=29)


def test_member_cannot_be_excluded_before_hearing(procedure):
    arguments = {"decided_on": today(), "on": today(), "decision": "CA", "user": None}
    with pytest.raises(BusinessRuleError, match="statut « ouverte »"):
        services.exclude_member(procedure=procedure, **arguments)
    summoned(procedure)
    with pytest.raises(BusinessRuleError, match="statut « convoquée »"):
        services.exclude_member(procedure=procedure, **arguments)
    with pytest.raises(BusinessRuleError, match="attendez"):
        services.record_hearing(procedure=procedure, attended=False, hearing_report="", user=None)
    procedure.membership.refresh_from_db()
    assert procedure.membership.status == "active"


def test_absence_from_hearing_allows_decision(procedure):
    later(summoned(procedure))
    services.record_hearing(procedure=procedure, attended=False, hearing_report="", user=None)
    with pytest.raises(BusinessRuleError, match="précéder l’audition"):
        services.exclude_member(
            procedure=procedure, decided_on=today() - timedelta(days=9), on=today(), decision="CA", user=None
        )
    services.exclude_member(procedure=procedure, decided_on=today(), on=today(), decision="CA", user=None)
    assert "Absent à l’audition" in procedure.membership.events.get(kind="exclusion").reason


def test_dropping_procedure_cancels_hearing(procedure):
    summoned(procedure)
    services.drop_procedure(procedure=procedure, reason="Situation réglée", user=None)
    mail = Message.objects.filter(kind="membership.hearing").order_by("pk").last()
    assert mail.subject == "Audition annulée"
    assert "METHOD:CANCEL" in bytes(mail.attachments.get().content).decode()
    procedure.membership.refresh_from_db()
    assert procedure.membership.status == "active"
    with pytest.raises(BusinessRuleError, match="statut « abandonnée »"):
        services.drop_procedure(procedure=procedure, reason="Encore", user=None)


def test_rescheduling_hearing_increments_calendar_sequence(procedure):
    summoned(procedure)
    summoned(procedure, days=25)
    mails = Message.objects.filter(kind="membership.hearing").order_by("pk")
    calendars = [bytes(mail.attachments.get().content).decode() for mail in mails]
    assert ["SEQUENCE:0" in calendars[0], "SEQUENCE:1" in calendars[1]] == [True, True]


def test_only_one_procedure_can_be_open_per_member(procedure, member):
    with pytest.raises(BusinessRuleError, match="déjà ouverte"):
        services.open_procedure(membership=member, reason="Autre", on=today(), user=None)
    services.drop_procedure(procedure=procedure, reason="Réglé", user=None)
    services.open_procedure(membership=member, reason="Autre", on=today(), user=None)


def test_procedure_cannot_be_opened_against_candidate(db):
    with pytest.raises(BusinessRuleError, match="ne peut pas faire l’objet d’une radiation"):
        services.open_procedure(membership=factories.candidate(), reason="x", on=today(), user=None)


def test_member_who_left_meanwhile_is_not_excluded(procedure, member, staffer):
    later(summoned(procedure))
    services.record_hearing(procedure=procedure, attended=True, hearing_report="", user=None)
    memberships.resign(membership=member, on=today())
    with pytest.raises(BusinessRuleError, match="Cette adhésion est terminée"):
        services.exclude_member(procedure=procedure, decided_on=today(), on=today(), decision="CA", user=None)
    assert "sans objet" in shown(staffer.get(procedure.get_backoffice_url()))


def resignation_data(**changes):
    days = {
        "letter_date": today() - timedelta(days=4),
        "received_on": today(),
        "on": today() - timedelta(days=1),
    }
    days = {name: f"{day:%d/%m/%Y}" for name, day in (days | changes).items()}
    return days | {"signatory": "Anne Petit", "capacity": "Directrice", "reason": ""}


def test_resignation_stores_uploaded_letter(staffer, member):
    data = resignation_data() | {"letter": SimpleUploadedFile("lettre.pdf", b"%PDF-1.4 lettre")}
    response = staffer.post(reverse("membership:resign", args=[member.pk]), data)
    assert response.status_code == 302, response.context["form"].errors
    member.refresh_from_db()
    assert member.status == "resigned"
    detail = shown(staffer.get(member.get_backoffice_url()))
    assert "Anne Petit, Directrice" in detail
    scan = staffer.get(reverse("membership:letter", args=[Resignation.objects.get().pk]))
    assert b"".join(scan.streaming_content).startswith(b"%PDF")


def test_resignation_with_dates_out_of_order_is_rejected(staffer, member):
    cases = [
        ("letter_date", 1, "date de réception ne peut pas précéder"),
        ("received_on", 1, "dans le futur"),
        ("on", -9, "précéder la date de la lettre"),
    ]
    for field, in_days, error in cases:
        changes = {field: today() + timedelta(days=in_days)}
        page = staffer.post(reverse("membership:resign", args=[member.pk]), resignation_data(**changes))
        assert error in shown(page), field
        member.refresh_from_db()
        assert member.status == "active", field


def test_future_resignation_keeps_member_active(staffer, member):
    end = today() + timedelta(days=37)
    staffer.post(reverse("membership:resign", args=[member.pk]), resignation_data(on=end))
    member.refresh_from_db()
    assert (member.status, member.last_day) == ("active", end)


def test_member_view_permission_does_not_reveal_procedure(staff_client, procedure):
    url = procedure.membership.get_backoffice_url()
    assert "Manquement répété" not in shown(staff_client(Role.GOVERNANCE_SECRETARY).get(url))
