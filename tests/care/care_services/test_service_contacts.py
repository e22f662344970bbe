"""The contacts of care services, and the private practitioners who join the directory or withdraw."""

import pytest

from care.care_services.services import links, service_contacts
from care.entries.services import changes
from care.models import CareService, Change, ContactLink, ErrorReport
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.models import Message
from cms.mail.services import queue_raw_email
from tests.care import factories as care_factories
from tests.care.factories import LONG_AGO, create_entry, create_facility, days_from_today
from tests.care.helpers import read_fields
from tests.effects import record_effects
from tests.factories import today

pytestmark = pytest.mark.django_db
CLAIRE = "claire@ville.invalid"


def join(**typed):
    values = {
        "title": "Claire Fabre, psychologue",
        "kind": "soins-de-support",
        "care_types": care_factories.get_care_type_ids("psychologique"),
        "price": "payant",
        "postcode": "48000",
        "city": "Mende",
        "phone": "04 65 71 00 42",
        "contact_email": CLAIRE,
    }
    service_contacts.ask_to_join(values=values | typed)
    return CareService.objects.latest("pk")


def create_practice(contact_email=CLAIRE, validated_on=LONG_AGO, **fields):
    return CareService.objects.create(
        directory="careservice",
        slug=f"cabinet-{CareService.objects.count()}",
        title="Claire Fabre",
        kind="soins-de-support",
        contact_email=contact_email,
        validated_on=validated_on,
        **fields,
    )


def create_request(contact_email=CLAIRE, **fields):
    return create_practice(contact_email, None, awaits_email_verification=True, **fields)


def write_to(address, *kinds):
    links.renew_contact_link(address)
    for kind in kinds:
        queue_raw_email(kind=kind, to=address, subject="Objet", text="Texte")


def get_readable_kinds(address=CLAIRE):
    return sorted(Message.objects.filter(address=address).values_list("kind", flat=True))


class TestContact:
    def test_address_manages_its_open_services_and_those_of_its_facility_that_name_nobody(self):
        hospital = create_facility(email=CLAIRE)
        managed = {create_practice("Claire@ville.invalid"), create_entry(CareService, hospital)}
        create_practice(closed_on=today())
        create_entry(CareService, hospital, contact_email="autre@ville.invalid")
        create_entry(CareService, create_facility(email="ailleurs@ville.invalid"))
        assert set(service_contacts.get_contact_services("CLAIRE@ville.invalid")) == managed

    def test_link_is_sent_only_to_a_contact(self):
        create_practice()
        with record_effects() as effects:
            service_contacts.send_link(address="CLAIRE@ville.invalid")
            service_contacts.send_link(address="inconnu@ville.invalid")
        assert (effects.actions, effects.emails) == ([], [("care.link", CLAIRE)])
        assert list(ContactLink.objects.values_list("address", "sent_on")) == [(CLAIRE, today())]

    @pytest.mark.parametrize("write", [lambda: service_contacts.send_link(address=CLAIRE), join])
    def test_visitor_cannot_flood_a_mailbox(self, write, set_rate_limit):
        set_rate_limit("mailbox", "1/d/key")
        write()
        write()
        with pytest.raises(BusinessRuleError, match="suspendu"):
            write()

    def test_contact_is_asked_to_confirm_once_a_day(self):
        service = create_practice()
        with record_effects() as effects:
            service_contacts.ask_to_confirm(service=service)
        assert (effects.actions, effects.emails) == (["care.ask_confirmation"], [("care.confirm", CLAIRE)])
        service_contacts.ask_to_confirm(service=service)
        assert get_readable_kinds() == ["care.confirm"]

    def test_nobody_is_asked_about_a_closed_unverified_or_unmanaged_service(self):
        for service, message in (
            (create_practice(closed_on=today()), "fermée"),
            (create_request(), "pas confirmée"),
            (create_entry(CareService), "Aucun destinataire"),
        ):
            with pytest.raises(BusinessRuleError, match=message):
                service_contacts.ask_to_confirm(service=service)


class TestJoining:
    def test_request_is_recorded_once_and_its_email_quotes_nothing_that_the_visitor_typed(self):
        with record_effects() as effects:
            join()
            join()
        assert list(CareService.objects.values_list("awaits_email_verification", "validated_on")) == [
            (True, None)
        ]
        assert not Change.objects.exists()
        assert (effects.actions, effects.emails) == (["care.open"], [("care.join", CLAIRE)] * 2)
        assert "Fabre" not in effects.messages[0].text

    def test_address_that_has_too_many_verified_entries_only_gets_its_link(self, monkeypatch):
        monkeypatch.setattr(service_contacts, "MAX_SERVICES_PER_EMAIL", 2)
        create_practice()
        create_practice("autre@ville.invalid")
        create_request()
        assert join().phone
        last = create_practice()
        with record_effects() as effects:
            assert join(phone="04 65 71 00 43") == last
        assert effects.emails == [("care.join", CLAIRE)]

    def test_requests_of_a_stranger_make_room_for_that_of_the_owner_of_the_address(self, monkeypatch):
        monkeypatch.setattr(service_contacts, "MAX_UNVERIFIED_REQUESTS", 2)
        kept = {create_request("autre@ville.invalid"), create_practice()}
        create_request()
        kept |= {create_request(), join()}
        assert set(CareService.objects.all()) == kept

    def test_verified_request_goes_to_staff_and_the_others_of_its_address_are_deleted(self):
        service = join()
        forged = join(phone="04 65 71 00 66")
        kept = {service, create_request("autre@ville.invalid"), create_practice()}
        with record_effects() as effects:
            for candidate in (service, service, forged):
                service_contacts.verify_listing_request(service=candidate)
        assert set(CareService.objects.all()) == kept
        assert read_fields(service, "awaits_email_verification") is False
        opening = Change.objects.get()
        assert (opening.entry_id, opening.state) == (service.pk, "proposed")
        assert not [word for word in ("hommes", CLAIRE) if word in opening.after]
        assert (effects.actions, effects.emails) == (["care.agree"], [])
        assert "Fabre" not in AuditEntry.objects.for_instance(forged).get().label
        assert get_readable_kinds() == ["care.join"] * 2


