"""The cases of the retention rules on training, newsletters, the observatory, logs and imports."""

from django.contrib.contenttypes.models import ContentType

from tests.association.privacy.services.factories import DAY, create_row
from tests.association.privacy.services.retention import Case, case

# Guidelines


@case("knowledge.unconfirmed_followers", days=7)
def unconfirmed_followers(bounds):
    expired = create_row("knowledge.Follower", requested_at=bounds.expired_at)
    recent = create_row("knowledge.Follower", requested_at=bounds.kept_at)
    confirmed = create_row("knowledge.Follower", requested_at=bounds.expired_at, confirmed_at=bounds.kept_at)
    return Case([expired], [recent, confirmed])


# Training

REGISTRATION_DETAILS = {"answers": ["Oui"], "needs": "Fauteuil", "diet": "Sans sel", "workplace": "Albi"}
ANONYMOUS_REGISTRATION = {"person": None, "organisation": None, "answers": []} | dict.fromkeys(
    ("needs", "diet", "workplace"), ""
)


def make_registration(ends_at, cancelled_on=None, audience="professionals", **values):
    course = create_row("catalogue.Course", audience=audience)
    session = create_row("catalogue.CourseSession", course=course, ends_at=ends_at, cancelled_on=cancelled_on)
    return create_row("registration.Registration", session=session, **values)


def make_registrations(bounds, **values):
    """Return (expired, kept) registrations. An undated session counts from its cancellation."""
    expired = [(bounds.expired_at, None), (None, bounds.expired_on)]
    kept = [(bounds.kept_at, None), (bounds.kept_at, bounds.expired_on), (None, bounds.kept_on), (None, None)]
    return ([make_registration(*dates, **values) for dates in side] for side in (expired, kept))


def make_identity():
    return {"person": create_row("people.Person"), "organisation": create_row("organisations.Organisation")}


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
        [
            create_row("quality.NeedsAnswer", registration=registration, request="Fauteuil")
            for registration in side
        ]
        for side in make_registrations(bounds)
    )
    expired.append(
        create_row("quality.NeedsAnswer", registration=expired[0].registration, answer="Une rampe")
    )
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
        kept=[*kept, professional, create_row("registration.Certificate", registration=professional)],
        anonymised=ANONYMOUS_REGISTRATION,
        also_deleted=[create_row("registration.Certificate", registration=expired[0])],
    )


@case("billing.fees", years=5)
def payers(bounds):
    payer = {"billed_to": "Mme Y.", "billing_email": "y@chu.invalid", "fund": "ANFH", "order_number": "12"}
    expired, kept = (
        [create_row("billing.Fee", registration=registration, **payer) for registration in side]
        for side in make_registrations(bounds)
    )
    expired.append(create_row("billing.Fee", registration=make_registration(bounds.expired_at), fund="ANFH"))
    return Case(expired, kept, anonymised=dict.fromkeys(payer, ""))


@case("billing.statements", years=5)
def statements(bounds):
    expired, kept = (
        create_row("catalogue.CourseSession", ends_at=ends_at).issued_documents.create(
            kind="billing.statement", version=1, issued_on=ends_at.date()
        )
        for ends_at in (bounds.expired_at, bounds.kept_at)
    )
    return Case([expired], [kept, expired.record])


@case("membership.year_statements", years=5)
def year_statements(bounds):
    organisation = create_row("organisations.Organisation")
    expired, kept = (
        organisation.issued_documents.create(kind="membership.year_statement", version=version, issued_on=day)
        for version, day in enumerate((bounds.expired_on, bounds.kept_on), start=1)
    )
    return Case([expired], [kept, organisation])


@case("registration.certificates", years=5)
def certificates(bounds):
    expired, kept = (
        create_row("registration.Certificate", registration=make_registration(ends_at))
        for ends_at in (bounds.expired_at, bounds.kept_at)
    )
    return Case([expired], [kept, expired.registration])


@case("registration.documents", years=5)
def session_documents(bounds):
    expired, kept = (
        create_row(
            "registration.SessionDocument", session=create_row("catalogue.CourseSession", ends_at=ends_at)
        )
        for ends_at in (bounds.expired_at, bounds.kept_at)
    )
    return Case([expired], [kept, expired.session])


@case("quality.complaints", years=5)
def complaints(bounds):
    expired, kept = (
        create_row(
            "quality.Complaint", received_on=day, person=create_row("people.Person"), subject="Salle froide"
        )
        for day in (bounds.expired_on, bounds.kept_on)
    )
    return Case([expired], [kept], anonymised={"person": None, "subject": "Salle froide"})


# Newsletters and observatory


