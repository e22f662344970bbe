"""The cases of the retention rules on people, members, governance and accounting."""

from django.contrib.auth.models import Group
from django.utils import timezone

from association.people.models import Person
from tests.association.privacy.services.factories import DAY, MINUTE, create_row
from tests.association.privacy.services.other_retention_cases import make_registration
from tests.association.privacy.services.retention import Case, case

# People and accounts


def make_old_person(bounds, **values):
    return create_row(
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
            make_old_person(bounds, user=create_row("people.User")),
            make_old_person(bounds, source=Person.ERASED),
        ],
        also_deleted=[create_row("people.PersonEmail", person=former)],
    )


@case("registration.public_participants", months=3)
def public_participants(bounds):
    expired, registered, employed = (make_old_person(bounds, source=Person.GENERAL_PUBLIC) for _ in range(3))
    make_registration(bounds.kept_at, person=registered)
    create_row(
        "people.Affiliation", person=employed, start_on=bounds.expired_on - DAY, end_on=bounds.expired_on
    )
    edited = make_old_person(bounds, source=Person.GENERAL_PUBLIC, updated_at=bounds.kept_at)
    return Case([expired], [registered, employed, edited, make_old_person(bounds)])


@case("people.records_emptied", months=1)
def anonymised_records(bounds):
    expired, referenced = (make_old_person(bounds, source=Person.ERASED) for _ in range(2))
    declaration = create_row("people.InterestDeclaration", person=referenced)
    recent = make_old_person(bounds, source=Person.ERASED, updated_at=bounds.kept_at)
    return Case([expired], [referenced, declaration, recent, make_old_person(bounds)])


@case("life_events.events", months=12)
def life_events(bounds):
    def make_event(**values):
        old = {"kind": "name", "state": "done", "on": bounds.expired_on, "created_at": bounds.expired_at}
        return create_row("life_events.LifeEvent", **old | values)

    departed = create_row("people.Person", departed_on=bounds.expired_on, departure_reason="died")
    expired = [
        make_event(person=departed),
        make_event(kind="death", person=create_row("people.Person")),
        make_event(kind="death", person=departed, state="cancelled", cancelled_at=bounds.expired_at),
    ]
    task = create_row("life_events.Step", event=make_event(), state="to_decide")
    return Case(
        expired,
        kept=[
            make_event(on=bounds.kept_on),
            make_event(created_at=bounds.kept_at),
            make_event(state="planned"),
            make_event(state="cancelled", cancelled_at=bounds.kept_at),
            make_event(kind="death", person=departed),
            task.event,
        ],
        also_deleted=[create_row("life_events.Step", event=expired[0], state="done")],
    )


def make_staff_accounts(**values):
    with_role = create_row("people.User", **values)
    in_group = create_row("people.User", **values)
    create_row("people.RoleAssignment", user=with_role)
    in_group.groups.add(Group.objects.first())
    return [with_role, in_group, create_row("people.User", is_superuser=True, **values)]


@case("people.unconfirmed_accounts", days=7)
def unconfirmed_accounts(bounds):
    old = {"date_joined": bounds.expired_at}
    expired, verified, social, linked = (create_row("people.User", **old) for _ in range(4))
    create_row("account.EmailAddress", user=verified, verified=True)
    create_row("socialaccount.SocialAccount", user=social)
    create_row("people.Person", user=linked)
    used = create_row("people.User", last_login=bounds.expired_at, **old)
    recent = create_row("people.User", date_joined=bounds.kept_at)
    return Case(
        expired=[expired],
        kept=[verified, social, linked, used, recent, *make_staff_accounts(**old)],
        also_deleted=[create_row("account.EmailAddress", user=expired, verified=False)],
    )


@case("people.inactive_accounts", years=3)
def inactive_accounts(bounds):
    notice = timezone.now() - 30 * DAY

    def make_warned(last_login, warned_at=notice):
        dates = {"date_joined": bounds.expired_at - DAY, "inactivity_warned_at": warned_at}
        return create_row("people.User", last_login=last_login, **dates)

    closed = {"date_joined": bounds.expired_at, "is_active": False}
    return Case(
        expired=[make_warned(bounds.expired_at), create_row("people.User", **closed)],
        kept=[
            make_warned(bounds.kept_at),
            make_warned(bounds.expired_at, warned_at=notice + MINUTE),
            make_warned(bounds.expired_at, warned_at=bounds.expired_at - DAY),  # Signed in since.
            create_row("people.User", date_joined=bounds.expired_at),  # Never warned.
            create_row("people.User", last_login=bounds.kept_at, **closed),
            *make_staff_accounts(**closed),
        ],
    )


