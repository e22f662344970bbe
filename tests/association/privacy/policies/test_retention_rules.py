"""Each retention rule purges the rows just past its period, and keeps those just inside it or still in use.

A new rule needs a function here, decorated with `@case`.
"""

from dataclasses import dataclass, field
from datetime import date, datetime

import pytest
from dateutil.relativedelta import relativedelta
from django.contrib.auth.models import Group
from django.contrib.contenttypes.models import ContentType
from django.utils import timezone

from association.people.models import Person
from cms.privacy.retention import get_retention_rules
from tests.association.privacy.policies.making import (
    DAY,
    MINUTE,
    assert_deleted,
    assert_stored,
    make,
    unchanged,
)

RULES = {rule.code: rule for rule in get_retention_rules()}
#: {rule code: (its default period, the function that builds its Case)}
CASES = {}


@dataclass
class Bounds:
    """The times and the days on either side of the start of a period."""

    expired_at: datetime
    kept_at: datetime
    expired_on: date
    kept_on: date


@dataclass
class Case:
    """What a purge must do.

    Attributes:
        expired: The rows that the rule finds, and no others.
        kept: Rows of any table that must not change.
        anonymised: The values of the expired rows after the purge. Without them, the rows are deleted.
        also_deleted: The rows that go with the expired ones.
    """

    expired: list
    kept: list
    anonymised: dict = field(default_factory=dict)
    also_deleted: list = field(default_factory=list)


def case(code, **period):
    def register(build):
        CASES[code] = relativedelta(**period), build
        return build

    return register


def add_simple_case(code, label, column, **period):
    """Add the case of a rule that deletes the rows of a table according to one date."""

    @case(code, **period)
    def build(bounds):
        is_day = column.endswith(("_on", "_until", "file_date"))
        dates = (bounds.expired_on, bounds.kept_on) if is_day else (bounds.expired_at, bounds.kept_at)
        expired, kept = (make(label, **{column: value}) for value in dates)
        return Case([expired], [kept])


def test_every_retention_rule_has_a_case():
    assert CASES.keys() == RULES.keys()


@pytest.mark.parametrize("code", RULES)
def test_rule_purges_expired_rows_and_keeps_the_others(code, now):
    rule, (period, build) = RULES[code], CASES[code]
    start = now - period
    rows = build(Bounds(start - MINUTE, start + MINUTE, start.date() - DAY, start.date()))
    assert type(rows.expired[0]) in map(type, rows.kept), "a case has a row on each side"
    cutoff = rule.cutoff(now, rule.default)

    assert sorted(row.pk for row in rule.find_expired(cutoff)) == sorted(row.pk for row in rows.expired)
    with unchanged(*rows.kept):
        assert rule.purge_rows(rule.find_expired(cutoff)) == len(rows.expired)

    for row in rows.expired:
        if rows.anonymised:
            assert_stored(row, **rows.anonymised)
        else:
            assert_deleted(row)
    assert_deleted(*rows.also_deleted)
    assert not rule.find_expired(cutoff).exists(), "a second purge has nothing to do"


add_simple_case("backoffice.security_events", "security.SecurityEvent", "created_at", months=12)
add_simple_case("finance.bank_lines", "finance.BankLine", "booked_on", years=3)
add_simple_case("governance.agendadocument.removed", "governance.AgendaDocument", "removed_at", days=30)
add_simple_case("governance.agendaitem.removed", "governance.AgendaItem", "removed_at", days=30)
add_simple_case("groups.groupdocument.removed", "groups.GroupDocument", "removed_at", days=30)
add_simple_case("knowledge.feedback", "knowledge.GuidelineFeedback", "received_at", years=2)
add_simple_case("knowledge.versions", "knowledge.DocumentVersion", "replaced_at", years=5)
add_simple_case("pages.forms", "wagtailforms.FormSubmission", "submit_time", months=12)
add_simple_case("people.interest_declarations", "people.InterestDeclaration", "valid_until", years=10)
add_simple_case("people.invitations", "people.Invitation", "invited_at", months=6)
add_simple_case("people.rpps_entries", "people.RppsEntry", "file_date", months=6)
add_simple_case("sessions.sessions", "sessions.Session", "expire_date", days=1)
add_simple_case("sessions.visits", "usersessions.UserSession", "last_seen_at", days=30)