@case("audiences.contacts", years=3)
def newsletter_contacts(bounds):
    newsletter = create_row("issues.Newsletter")

    def make_contact(*preferences, **dates):
        dates = {"known_since": bounds.expired_on, "updated_at": bounds.expired_at} | dates
        contact = create_row("audiences.Contact", **dates)
        for is_subscribed, at in preferences:
            values = {"newsletter": newsletter, "is_subscribed": is_subscribed, "at": at}
            create_row("audiences.SubscriptionPreference", contact=contact, **values)
        return contact

    subscribed = (True, bounds.expired_at - DAY)
    of_a_person = make_contact()
    create_row("people.PersonEmail", address=of_a_person.address)
    return Case(
        expired=[make_contact(), make_contact(subscribed, (False, bounds.expired_at))],
        kept=[
            make_contact(known_since=bounds.kept_on),
            make_contact(updated_at=bounds.kept_at),
            make_contact(last_used_at=bounds.kept_at),
            make_contact(subscribed),
            make_contact(subscribed, (False, bounds.kept_at)),
            of_a_person,
        ],
    )


@case("sending.deliveries", months=12)
def newsletter_deliveries(bounds):
    old, recent = (
        create_row("sending.Campaign", prepared_at=at) for at in (bounds.expired_at, bounds.kept_at)
    )
    recipient = {
        "person": create_row("people.Person"),
        "contact": create_row("audiences.Contact"),
        "values": {"nom": "A"},
    }
    texts = ("address", "address_hash", "reason", "reply", "domain")

    def make_delivery(campaign, settled_at):
        values = recipient | dict.fromkeys(texts, "x") | {"state": "excluded"}
        return create_row("sending.Delivery", campaign=campaign, settled_at=settled_at, **values)

    return Case(
        expired=[make_delivery(old, bounds.expired_at), make_delivery(old, None)],
        kept=[make_delivery(old, bounds.kept_at), make_delivery(recent, None)],
        anonymised={"person": None, "contact": None, "values": {}} | dict.fromkeys(texts, ""),
    )


@case("observatory.requests", months=12)
def report_requests(bounds):
    values = {"edition": create_row("observatory.Edition"), "address": "a@b.invalid", "name": "Anne"}

    def make_delivery(to, asked_on):
        return create_row("observatory.EditionDelivery", to=to, asked_on=asked_on, **values)

    return Case(
        expired=[make_delivery("request", bounds.expired_on)],
        kept=[make_delivery("request", bounds.kept_on), make_delivery("authority", bounds.expired_on)],
        anonymised={"address": "", "name": "", "asked_on": bounds.expired_on},
    )


@case("observatory.difficulties", years=2)
def sentinel_texts(bounds):
    cycle = create_row("observatory.Cycle")
    expired, kept = (
        create_row(
            "observatory.Difficulty",
            answer=create_row("observatory.Answer", cycle=cycle, answered_at=at),
            text="…",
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
        return create_row("core.AuditEntry", content_type=content_type, timestamp=timestamp, **entry)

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
        create_row("outbox.Message", created_at=bounds.expired_at, settled_at=settled_at)
        for settled_at in (bounds.expired_at, bounds.kept_at, None)
    )
    return Case([expired], kept, also_deleted=[create_row("outbox.Attachment", message=expired)])


@case("correspondence.messages", months=36)
def correspondence(bounds):
    expired, test, kept, note = (
        create_row("correspondence.Correspondence", kind=kind, created_at=created_at)
        for kind, created_at in (
            ("sent", bounds.expired_at),
            ("test", bounds.kept_at),
            ("sent", bounds.kept_at),
            ("note", bounds.expired_at),
        )
    )
    file = create_row("outbox.Attachment", related_record=f"correspondence.correspondence:{expired.pk}")
    return Case([expired, test], [kept, note], also_deleted=[file])


@case("questionnaires.answers", months=36)
def questionnaires(bounds):
    expired, kept = (
        create_row("questionnaires.Questionnaire", due_on=day) for day in (bounds.expired_on, bounds.kept_on)
    )
    response = create_row(
        "questionnaires.Response", questionnaire=expired, person=create_row("people.Person")
    )
    return Case([expired], [kept], also_deleted=[response])


@case("jobs.task_results", months=1)
def task_results(bounds):
    def make_result(status, finished_at=bounds.expired_at):
        return create_row("django_tasks_database.DBTaskResult", status=status, finished_at=finished_at)

    return Case(
        expired=[make_result("SUCCESSFUL"), make_result("FAILED")],
        kept=[make_result("FAILED", bounds.kept_at), make_result("READY")],
    )


ERASED_BATCH = {"file": "", "notes": [], "headings": [], "options": {}, "counts": {"new": 3}}


def make_batch(created_at, **values):
    defaults = {"status": "confirmed", "headings": ["Nom"], "notes": ["…"], "counts": {"new": 3}}
    return create_row("imports.ImportBatch", created_at=created_at, **defaults | values)


@case("backoffice.imports", months=12)
def imports(bounds):
    old = bounds.expired_at
    erased_name = "Fichier effacé (import n° 1)"
    with_rows = make_batch(old, file="", file_name=erased_name)
    recent = make_batch(bounds.kept_at)
    return Case(
        expired=[with_rows, make_batch(old, file=""), make_batch(old, file_name=erased_name)],
        kept=[recent, create_row("imports.ImportRow", batch=recent), make_batch(old, status="undoing")],
        anonymised=ERASED_BATCH,
        also_deleted=[create_row("imports.ImportRow", batch=with_rows) for _ in range(2)],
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
        also_deleted=[create_row("imports.ImportRow", batch=expired)],
    )
