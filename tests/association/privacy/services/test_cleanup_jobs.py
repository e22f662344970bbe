"""The clean-up jobs that are not retention rules delete what has just expired, and nothing else."""

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.db.models.functions import Now

from association.meetings.tasks import delete_expired_polls
from association.merging.models import Merge
from association.merging.personal_data import purge_journals
from association.privacy.mail_kinds import ERASURE_NOTICE_KIND
from association.privacy.services.erasure_notices import anonymise_settled_notices
from care.care_services.services.service_contacts import purge_old_listing_requests
from care.entries.services.error_reports import delete_old_error_reports
from cms.backoffice.trash.services import purge_expired_trash
from cms.mail.message_queue import expire_secrets
from cms.mail.models import Message
from cms.mail.personal_data import ERASED_ADDRESS
from cms.ops.full_export.services import delete_expired_exports
from cms.site.search.failed_searches import delete_obsolete_searches
from cms.site.wordpress.services import delete_unused_files
from tests.association.privacy.services.factories import (
    DAY,
    MINUTE,
    assert_deleted,
    assert_stored,
    assert_unchanged,
    create_row,
    read_row,
)
from training.billing.models import BillingDocument
from training.billing.services.retention import purge_billing_documents
from training.registration.services.guests import delete_expired_requests


def store(name):
    return storages["private"].save(name, ContentFile(b"x"))


def get_stored(*names):
    return [name for name in names if storages["private"].exists(name)]


@pytest.mark.parametrize(
    ("job", "label", "column", "days"),
    [
        (delete_expired_polls, "meetings.DatePoll", "expires_at", 0),
        pytest.param(
            delete_obsolete_searches,
            "search.FailedSearch",
            "last_searched_on",
            90,
            marks=pytest.mark.search_index,
        ),
        (delete_old_error_reports, "care.ErrorReport", "answered_on", 365),
        (purge_expired_trash, "backoffice.DeletedRecord", "deleted_at", 30),
        (purge_old_listing_requests, "care.ContactLink", "sent_on", 90),
    ],
)
def test_job_deletes_row_just_past_its_period(job, label, column, days, now):
    start = now - days * DAY
    dates = (start.date() - DAY, start.date()) if column.endswith("_on") else (start - MINUTE, start + MINUTE)
    expired, kept = (create_row(label, **{column: value}) for value in dates)
    with assert_unchanged(kept):
        job()
    assert_deleted(expired)


def test_full_export_and_its_archive_are_deleted_after_one_day(now, empty_storages):
    expired, kept = (
        create_row("full_export.FullExport", requested_at=now - DAY + gap) for gap in (-MINUTE, MINUTE)
    )
    names = [store(export.file_name) for export in (expired, kept)]
    with assert_unchanged(kept):
        delete_expired_exports()
    assert_deleted(expired)
    assert get_stored(*names) == [kept.file_name]


def test_wordpress_upload_is_kept_only_for_recent_preview_or_running_import(now, empty_storages):
    old = now - 7 * DAY - MINUTE
    recent = now - 7 * DAY + MINUTE
    imports = expired, done, preview, running = [
        create_row("wordpress.WordPressImport", status=status, created_at=created_at)
        for status, created_at in (("ready", old), ("done", old), ("ready", recent), ("running", old))
    ]
    names = [store(name) for batch in imports for name in batch.file_names]
    with assert_unchanged(done, preview, running):
        delete_unused_files()
    assert_deleted(expired)
    assert get_stored(*names) == [*preview.file_names, *running.file_names]


def test_signed_copy_is_deleted_with_its_quote(empty_storages, django_capture_on_commit_callbacks):
    purged, kept = (create_row("billing.BillingDocument", signed=store("devis.pdf")) for _ in range(2))
    unsigned = create_row("billing.BillingDocument")
    with django_capture_on_commit_callbacks(execute=True):
        purge_billing_documents(BillingDocument.objects.filter(pk__in=[purged.pk, unsigned.pk]))
    assert get_stored(purged.signed.name, kept.signed.name) == [kept.signed.name]


def test_file_is_deleted_when_replaced_or_with_its_row(empty_storages, django_capture_on_commit_callbacks):
    names = [store("note.pdf") for _ in range(3)]
    deleted, replaced, renamed = (create_row("groups.GroupDocument", file=name) for name in names)
    replaced.file = "autre.pdf"
    renamed.title = "Autre titre"
    with django_capture_on_commit_callbacks(execute=True):
        deleted.delete()
        replaced.save()
        renamed.save()
    assert get_stored(*names) == [renamed.file.name]


def test_purged_merge_journal_keeps_only_account_ids():
    entries = [
        {"model": "people.person", "before": {"user_id": 7, "last_name": "Durand"}},
        {"model": "people.person", "before": {"user_id": None}},
        {"model": "backoffice.savedlist", "before": {"user_id": 8}},
    ]
    merge = create_row("merging.Merge", journal={"entries": entries})
    purge_journals(Merge.objects.all())
    assert_stored(merge, journal={"entries": [], "accounts": [7], "erased": True})