class TestWithdrawal:
    def test_only_an_anonymous_closed_entry_remains(self):
        service = create_practice(phone="04 65 71 00 42")
        changes.propose(entry=service, values={"title": "Claire Fabre-Roux"}, checked=True)
        changes.propose(entry=service, values={"hours": "Le lundi"}, checked=False)
        service.changes.create(field="cost", state="refused", reason="Mme Fabre se trompe")
        audit.record(service.error_reports.create(message="Fabre a déménagé"), "care.answer_report")
        write_to(CLAIRE, "care.confirm", "care.link", "care.batch")
        write_to("autre@ville.invalid", "care.confirm")
        with record_effects() as effects:
            for _ in range(2):
                service_contacts.withdraw(service=service)
        assert read_fields(service, "withdrawn_on", "closed_on", "kind") == (today(), today(), service.kind)
        stored = [list(model.objects.values()) for model in (CareService, Change, AuditEntry, ErrorReport)]
        assert not [word for word in ("Fabre", CLAIRE, "00 42") if word in repr(stored)]
        assert [(change.state, bool(change.reason)) for change in service.changes.all()] == [
            ("accepted", False),
            ("refused", True),
        ]
        assert (get_readable_kinds(), get_readable_kinds("autre@ville.invalid")) == (
            ["care.batch"],
            ["care.confirm"],
        )
        assert ContactLink.objects.get().address == "autre@ville.invalid"
        assert (effects.actions, effects.emails) == (["care.withdraw"], [])

    @pytest.mark.parametrize(
        ("create_other", "kinds"),
        [(create_practice, ["care.confirm", "care.join"]), (create_request, ["care.join"])],
    )
    def test_address_keeps_the_link_and_the_emails_that_its_other_entries_need(self, create_other, kinds):
        create_other()
        write_to(CLAIRE, "care.confirm", "care.join")
        service_contacts.withdraw(service=create_practice())
        assert (get_readable_kinds(), ContactLink.objects.count()) == (kinds, 1)

    def test_only_a_listed_private_practitioner_can_be_withdrawn(self):
        with pytest.raises(BusinessRuleError, match="fermeture"):
            service_contacts.withdraw(service=create_entry(CareService))
        with pytest.raises(BusinessRuleError, match="qui y figure"):
            service_contacts.check_can_withdraw(create_practice(withdrawn_on=today()))


class TestPurge:
    def test_request_that_is_not_verified_within_a_week_is_deleted_with_its_link(self):
        kept = {
            create_request("recente@ville.invalid", opened_on=days_from_today(-7)),
            create_practice("publiee@ville.invalid", opened_on=LONG_AGO),
        }
        create_request(opened_on=days_from_today(-8))
        write_to(CLAIRE, "care.join", "care.confirm")
        ContactLink.objects.create(address="ancien@ville.invalid", sent_on=LONG_AGO)
        with record_effects() as effects:
            service_contacts.purge_old_listing_requests()
        assert set(CareService.objects.all()) == kept
        assert get_readable_kinds() == ["care.confirm"]
        assert not ContactLink.objects.exists()
        assert (effects.actions, effects.emails) == ([], [])

    def test_link_is_deleted_after_ninety_days(self):
        for days in (90, 91):
            ContactLink.objects.create(address=f"{days}@ville.invalid", sent_on=days_from_today(-days))
        links.delete_expired_contact_links()
        assert ContactLink.objects.get().address == "90@ville.invalid"

    def test_refused_request_is_withdrawn_after_ninety_days_without_a_correction(self):
        def create_draft(changed_days_ago=91, **change):
            draft = create_practice("", None, changed_on=days_from_today(-changed_days_ago))
            if change:
                draft.changes.create(**change)
            return draft

        abandoned = create_draft(state="refused", reason="Non", decided_on=days_from_today(-91))
        create_draft(state="refused", reason="Non", decided_on=days_from_today(-90))
        create_draft(state="proposed")
        create_draft(90)
        create_practice(changed_on=LONG_AGO)
        create_entry(CareService, validated_on=None, changed_on=LONG_AGO)
        with record_effects() as effects:
            service_contacts.purge_old_listing_requests()
        assert list(CareService.objects.exclude(withdrawn_on=None)) == [abandoned]
        assert effects.actions == ["care.withdraw"]
