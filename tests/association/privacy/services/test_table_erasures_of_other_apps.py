"""The erasure of the tables outside the association: the subject's data goes, and a bystander's stays."""

from dataclasses import replace

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from wagtail.models import Page

from cms.mail.personal_data import ERASED_ADDRESS, get_unsent_warnings
from cms.privacy.subjects import Subject
from cms.site.pages.models import ImageCredit
from newsletter.audiences.models import Contact, Suppression
from newsletter.audiences.personal_data import erase_contacts
from observatory.submissions.request_kinds import SubmissionLink
from tests.association.privacy.services.erasure_helpers import (
    EMAIL,
    MENTION,
    NAME,
    OTHER_EMAIL,
    REDACTED,
    WARNING,
    erase_rows,
    find_rows,
    get_type,
)
from tests.association.privacy.services.factories import (
    assert_deleted,
    assert_stored,
    assert_unchanged,
    create_row,
    read_row,
)


class TestDirectories:
    def make_service(self, is_private=False, **values):
        organisation = None if is_private else create_row("organisations.Organisation")
        return create_row("care.CareService", directory="careservice", organisation=organisation, **values)

    def test_own_practice_is_withdrawn_and_other_entries_lose_the_name(self, subject, today):
        own = self.make_service(is_private=True, title=f"{NAME}, psychologue")
        colleague = self.make_service(is_private=True, access=MENTION, email=OTHER_EMAIL, slug="cabinet")
        hospital = self.make_service(title=MENTION, slug="voir-zoe-canari", email=EMAIL)
        erase_rows("care.Entry", subject)
        assert_stored(own, withdrawn_on=today)
        assert_stored(colleague, withdrawn_on=None, access=REDACTED, email=OTHER_EMAIL, slug="cabinet")
        assert_stored(hospital, withdrawn_on=None, title=REDACTED, email="")
        assert "canari" not in read_row(hospital)["slug"]

    def test_managed_practice_is_withdrawn_and_hospital_service_loses_its_contact(self, subject, today):
        own = self.make_service(is_private=True, rpps=subject.rpps)
        colleague = self.make_service(is_private=True, summary=MENTION, contact_email=OTHER_EMAIL)
        hospital = self.make_service(contact_email=EMAIL)
        erase_rows("care.CareService", subject)
        assert_stored(own, withdrawn_on=today)
        assert_stored(colleague, withdrawn_on=None, summary=REDACTED, contact_email=OTHER_EMAIL)
        assert_stored(hospital, withdrawn_on=None, contact_email="")

    def test_pending_change_naming_person_is_deleted_unless_it_opens_the_entry(self, subject):
        entry = self.make_service()

        def make_change(field, state, **values):
            return create_row("care.Change", entry=entry, field=field, state=state, value="…", **values)

        pending = make_change("place", "proposed", after=MENTION)
        kept = make_change("", "proposed", after=MENTION), make_change("place", "accepted", after=MENTION)
        correction = make_change("access", "proposed", before=MENTION)
        erase_rows("care.Change", subject)
        assert_deleted(pending)
        for change in kept:
            assert_stored(change, value=None, after=REDACTED)
        assert_stored(correction, value="…", before=REDACTED)