@case("privacy.erasure_requests", years=3)
def erasure_requests(bounds):
    def make_request(state, decided_at=bounds.expired_at):
        return create_row("privacy.ErasureRequest", state=state, decided_at=decided_at)

    return Case(
        expired=[make_request(state) for state in ("cancelled", "refused", "done")],
        kept=[make_request("done", bounds.kept_at), make_request("waiting")],
    )


@case("merging.journals", months=12)
def merge_journals(bounds):
    def make_merge(merged_at, **journal):
        return create_row("merging.Merge", merged_at=merged_at, journal=journal or None)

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
        return create_row("membership.Application", state=state, created_at=created_at)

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
        return create_row(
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
        return create_row(
            "membership.ChangeProposal", state=state, proposed_at=proposed_at, decided_at=decided_at
        )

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
        create_row(
            label,
            participant=create_row(
                "governance.Participant", meeting=create_row("governance.Meeting", ends_at=end)
            ),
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


@case("governance.declaration_files", years=5)
def declaration_files(bounds):
    def make_file(*days):
        row = create_row("governance.DeclarationFile")
        for version, day in enumerate(days, start=1):
            row.issued_documents.create(kind="governance.prefecture_file", version=version, issued_on=day)
        return row

    expired = make_file(bounds.expired_on)
    return Case(
        expired=[expired],
        kept=[make_file(bounds.expired_on, bounds.kept_on)],
        also_deleted=list(expired.issued_documents.all()),
    )


@case("governance.officer_details", months=12)
def officer_details(bounds):
    def make_details(*last_days):
        details = create_row("governance.OfficerDetails")
        for last_day in last_days:
            end_on = last_day and last_day + DAY
            create_row("governance.Mandate", person=details.person, start_on=bounds.expired_on, end_on=end_on)
        return details

    return Case(
        expired=[make_details(bounds.expired_on), make_details()],
        kept=[make_details(bounds.kept_on), make_details(bounds.expired_on, None)],
    )


# Accounting


def make_payment(received_on, *invoices, **values):
    payment = create_row("finance.Payment", received_on=received_on, **values)
    for invoice in invoices:
        create_row("finance.Allocation", payment=payment, invoice=invoice)
    return payment


@case("finance.invoices", years=10)
def invoices(bounds):
    old = bounds.expired_on
    recent = bounds.kept_on
    settled, shares_old_payment, *kept = (create_row("finance.Invoice", issued_on=old) for _ in range(8))
    credited, written_off, claimed_again, paid_late, refunded, shares_recent_payment = kept
    recent_invoice = create_row("finance.Invoice", issued_on=recent)
    payment = make_payment(old, settled)
    return Case(
        expired=[settled, shares_old_payment],
        kept=[
            *kept,
            recent_invoice,
            create_row("finance.Invoice", corrected_invoice=credited, issued_on=recent, reason="Geste"),
            create_row("finance.WriteOff", invoice=written_off, written_off_on=recent),
            create_row("finance.WriteOff", invoice=claimed_again, written_off_on=old, reversed_on=recent),
            make_payment(recent, paid_late),
            make_payment(old, paid_late, shares_old_payment),
            make_payment(recent, refunded_payment=make_payment(old, refunded)),
            make_payment(old, shares_recent_payment, recent_invoice),
            make_payment(old),
        ],
        also_deleted=[
            payment,
            make_payment(old, refunded_payment=payment),
            create_row("finance.Invoice", corrected_invoice=settled, issued_on=old, reason="Geste"),
            create_row("finance.WriteOff", invoice=settled, written_off_on=old),
        ],
    )


@case("finance.payments", years=10)
def payments_without_invoice(bounds):
    old = bounds.expired_on
    recent = bounds.kept_on
    expired = make_payment(old)
    refunded = make_payment(old)
    allocated = make_payment(old, create_row("finance.Invoice"))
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


@case("finance.journal", years=10)
def journal_entries(bounds):
    def make_entry(day, *items):
        entry = create_row("finance.JournalEntry", booked_on=day)
        for item in items:
            create_row("finance.JournalLine", entry=entry, item=item, amount=1)
        return entry

    first_day = bounds.kept_on.replace(month=1, day=1)
    old = first_day.replace(year=first_day.year - 1, month=12, day=31)
    kept = [make_entry(first_day, "", "F1"), make_entry(old, "F1", "F2"), make_entry(old, "F2")]
    expired = make_entry(old, "", "F3")
    return Case([expired], kept, also_deleted=list(expired.lines.all()))


@case("billing.documents", years=10)
def quotes_and_agreements(bounds):
    expired, kept = (
        create_row(
            "billing.BillingDocumentLine", document=create_row("billing.BillingDocument", issued_on=day)
        )
        for day in (bounds.expired_on, bounds.kept_on)
    )
    return Case([expired.document], [kept.document, kept, expired.registration], also_deleted=[expired])