# People and accounts


def make_old_person(bounds, **values):
    return make(
        "people.Person", **{"created_at": bounds.expired_at, "updated_at": bounds.expired_at} | values
    )


@case("people.former_contacts", years=3)
def former_contacts(bounds):
    """See test_former_contacts.py for the links that keep a person."""
    former = make_old_person(bounds)
    return Case(
        expired=[former],
        kept=[
            make_old_person(bounds, updated_at=bounds.kept_at),
            make_old_person(bounds, created_at=bounds.kept_at),
            make_old_person(bounds, user=make("people.User")),
            make_old_person(bounds, source=Person.ERASED),
        ],
        also_deleted=[make("people.PersonEmail", person=former)],
    )


@case("registration.public_participants", months=3)
def public_participants(bounds):
    expired, registered, employed = (make_old_person(bounds, source=Person.GENERAL_PUBLIC) for _ in range(3))
    make_registration(bounds.kept_at, person=registered)
    make("people.Affiliation", person=employed, start_on=bounds.expired_on - DAY, end_on=bounds.expired_on)
    edited = make_old_person(bounds, source=Person.GENERAL_PUBLIC, updated_at=bounds.kept_at)
    return Case([expired], [registered, employed, edited, make_old_person(bounds)])


@case("people.records_emptied", months=1)
def anonymised_records(bounds):
    expired, referenced = (make_old_person(bounds, source=Person.ERASED) for _ in range(2))
    declaration = make("people.InterestDeclaration", person=referenced)
    recent = make_old_person(bounds, source=Person.ERASED, updated_at=bounds.kept_at)
    return Case([expired], [referenced, declaration, recent, make_old_person(bounds)])


def make_staff_accounts(**values):
    with_role, in_group = make("people.User", **values), make("people.User", **values)
    make("people.RoleAssignment", user=with_role)
    in_group.groups.add(Group.objects.first())
    return [with_role, in_group, make("people.User", is_superuser=True, **values)]


@case("people.unconfirmed_accounts", days=7)
def unconfirmed_accounts(bounds):
    old = {"date_joined": bounds.expired_at}
    expired, verified, social, linked = (make("people.User", **old) for _ in range(4))
    make("account.EmailAddress", user=verified, verified=True)
    make("socialaccount.SocialAccount", user=social)
    make("people.Person", user=linked)
    used = make("people.User", last_login=bounds.expired_at, **old)
    recent = make("people.User", date_joined=bounds.kept_at)
    return Case(
        expired=[expired],
        kept=[verified, social, linked, used, recent, *make_staff_accounts(**old)],
        also_deleted=[make("account.EmailAddress", user=expired, verified=False)],
    )


@case("people.inactive_accounts", years=3)
def inactive_accounts(bounds):
    notice = timezone.now() - 30 * DAY

    def make_warned(last_login, **warning):
        user = make("people.User", last_login=last_login, date_joined=bounds.expired_at - DAY)
        make(
            "privacy.InactivityWarning",
            user=user,
            **{"last_seen_at": last_login, "warned_at": notice} | warning,
        )
        return user

    closed = {"date_joined": bounds.expired_at, "is_active": False}
    return Case(
        expired=[make_warned(bounds.expired_at), make("people.User", **closed)],
        kept=[
            make_warned(bounds.kept_at),
            make_warned(bounds.expired_at, warned_at=notice + MINUTE),
            make_warned(bounds.expired_at, last_seen_at=bounds.expired_at - DAY),  # Signed in since.
            make("people.User", date_joined=bounds.expired_at),  # Never warned.
            make("people.User", last_login=bounds.kept_at, **closed),
            *make_staff_accounts(**closed),
        ],
    )