class TestMessages:
    def make_message(self, address=EMAIL, recipient=None, **values):
        if recipient:
            values |= {"recipient_type": get_type(recipient._meta.label), "recipient_id": recipient.pk}
        return create_row("outbox.Message", address=address, **values)

    def test_messages_are_found_by_record_or_address(self, subject, signed_in_subject, person, user):
        colleague = create_row("people.Person", pk=9_000_001)
        to_person, to_account, to_address = (self.make_message(recipient=to) for to in (person, user, None))
        warning = self.make_message(kind=WARNING)
        to_contact = self.make_message(recipient=create_row("audiences.Contact", pk=9_000_002))
        to_former_address = self.make_message(OTHER_EMAIL, person)
        to_colleague = self.make_message(recipient=colleague)
        self.make_message(recipient=colleague, kind=WARNING)
        self.make_message(OTHER_EMAIL, create_row("audiences.Contact", pk=person.pk))
        readable = {to_person, to_account, to_address, warning, to_contact}
        assert find_rows("outbox.Message", subject) == readable | {to_former_address, to_colleague}
        assert find_rows("outbox.Message", signed_in_subject) == readable
        assert find_rows("outbox.Message", replace(signed_in_subject, include_mentions=False)) == {
            to_person,
            to_account,
        }

    def test_only_unsent_warning_delays_an_erasure(self, subject):
        unsent = self.make_message(kind=WARNING)
        self.make_message(kind=WARNING, state="accepted")
        self.make_message()
        assert list(get_unsent_warnings(subject)) == [unsent]

    def test_message_to_person_is_emptied_and_cancelled_if_unsent(self, subject):
        sent, queued = (self.make_message(state=state, text="…") for state in ("accepted", "queued"))
        other = self.make_message(OTHER_EMAIL, html="…")
        (attachment, event), others = (
            (
                create_row("outbox.Attachment", message=message),
                create_row("outbox.MessageEvent", message=message, detail="…"),
            )
            for message in (sent, other)
        )
        assert find_rows("outbox.Attachment", subject) == {attachment}
        with assert_unchanged(other, *others):
            erase_rows("outbox.Message", subject)
        assert_stored(sent, state="accepted", address=ERASED_ADDRESS, subject="", text="")
        assert_stored(queued, state="cancelled", address=ERASED_ADDRESS)
        assert_stored(event, detail="")
        assert_deleted(attachment)

    def test_message_about_person_loses_the_name_unless_it_is_an_unsent_warning(self, subject):
        texts = {"text": MENTION, "html": MENTION}
        sent = self.make_message(OTHER_EMAIL, kind=WARNING, state="accepted", **texts)
        queued = self.make_message(OTHER_EMAIL, **texts)
        sent_file, queued_file = (
            create_row("outbox.Attachment", message=message) for message in (sent, queued)
        )
        with assert_unchanged(self.make_message(OTHER_EMAIL, kind=WARNING, **texts), queued_file):
            erase_rows("outbox.Message", subject)
        for message in (sent, queued):
            assert_stored(message, address=OTHER_EMAIL, state=message.state, text=REDACTED, html="")
        assert_deleted(sent_file)


class TestSecurityEvents:
    def make_event(self, kind="signed_in", path="/admin/", **values):
        return create_row(
            "security.SecurityEvent", kind=kind, ip="192.0.2.1", details={"path": path}, **values
        )

    def test_event_loses_account_and_ip_address_unless_it_exported_other_people(self, subject, user):
        other = create_row("people.User", was_staff=True)
        exported = "exported"
        own = [self.make_event(user=user), self.make_event(exported, "/espace/donnees/tout/", user=user)]
        export = self.make_event(exported, user=user)
        acted = self.make_event(exported, user=other, actor=user)
        with assert_unchanged(self.make_event(user=other)):
            erase_rows("security.SecurityEvent", subject)
        for event in own:
            assert_stored(event, user=None, ip=None, details={})
        assert_stored(export, user=None, ip="192.0.2.1", details={"path": "/admin/", "account": user.pk})
        assert_stored(acted, user=other.pk, actor=None, ip=None, details={"path": "/admin/"})

    def test_events_of_former_staff_keep_ip_address_and_account_id(self):
        former = create_row("people.User", was_staff=True)
        own = self.make_event(user=former)
        acted = self.make_event(actor=former)
        erase_rows("security.SecurityEvent", Subject(user_id=former.pk))
        assert_stored(own, ip="192.0.2.1", details={"path": "/admin/", "account": former.pk})
        assert_stored(acted, ip="192.0.2.1", details={"path": "/admin/", "by": former.pk})