def test_erasure_notice_is_anonymised_once_it_cannot_be_resent(now):
    def make_notice(state, settled_at=now, kind=ERASURE_NOTICE_KIND):
        return create_row("outbox.Message", kind=kind, state=state, settled_at=settled_at)

    old = now - 7 * DAY - MINUTE
    settled = [*map(make_notice, ("accepted", "rejected", "cancelled")), make_notice("uncertain", old)]
    resendable = make_notice("uncertain", old + 2 * MINUTE)
    resent = make_notice("queued", old)
    with assert_unchanged(resendable, resent, make_notice("accepted", kind="outbox.other")):
        assert [anonymise_settled_notices() for _ in range(2)] == [4, 0]
    for notice in settled:
        assert_stored(notice, address=ERASED_ADDRESS, subject="")


@pytest.mark.parametrize("is_expired", [True, False])
def test_only_uncertain_secret_loses_its_text_after_a_week(settings, is_expired):
    settings.OUTBOX_KEEP_SECRET_BODIES = False
    # The job reads the clock of the database, which is not stopped.
    message = create_row("outbox.Message", is_secret=True, state="uncertain", text="…")
    others = [
        create_row("outbox.Message", is_secret=True, state="queued", text="…"),
        create_row("outbox.Message", is_secret=False, state="uncertain", text="…"),
    ]
    Message.objects.update(created_at=Now() - (7 * DAY + (MINUTE if is_expired else -MINUTE)))
    with assert_unchanged(*others):
        expire_secrets()
    assert_stored(message, text="" if is_expired else "…")


def test_sign_up_request_is_deleted_when_unconfirmed_anonymised_or_a_year_old(now):
    week_ago = now - 7 * DAY
    year_ago = now - 365 * DAY
    person = create_row("people.Person")

    def make_confirmed(created_at, ends_at, person=person):
        session = create_row("catalogue.CourseSession", ends_at=ends_at)
        registration = create_row("registration.Registration", session=session, person=person)
        return create_row(
            "registration.SignUpRequest", session=session, registration=registration, created_at=created_at
        )

    def make_order(person):
        order = create_row("registration.SignUpRequest", created_at=week_ago - MINUTE, confirmed_at=week_ago)
        create_row("registration.Registration", order=order, person=person)
        return order

    expired = [
        make_order(None),
        create_row("registration.SignUpRequest", created_at=week_ago - MINUTE),
        make_confirmed(now, now, person=None),
        make_confirmed(year_ago - MINUTE, year_ago - MINUTE),
        make_confirmed(year_ago - MINUTE, None),
    ]
    with assert_unchanged(
        make_order(person),
        create_row("registration.SignUpRequest", created_at=week_ago + MINUTE),
        make_confirmed(year_ago + MINUTE, year_ago - MINUTE),
        make_confirmed(year_ago - MINUTE, year_ago + MINUTE),
    ):
        delete_expired_requests()
    assert_deleted(*expired)


class TestListingRequests:
    def make_request(self, **values):
        return create_row("care.CareService", directory="careservice", **values)

    def make_unverified(self, opened_on, address):
        return self.make_request(awaits_email_verification=True, opened_on=opened_on, contact_email=address)

    def test_unverified_request_is_deleted_after_a_week_with_its_link(self, today):
        expired = self.make_unverified(today - 8 * DAY, "a@ville.invalid")
        link = create_row("care.ContactLink", address="a@ville.invalid", sent_on=today)
        message = create_row("outbox.Message", address="a@ville.invalid", kind="care.join")
        with assert_unchanged(
            self.make_unverified(today - 7 * DAY, "b@ville.invalid"),
            self.make_request(opened_on=today - 8 * DAY),
            create_row("care.ContactLink", address="b@ville.invalid", sent_on=today),
            create_row("outbox.Message", address="b@ville.invalid", kind="care.join"),
            create_row("outbox.Message", address="a@ville.invalid", kind="care.reminder"),
        ):
            purge_old_listing_requests()
        assert_deleted(expired, link)
        assert_stored(message, address=ERASED_ADDRESS)

    @pytest.mark.parametrize("is_verified", [True, False])
    def test_link_is_kept_while_its_address_has_another_request(self, today, is_verified):
        address = "a@ville.invalid"
        self.make_unverified(today - 8 * DAY, address)
        with assert_unchanged(
            self.make_request(
                awaits_email_verification=not is_verified, opened_on=today, contact_email=address
            ),
            create_row("care.ContactLink", address=address, sent_on=today),
            create_row("outbox.Message", address=address, kind="care.join"),
        ):
            purge_old_listing_requests()

    def test_refused_request_is_withdrawn_after_ninety_days_without_correction(self, today):
        old = today - 91 * DAY
        recent = today - 90 * DAY
        abandoned, just_refused, corrected = (self.make_request(changed_on=old) for _ in range(3))
        for service, decided_on in ((abandoned, old), (just_refused, recent)):
            create_row(
                "care.Change", entry=service, state="refused", reason="Sans diplôme", decided_on=decided_on
            )
        create_row("care.Change", entry=corrected, state="proposed")
        with assert_unchanged(
            just_refused,
            corrected,
            self.make_request(changed_on=recent),
            self.make_request(changed_on=old, validated_on=old),
            self.make_request(changed_on=old, organisation=create_row("organisations.Organisation")),
        ):
            purge_old_listing_requests()
        assert read_row(abandoned)["withdrawn_on"] == today