@case("privacy.erasure_requests", years=3)
def erasure_requests(bounds):
    def make_request(state, decided_at=bounds.expired_at):
        return make("privacy.ErasureRequest", state=state, decided_at=decided_at)

    return Case(
        expired=[make_request(state) for state in ("cancelled", "refused", "done")],
        kept=[make_request("done", bounds.kept_at), make_request("waiting")],
    )


@case("merging.journals", months=12)
def merge_journals(bounds):
    def make_merge(merged_at, **journal):
        return make("merging.Merge", merged_at=merged_at, journal=journal or None)

    return Case(
        expired=[make_merge(bounds.expired_at, entries=[])],
        kept=[
            make_merge(bounds.kept_at, entries=[]),
            make_merge(bounds.expired_at),
            make_merge(bounds.expired_at, entries=[], accounts=[1], erased=True),
        ],
        anonymised={"journal": None},
    )


# Membership and governance


@case("membership.applications_unconfirmed", months=1)
def unconfirmed_applications(bounds):
    def make_application(state, created_at):
        return make("membership.Application", state=state, created_at=created_at)

    return Case(
        expired=[make_application("unconfirmed", bounds.expired_at)],
        kept=[
            make_application("unconfirmed", bounds.kept_at),
            make_application("received", bounds.expired_at),
        ],
    )


@case("membership.applications_over", years=2)
def closed_applications(bounds):
    def make_application(state, updated_at=bounds.expired_at):
        return make(
            "membership.Application", state=state, created_at=bounds.expired_at, updated_at=updated_at
        )

    return Case(
        expired=[make_application("refused"), make_application("withdrawn")],
        kept=[
            make_application("refused", bounds.kept_at),
            *map(make_application, ("accepted", "correction")),
        ],
    )


@case("membership.proposals", months=6)
def change_proposals(bounds):
    def make_proposal(state, proposed_at=bounds.expired_at, decided_at=None):
        return make("membership.ChangeProposal", state=state, proposed_at=proposed_at, decided_at=decided_at)

    return Case(
        expired=[make_proposal("declined", decided_at=bounds.expired_at), make_proposal("withdrawn")],
        kept=[
            make_proposal("declined", decided_at=bounds.kept_at),
            make_proposal("withdrawn", proposed_at=bounds.kept_at),
            make_proposal("accepted", decided_at=bounds.expired_at),
            make_proposal("waiting"),
        ],
    )


def make_participant_rows(label, bounds):
    expired, kept = (
        make(
            label, participant=make("governance.Participant", meeting=make("governance.Meeting", ends_at=end))
        )
        for end in (bounds.expired_at, bounds.kept_at)
    )
    return Case([expired], [kept, expired.participant])


@case("governance.answers", years=5)
def answers(bounds):
    return make_participant_rows("governance.Answer", bounds)


@case("governance.voting_codes", months=1)
def voting_codes(bounds):
    return make_participant_rows("governance.VotingCode", bounds)


@case("governance.officer_details", months=12)
def officer_details(bounds):
    def make_details(*last_days):
        details = make("governance.OfficerDetails")
        for last_day in last_days:
            end_on = last_day and last_day + DAY
            make("governance.Mandate", person=details.person, start_on=bounds.expired_on, end_on=end_on)
        return details

    return Case(
        expired=[make_details(bounds.expired_on), make_details()],
        kept=[make_details(bounds.kept_on), make_details(bounds.expired_on, None)],
    )


# Accounting


def make_payment(received_on, *invoices, **values):
    payment = make("finance.Payment", received_on=received_on, **values)
    for invoice in invoices:
        make("finance.Allocation", payment=payment, invoice=invoice)
    return payment