class TestBackOffice:
    def test_audit_entries_about_or_naming_person_lose_their_values(self, subject, signed_in_subject, person):
        def make_entry(of, object_id, **values):
            values = {"values": {"notes": ["", "…"]}} | values
            return create_row(
                "core.AuditEntry", content_type=get_type(of), object_id=str(object_id), **values
            )

        create_row("merging.Merge", survivor_id=person.pk, absorbed_id=9_000_001)
        own, undone_import = (
            make_entry("people.Person", person.pk, data=data)
            for data in ({}, {"import": create_row("imports.ImportBatch", status="undone").pk})
        )
        imported = make_entry(
            "people.Person", person.pk, data={"import": create_row("imports.ImportBatch").pk}
        )
        for_staff = [
            undone_import,
            make_entry("people.Person", 9_000_001),
            make_entry("auth.Group", 1, data={"person": person.pk}),
            make_entry("auth.Group", 1, label=MENTION),
        ]
        assert find_rows("core.AuditEntry", signed_in_subject) == {own, imported}
        with assert_unchanged(
            make_entry("people.Person", 9_000_002),
            make_entry("people.PersonEmail", 9_000_001),
            make_entry("auth.Group", person.pk),
            make_entry("finance.Invoice", create_row("finance.Invoice", person=person).pk),
        ):
            erase_rows("core.AuditEntry", subject)
        for entry in (own, imported, *for_staff):
            assert_stored(entry, values=None, label=f"n° {entry.object_id}")
        assert find_rows("core.AuditEntry", subject) == set()

    def test_history_is_the_persons_own_only_for_rows_that_they_see_whole(self, signed_in_subject, person):
        rows = (
            person,
            create_row("people.Affiliation", person=person),
            create_row("steering.Project", lead=person),
        )
        *own, _ = (
            create_row("core.AuditEntry", content_type=get_type(row._meta.label), object_id=str(row.pk))
            for row in rows
        )
        assert find_rows("core.AuditEntry", replace(signed_in_subject, include_mentions=False)) == set(own)

    def test_import_rows_about_or_naming_person_are_emptied(self, subject, person):
        people, organisations = (
            create_row("imports.ImportBatch", format=name) for name in ("people", "organisations")
        )

        def make_row(batch=people, **values):
            return create_row("imports.ImportRow", batch=batch, **{"raw": {"Téléphone": "05"}} | values)

        create_row("merging.Merge", survivor_id=person.pk, absorbed_id=9_000_001)
        creating = make_row()
        other = make_row(object_id=9_000_002)
        effect, _ = (
            create_row("imports.ImportEffect", row=row, object_id=pk)
            for row, pk in ((creating, person.pk), (other, 9_000_002))
        )
        own = [
            creating,
            make_row(object_id=person.pk),
            make_row(object_id=9_000_001),
            make_row(organisations, raw={"Nom": "Canari", "Prénom": "Zoé"}),
        ]
        assert find_rows("imports.ImportEffect", subject) == {effect}
        with assert_unchanged(
            other,
            make_row(organisations, object_id=person.pk),
            make_row(object_id=create_row("people.Person").pk),
        ):
            erase_rows("imports.ImportRow", subject)
        for row in own:
            assert_stored(row, raw={})
        assert find_rows("imports.ImportRow", subject) == set()

    def test_import_naming_person_loses_its_file_and_is_abandoned_if_pending(
        self, subject, signed_in_subject, person, empty_storages
    ):
        def make_batch(status, content="Merle;Paul", **values):
            file = storages["private"].save("import.csv", ContentFile(f"Nom;Prénom\n{content}\n".encode()))
            return create_row("imports.ImportBatch", status=status, **{"file": file} | values)

        pending = make_batch("ready", "Canari;Zoé")
        named = make_batch("confirmed", file_name=f"{NAME}.csv")
        with_row = make_batch("confirmed", file="")
        unreadable = make_batch("ready", file="absent.csv")
        create_row("imports.ImportRow", batch=with_row, raw={"Téléphone": "05"}, object_id=person.pk)
        assert find_rows("imports.ImportBatch", signed_in_subject) == {with_row}
        with assert_unchanged(
            make_batch("ready"),
            make_batch("confirmed", file=""),
            make_batch("analysing", "Canari;Zoé"),
            make_batch("ready", file="absent.json", format="finess-plus"),
        ):
            erase_rows("imports.ImportBatch", subject)
        for batch in (pending, unreadable, named, with_row):
            status = "abandoned" if batch.status == "ready" else "confirmed"
            assert_stored(batch, status=status, file="", file_name=f"Fichier effacé (import n° {batch.pk})")
        assert not storages["private"].exists(pending.file.name)

    def test_only_finished_task_naming_person_is_found(self, subject):
        failed, _, _ = (
            create_row("django_tasks_database.DBTaskResult", status=status, traceback=text)
            for status, text in (("FAILED", EMAIL), ("RUNNING", EMAIL), ("FAILED", OTHER_EMAIL))
        )
        assert find_rows("django_tasks_database.DBTaskResult", subject) == {failed}


