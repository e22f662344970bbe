"""All that the checks let pass, each with its reason."""

from association.involvements.events import EventKind

#: The tables that tell what happened. An undo adds to them.
HISTORY = {
    "core.AuditEntry",
    "django_tasks_database.DBTaskResult",
    "life_events.LifeEvent",
    "life_events.Step",
    "merging.Merge",
    "outbox.Attachment",
    "outbox.Message",
    "outbox.MessageEvent",
    "security.SecurityEvent",
}
#: The time of the last change or e-mail, and the revision of a calendar entry, only go forward.
CLOCKS = {"changed_at", "next_email_on", "sent_at", "sequence", "updated_at"}
#: What the own action of an event writes in the rows of an involvement that it does not list.
OWN_WRITES = {
    EventKind.COLLEGE: {"membership.CollegePeriod.end_on"},  # The former period ends as the new one begins.
    EventKind.EMAIL: {
        "people.PersonEmail.(deleted)",  # The former address gives way to the new one.
        "care.TumorBoard.participant_emails",  # It does so too in this free text, whoever leads the board.
    },
}

# Issued documents

#: The columns that tell the later life of a document, and that it does not print.
UNPRINTED_COLUMNS = {
    "finance.Invoice.email",  # Where its reminders go.
    "finance.Invoice.replaced_by_id",  # The invoice that was issued in its place, after a credit note.
    "finance.Invoice.transferred_to_id",  # The invoice by which an absorbing organisation took it over.
}
#: A merge files the documents under the surviving record, with a key and a subject of their own.
OWNER_COLUMNS = {
    "billing.BillingDocument.organisation_id",
    "billing.BillingDocument.person_id",
    "documents.IssuedDocument.key",
    "documents.IssuedDocument.object_id",
    "documents.IssuedDocument.subject",
    "finance.Invoice.organisation_id",
    "finance.Invoice.person_id",
    "membership.Signature.membership_id",
}

# Accesses

#: The page of a cancelled registration says that it is.
LINKS_OF_ENDED_ROWS = {"RegistrationLink"}
_AFTER_DEATH = {
    "InvoiceLink",  # A debt outlasts a person, whose heirs may pay it.
    "InvoiceReturnLink",
    "EmailVerificationLink of a mailbox",  # It opens nothing without the person's account.
    "OrderLink of a mailbox",  # An order is that of the mailbox that placed it.
}
#: Somebody who retires keeps what is their own, and the minutes of the meetings where they sat.
_AFTER_RETIREMENT = {
    "CalendarFeedLink",
    "CalendarPageLink",
    "MinutesLink",
    "RegistrationLink",
}
#: By kind of event, the person's own links that go on working.
OWN_LINKS = {EventKind.DEATH: _AFTER_DEATH, EventKind.RETIREMENT: _AFTER_DEATH | _AFTER_RETIREMENT}
#: The links that go on working for an organisation that is no longer a member.
FORMER_MEMBER_LINKS = {
    "InvoiceLink of a mailbox",  # Its contacts still have its invoices to pay.
    "InvoiceReturnLink of a mailbox",
    "SentinelLink",  # The observatory asks facilities whether or not they are members.
    "SubmissionLink",
}

# Undoing

#: The journal is never edited: an undo posts the opposite entry.
_POSTED = {
    "finance.JournalEntry.(added)",
    "finance.JournalLine.(added)",
    "finance.NumberSeries.(added)",
    "finance.NumberSeries.last_number",
}
_REVERSED_WRITE_OFF = _POSTED | {"finance.WriteOff.(added)"}
#: The holder of a seat is told that they have it again, and the row remembers what they were told.
_TOLD_AGAIN = {
    "registration.Registration.change_count",
    "registration.Registration.notified_snapshot",
}
#: What an undone outcome leaves behind, by "involvement outcome". An action has only its own code.
TRACES = {
    "invoice write_off": _REVERSED_WRITE_OFF,
    "open_due write_off": _REVERSED_WRITE_OFF,
    # These meetings have no stored convocation until one is sent. It is then issued, and so it stays.
    "sent_convocation resend": {"documents.IssuedDocument.(added)"},
    "registration cancel": _TOLD_AGAIN,
    # The colleague's registration is cancelled, not deleted, since they were told of it.
    "registration pass": _TOLD_AGAIN | {"registration.Registration.(added)", "billing.Fee.(added)"},
    # The links that were sent to a mailbox stay ended once it has changed hands, or been withdrawn.
    "replace_address": {"links.Revocation.(added)"},
    "pass_mailbox": {
        "people.Person.links_revoked_at",
        # The address passes back as it passed: it leaves one record, and is added to the other.
        "people.PersonEmail.(added)",
        "people.PersonEmail.(deleted)",
    },
    # A record is taken back from the other's account, which ends its links.
    "merge": {"people.Person.links_revoked_at"},
}

#: A credit note or an invoice, with its file. A payment of what is credited goes back to the customer.
_ISSUED = _POSTED | {
    "documents.IssuedDocument.(added)",
    "finance.Allocation.(deleted)",
    "finance.Invoice.(added)",
    "finance.InvoiceLine.(added)",
}
_TRANSFERRED_DUE = _ISSUED | {"finance.Invoice.transferred_to_id", "membership.Due.invoice_id"}
_FREED_SEAT = {
    "catalogue.CourseSession.registered_seats",
    "registration.Registration.cancellation_reason",
    "registration.Registration.seat",
    "registration.Registration.state",
}
#: The seat is invoiced in the name of the colleague, and the payment goes to the new invoice.
_INVOICED_AGAIN = {
    "billing.InvoicedSeat.(added)",
    "billing.InvoicedSeat.is_corrected",
    "billing.InvoicedSeat.registration_id",
    "finance.Allocation.(added)",
    "finance.Invoice.replaced_by_id",
}
#: What stays of an outcome that issued an invoice or a credit note. Its undo names the correcting step.
ISSUED_TRACES = {
    "open_due keep": _TRANSFERRED_DUE,
    "open_due pro_rata": _TRANSFERRED_DUE,
    "unasked_due keep": _ISSUED | {"membership.Due.(added)"},
    "unasked_due pro_rata": _ISSUED | {"membership.Due.(added)"},
    "registration cancel": _ISSUED | _FREED_SEAT,
    "registration pass": _ISSUED | _FREED_SEAT | _INVOICED_AGAIN,
}