@case("finance.invoices", years=10)
def invoices(bounds):
    old, recent = bounds.expired_on, bounds.kept_on
    settled, shares_old_payment, *kept = (make("finance.Invoice", issued_on=old) for _ in range(7))
    credited, written_off, paid_late, refunded, shares_recent_payment = kept
    recent_invoice = make("finance.Invoice", issued_on=recent)
    payment = make_payment(old, settled)
    return Case(
        expired=[settled, shares_old_payment],
        kept=[
            *kept,
            recent_invoice,
            make("finance.Invoice", corrected_invoice=credited, issued_on=recent, reason="Geste"),
            make("finance.WriteOff", invoice=written_off, written_off_on=recent),
            make_payment(recent, paid_late),
            make_payment(old, paid_late, shares_old_payment),
            make_payment(recent, refunded_payment=make_payment(old, refunded)),
            make_payment(old, shares_recent_payment, recent_invoice),
            make_payment(old),
        ],
        also_deleted=[
            payment,
            make_payment(old, refunded_payment=payment),
            make("finance.Invoice", corrected_invoice=settled, issued_on=old, reason="Geste"),
            make("finance.WriteOff", invoice=settled, written_off_on=old),
        ],
    )


@case("finance.payments", years=10)
def payments_without_invoice(bounds):
    old, recent = bounds.expired_on, bounds.kept_on
    expired, refunded = make_payment(old), make_payment(old)
    allocated = make_payment(old, make("finance.Invoice"))
    return Case(
        expired=[expired],
        kept=[
            make_payment(recent),
            allocated,
            make_payment(old, refunded_payment=allocated),
            refunded,
            make_payment(recent, refunded_payment=refunded),
        ],
        also_deleted=[make_payment(old, refunded_payment=expired)],
    )


@case("billing.documents", years=10)
def quotes_and_agreements(bounds):
    expired, kept = (
        make("billing.BillingDocumentLine", document=make("billing.BillingDocument", issued_on=day))
        for day in (bounds.expired_on, bounds.kept_on)
    )
    return Case([expired.document], [kept.document, kept, expired.registration], also_deleted=[expired])


# Training

REGISTRATION_DETAILS = {"answers": ["Oui"], "needs": "Fauteuil", "diet": "Sans sel", "workplace": "Albi"}
ANONYMOUS_REGISTRATION = {"person": None, "organisation": None, "answers": []} | dict.fromkeys(
    ("needs", "diet", "workplace"), ""
)


def make_registration(ends_at, cancelled_on=None, audience="professionals", **values):
    course = make("catalogue.Course", audience=audience)
    session = make("catalogue.CourseSession", course=course, ends_at=ends_at, cancelled_on=cancelled_on)
    return make("registration.Registration", session=session, **values)


def make_registrations(bounds, **values):
    """Return (expired, kept) registrations. An undated session counts from its cancellation."""
    expired = [(bounds.expired_at, None), (None, bounds.expired_on)]
    kept = [(bounds.kept_at, None), (bounds.kept_at, bounds.expired_on), (None, bounds.kept_on), (None, None)]
    return ([make_registration(*dates, **values) for dates in side] for side in (expired, kept))


def make_identity():
    return {"person": make("people.Person"), "organisation": make("organisations.Organisation")}


@case("registration.needs", days=30)
def special_needs(bounds):
    expired, kept = make_registrations(bounds, needs="Fauteuil")
    return Case(
        expired=[*expired, make_registration(bounds.expired_at, diet="Sans sel")],
        kept=[*kept, make_registration(bounds.expired_at)],
        anonymised={"needs": "", "diet": ""},
    )


@case("quality.needs", days=30)
def answers_to_special_needs(bounds):
    expired, kept = (
        [make("quality.NeedsAnswer", registration=registration, request="Fauteuil") for registration in side]
        for side in make_registrations(bounds)
    )
    expired.append(make("quality.NeedsAnswer", registration=expired[0].registration, answer="Une rampe"))
    return Case(expired, kept, anonymised={"request": "", "answer": ""})


@case("registration.registrations", years=5)
def registrations(bounds):
    expired, kept = make_registrations(bounds, **make_identity(), **REGISTRATION_DETAILS)
    return Case(expired, [*kept, expired[0].person], anonymised=ANONYMOUS_REGISTRATION)