class TestPublications:
    def test_form_submission_is_the_persons_own_if_a_field_is_their_address(self, subject, signed_in_subject):
        own, mentioning, _ = (
            create_row("wagtailforms.FormSubmission", form_data={"texte": text})
            for text in (EMAIL.upper(), f"Suivie par {EMAIL}", OTHER_EMAIL)
        )
        label = "wagtailforms.FormSubmission"
        assert find_rows(label, subject) == find_rows(label, signed_in_subject) == {own, mentioning}
        assert find_rows(label, replace(subject, include_mentions=False)) == {own}
        assert find_rows(label, replace(signed_in_subject, include_mentions=False)) == set()

    def test_old_revision_loses_the_name_and_current_page_is_only_reported(self, subject):
        page = Page.objects.get(depth=1).add_child(instance=Page(title="Merci", search_description=MENTION))
        old, live, latest = (page.save_revision() for _ in range(3))
        Page.objects.filter(pk=page.pk).update(live_revision=live)
        with assert_unchanged(live, latest):
            erase_rows("wagtailcore.Revision", subject)
        assert read_row(old)["content"]["search_description"] == REDACTED
        assert find_rows("wagtailcore.Page", subject) == {page}

    def test_image_is_reported_if_its_title_or_credit_names_the_person(self, subject):
        titled, credited, other = (
            create_row("wagtailimages.Image", title=title, file="a.png", width=1, height=1)
            for title in (MENTION, "…", "…")
        )
        for image, author in ((credited, NAME), (other, "Paul Merle")):
            create_row(ImageCredit._meta.label, image=image, author=author)
        assert find_rows("wagtailimages.Image", subject) == {titled, credited}

    def test_author_loses_job_title_on_page_and_in_its_draft(self, subject, person):
        own = create_row("knowledge.GuidelineAuthor", person=person, function="Oncologue")
        coauthor = create_row("knowledge.GuidelineAuthor", page=own.page, function="Pharmacien")
        authors = [{"person": author.person_id, "function": author.function} for author in (own, coauthor)]
        draft, old = (
            create_row("wagtailcore.Revision", object_id=own.page_id, content={"authors": authors})
            for _ in range(2)
        )
        Page.objects.filter(pk=own.page_id).update(latest_revision=draft)
        with assert_unchanged(coauthor, old):
            erase_rows("knowledge.GuidelineAuthor", subject)
        assert_stored(own, function="")
        assert [author["function"] for author in read_row(draft)["content"]["authors"]] == ["", "Pharmacien"]

    def test_feedback_loses_its_sender_only_if_it_is_the_person(self, subject):
        own = create_row("knowledge.GuidelineFeedback", name="Z. C.", email=EMAIL, message="Trop long")
        mentioning = create_row(
            "knowledge.GuidelineFeedback", page=own.page, email=OTHER_EMAIL, message=MENTION
        )
        erase_rows("knowledge.GuidelineFeedback", subject)
        assert_stored(own, name="", email="", message="Trop long")
        assert_stored(mentioning, email=OTHER_EMAIL, message=REDACTED)