@case("registration.public_events", months=3)
def public_event_registrations(bounds):
    values = make_identity() | REGISTRATION_DETAILS
    expired, kept = make_registrations(bounds, audience="patients", **values)
    expired.append(make_registration(bounds.expired_at, audience="everyone", **values))
    professional = make_registration(bounds.expired_at, **values)
    return Case(
        expired=expired,
        kept=[*kept, professional, make("registration.Certificate", registration=professional)],
        anonymised=ANONYMOUS_REGISTRATION,
        also_deleted=[make("registration.Certificate", registration=expired[0])],
    )


@case("billing.fees", years=5)
def payers(bounds):
    payer = {"billed_to": "Mme Y.", "billing_email": "y@chu.invalid", "fund": "ANFH", "order_number": "12"}
    expired, kept = (
        [make("billing.Fee", registration=registration, **payer) for registration in side]
        for side in make_registrations(bounds)
    )
    expired.append(make("billing.Fee", registration=make_registration(bounds.expired_at), fund="ANFH"))
    return Case(expired, kept, anonymised=dict.fromkeys(payer, ""))


@case("registration.certificates", years=5)
def certificates(bounds):
    expired, kept = (
        make("registration.Certificate", registration=make_registration(ends_at))
        for ends_at in (bounds.expired_at, bounds.kept_at)
    )
    return Case([expired], [kept, expired.registration])


@case("registration.documents", years=5)
def session_documents(bounds):
    expired, kept = (
        make("registration.SessionDocument", session=make("catalogue.CourseSession", ends_at=ends_at))
        for ends_at in (bounds.expired_at, bounds.kept_at)
    )
    return Case([expired], [kept, expired.session])


@case("quality.complaints", years=5)
def complaints(bounds):
    expired, kept = (
        make("quality.Complaint", received_on=day, person=make("people.Person"), subject="Salle froide")
        for day in (bounds.expired_on, bounds.kept_on)
    )
    return Case([expired], [kept], anonymised={"person": None, "subject": "Salle froide"})


# Newsletters and observatory


@case("audiences.contacts", years=3)
def newsletter_contacts(bounds):
    newsletter = make("issues.Newsletter")

    def make_contact(*preferences, known_since=bounds.expired_on):
        contact = make("audiences.Contact", known_since=known_since)
        for is_subscribed, at in preferences:
            values = {"newsletter": newsletter, "is_subscribed": is_subscribed, "at": at}
            make("audiences.SubscriptionPreference", contact=contact, **values)
        return contact

    subscribed, of_a_person = (True, bounds.expired_at - DAY), make_contact()
    make("people.PersonEmail", address=of_a_person.address)
    return Case(
        expired=[make_contact(), make_contact(subscribed, (False, bounds.expired_at))],
        kept=[
            make_contact(known_since=bounds.kept_on),
            make_contact(subscribed),
            make_contact(subscribed, (False, bounds.kept_at)),
            of_a_person,
        ],
    )


@case("sending.deliveries", months=12)
def newsletter_deliveries(bounds):
    old, recent = (make("sending.Campaign", prepared_at=at) for at in (bounds.expired_at, bounds.kept_at))
    recipient = {
        "person": make("people.Person"),
        "contact": make("audiences.Contact"),
        "values": {"nom": "A"},
    }
    texts = ("address", "address_hash", "reason", "reply", "domain")

    def make_delivery(campaign, settled_at):
        values = recipient | dict.fromkeys(texts, "x") | {"state": "excluded"}
        return make("sending.Delivery", campaign=campaign, settled_at=settled_at, **values)

    return Case(
        expired=[make_delivery(old, bounds.expired_at), make_delivery(old, None)],
        kept=[make_delivery(old, bounds.kept_at), make_delivery(recent, None)],
        anonymised={"person": None, "contact": None, "values": {}} | dict.fromkeys(texts, ""),
    )