class TestNewsletters:
    def make_preference(self, is_subscribed, **subscriber):
        newsletter = create_row("issues.Newsletter")
        return create_row(
            "audiences.SubscriptionPreference",
            newsletter=newsletter,
            is_subscribed=is_subscribed,
            **subscriber,
        )

    @pytest.mark.parametrize(
        ("is_subscribed", "consent", "suppressed"),
        [(True, None, 0), (True, True, 0), (True, False, 1), (False, None, 1)],
    )
    def test_address_is_suppressed_only_after_an_opt_out(
        self, subject, person, is_subscribed, consent, suppressed
    ):
        own = self.make_preference(is_subscribed, person=person)
        other = create_row("people.Person")
        if consent is not None:
            create_row("people.Consent", person=person, purpose="newsletters", given=consent)
        create_row("people.Consent", person=person, purpose="surveys", given=False)
        create_row("people.Consent", person=other, purpose="newsletters", given=False)
        with assert_unchanged(self.make_preference(False, person=other)):
            erase_rows("audiences.SubscriptionPreference", subject)
        assert_deleted(own)
        assert Suppression.objects.count() == suppressed

    @pytest.mark.parametrize(("is_subscribed", "suppressed"), [(True, 0), (False, 1)])
    def test_deleted_contact_is_suppressed_only_after_an_opt_out(self, is_subscribed, suppressed):
        self.make_preference(is_subscribed, contact=create_row("audiences.Contact"))
        erase_contacts(Contact.objects.all())
        assert (Contact.objects.count(), Suppression.objects.count()) == (0, suppressed)

    def test_delivery_is_anonymised_and_not_sent(self, subject, signed_in_subject, person):
        campaign = create_row("sending.Campaign")

        def make_delivery(address, state="accepted", **values):
            return create_row("sending.Delivery", campaign=campaign, address=address, state=state, **values)

        queued = make_delivery(EMAIL, "queued")
        to_person = make_delivery("a@chu.invalid", person=person)
        to_contact = make_delivery("b@chu.invalid", contact=create_row("audiences.Contact", address=EMAIL))
        mentioning = make_delivery("c@chu.invalid", values={"texte": f"Voir {EMAIL}"})
        assert find_rows("sending.Delivery", signed_in_subject) == {queued, to_person}
        with assert_unchanged(make_delivery(OTHER_EMAIL, "queued")):
            erase_rows("sending.Delivery", subject)
        assert_stored(queued, address="", state="excluded")
        for delivery in (to_person, to_contact):
            assert_stored(delivery, address="", person=None, contact=None, state="accepted")
        assert_stored(mentioning, address="c@chu.invalid", values={"texte": REDACTED})


class TestObservatory:
    def test_sentinel_is_deleted_and_predecessor_only_loses_the_successor(self, subject, person):
        own = create_row("observatory.Sentinel", person=person)
        predecessor = create_row("observatory.Sentinel", successor_name="Z. C.", successor_email=EMAIL)
        with assert_unchanged(create_row("observatory.Sentinel", successor_email=OTHER_EMAIL)):
            erase_rows("observatory.Sentinel", subject)
        assert_deleted(own)
        assert_stored(predecessor, successor_name="", successor_email="")

    def test_submission_loses_the_address_and_its_link(self, subject, monkeypatch):
        revoked = []
        monkeypatch.setattr(SubmissionLink, "revoke", revoked.append)
        own = create_row("observatory.Submission", address=EMAIL)
        mentioning = create_row(
            "observatory.Submission", collection=own.collection, address=OTHER_EMAIL, comment=MENTION
        )
        erase_rows("observatory.Submission", subject)
        assert_stored(own, address="")
        assert_stored(mentioning, address=OTHER_EMAIL, comment=REDACTED)
        assert revoked == [own]


class TestTraining:
    def test_registration_is_kept_without_the_person(self, subject, person):
        values = {"state": "attended", "seat": 1, "needs": "Fauteuil", "diet": "Sans sel", "answers": ["Oui"]}
        own = create_row("registration.Registration", person=person, **values)
        with assert_unchanged(
            create_row("registration.Registration", person=create_row("people.Person"), **values)
        ):
            erase_rows("registration.Registration", subject)
        assert_stored(own, state="attended", person=None, needs="", diet="", answers=[])

    def test_anonymous_feedback_loses_the_name(self, subject):
        answer = create_row("registration.FeedbackAnswer", comment=MENTION)
        erase_rows("registration.FeedbackAnswer", subject)
        assert_stored(answer, comment=REDACTED)

    def test_own_fee_loses_its_payer_and_another_only_the_persons_details(self, subject, person):
        registration = create_row("registration.Registration", person=person)
        own = create_row(
            "billing.Fee", registration=registration, billed_to="14 rue des Lilas", billing_email=OTHER_EMAIL
        )
        as_accountant = create_row("billing.Fee", billing_email=EMAIL, order_number="BC 12")
        mentioning = create_row("billing.Fee", billed_to=MENTION, billing_email=OTHER_EMAIL)
        erase_rows("billing.Fee", subject)
        assert_stored(own, billed_to="", billing_email="")
        assert_stored(as_accountant, billing_email="", order_number="BC 12")
        assert_stored(mentioning, billed_to=REDACTED, billing_email=OTHER_EMAIL)