@case("observatory.requests", months=12)
def report_requests(bounds):
    values = {"edition": make("observatory.Edition"), "address": "a@b.invalid", "name": "Anne"}

    def make_delivery(to, asked_on):
        return make("observatory.EditionDelivery", to=to, asked_on=asked_on, **values)

    return Case(
        expired=[make_delivery("request", bounds.expired_on)],
        kept=[make_delivery("request", bounds.kept_on), make_delivery("authority", bounds.expired_on)],
        anonymised={"address": "", "name": "", "asked_on": bounds.expired_on},
    )


@case("observatory.difficulties", years=2)
def sentinel_texts(bounds):
    cycle = make("observatory.Cycle")
    expired, kept = (
        make(
            "observatory.Difficulty", answer=make("observatory.Answer", cycle=cycle, answered_at=at), text="…"
        )
        for at in (bounds.expired_at, bounds.kept_at)
    )
    return Case([expired], [kept], anonymised={"text": "", "theme": expired.theme})


# Logs and imports


@case("backoffice.audit_values", months=12)
def audit_values(bounds):
    def make_entry(model, timestamp, values=None):
        content_type = ContentType.objects.get_by_natural_key(*model.split("."))
        entry = {"object_id": "7", "label": "Anne Martin", "data": {"fields": ["name"]}, "values": values}
        return make("core.AuditEntry", content_type=content_type, timestamp=timestamp, **entry)

    changes = {"name": ["Martin", "Durand"]}
    return Case(
        expired=[
            make_entry("auth.group", bounds.expired_at, changes),
            make_entry("people.person", bounds.expired_at),
        ],
        kept=[
            make_entry("people.person", bounds.kept_at, changes),
            make_entry("auth.group", bounds.expired_at),
        ],
        anonymised={"values": None, "label": "n° 7", "data": {"fields": ["name"]}},
    )


@case("outbox.messages", months=12)
def sent_messages(bounds):
    expired, *kept = (
        make("outbox.Message", created_at=bounds.expired_at, settled_at=settled_at)
        for settled_at in (bounds.expired_at, bounds.kept_at, None)
    )
    return Case([expired], kept, also_deleted=[make("outbox.Attachment", message=expired)])


@case("jobs.task_results", months=1)
def task_results(bounds):
    def make_result(status, finished_at=bounds.expired_at):
        return make("django_tasks_database.DBTaskResult", status=status, finished_at=finished_at)

    return Case(
        expired=[make_result("SUCCESSFUL"), make_result("FAILED")],
        kept=[make_result("FAILED", bounds.kept_at), make_result("READY")],
    )


ERASED_BATCH = {"file": "", "notes": [], "headings": [], "options": {}, "counts": {"new": 3}}


def make_batch(created_at, **values):
    defaults = {"status": "confirmed", "headings": ["Nom"], "notes": ["…"], "counts": {"new": 3}}
    return make("imports.ImportBatch", created_at=created_at, **defaults | values)


@case("backoffice.imports", months=12)
def imports(bounds):
    old, erased_name = bounds.expired_at, "Fichier effacé (import n° 1)"
    with_rows, recent = make_batch(old, file="", file_name=erased_name), make_batch(bounds.kept_at)
    return Case(
        expired=[with_rows, make_batch(old, file=""), make_batch(old, file_name=erased_name)],
        kept=[recent, make("imports.ImportRow", batch=recent), make_batch(old, status="undoing")],
        anonymised=ERASED_BATCH,
        also_deleted=[make("imports.ImportRow", batch=with_rows) for _ in range(2)],
    )


@case("registration.imports", days=30)
def registration_imports(bounds):
    expired = make_batch(bounds.expired_at, format="registrations")
    return Case(
        expired=[expired],
        kept=[
            make_batch(bounds.kept_at, format="registrations"),
            make_batch(bounds.expired_at, format="people"),
        ],
        anonymised=ERASED_BATCH,
        also_deleted=[make("imports.ImportRow", batch=expired)],
    )
