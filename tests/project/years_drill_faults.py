"""Faults to plant in the site of a short drill, for test_years_drill_checks.py.

Each function damages the site as a bug could, and returns the check that must notice.
"""

from collections import Counter
from collections.abc import Callable
from datetime import timedelta
from email.message import EmailMessage
from pathlib import Path
from unittest import mock

from django.conf import settings
from django.core import signing
from django.core.mail import send_mail
from django.db import connection
from django.db.models import F
from django.db.models.fields.files import FieldFile
from django.http import Http404
from django.urls import reverse
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Page

from association.finance.journal.models import JournalEntry, JournalLine
from association.finance.models import BankLine, InvoiceFile, InvoiceLine, Payment
from association.governance.models import Ballot, Body, Meeting, Resolution, Seat
from association.organisations.models import Organisation
from association.people.models import User
from benchmarks.years_drill import calendar
from benchmarks.years_drill.background import Mail
from benchmarks.years_drill.calendar import meetings, money, network, newsletters, training
from benchmarks.years_drill.calendar.steps import plan_step
from benchmarks.years_drill.calendar.stories import courses, guidelines, pages
from benchmarks.years_drill.checks import documents, erasure, ledger, mail, public_pages, seats, tasks, votes
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import get_memory
from cms.backoffice import dashboard
from cms.backoffice.roles import Role
from cms.mail.models import Message
from cms.site.pages.models import FileUse
from knowledge.models import GuidelineVersion
from newsletter.audiences.models import SubscriptionPreference
from training.billing.models import InvoicedSeat
from training.catalogue.models import CourseSession, TicketType
from training.registration.backoffice.attendance_views import CertificateDownloadView
from training.registration.models import Certificate

Check = Callable[[Drill], None]


def plan_short_life(drill: Drill) -> None:
    """Schedule a month that leaves something for each check to look at."""
    day = drill.start + timedelta(days=10)
    calendar.plan_founding(drill, member_count=2)
    for step in (money.call_dues, newsletters.send_issue, newsletters.opt_out):
        plan_step(drill, drill.start, step)
    plan_step(drill, drill.start, network.write_to_members)
    plan_step(drill, drill.start, pages.draft_news_with_document)
    plan_step(drill, drill.start, guidelines.import_guideline)
    plan_step(drill, drill.start, money.import_statement, 1)
    plan_step(drill, drill.start + timedelta(days=12), courses.hold_congress)
    plan_step(drill, drill.start, money.export_journal, drill.start)
    plan_step(drill, drill.start, training.publish_course, day, 0, 2)
    meetings.plan_board_meeting(drill, Body.Kind.EXECUTIVE_BOARD, day)
    plan_step(drill, day + timedelta(days=1), network.erase_former_trainee)


def _alter(file: FieldFile) -> Check:
    with Path(file.path).open("ab") as stream:
        stream.write(b"\n")
    return documents.check_documents


def alter_invoice(drill):
    return _alter(InvoiceFile.objects.earliest("pk").file)


def alter_certificate(drill):
    return _alter(Certificate.objects.earliest("pk").file)


def alter_minutes(drill):
    return _alter(Meeting.objects.get().minutes)


def reword_exported_entry(drill):
    JournalEntry.objects.update(label="Autre libellé")
    return documents.check_documents


def forget_signature(drill):
    Meeting.objects.update(signed_hash="")
    return documents.check_documents


def lose_certificates(drill):
    mock.patch.object(CertificateDownloadView, "get", side_effect=Http404).start()
    return documents.check_documents


def unbalance_entry(drill):
    JournalLine.objects.filter(role="bank_fee").update(amount=F("amount") + 1)
    return ledger.check_entries


def cancel_payments_without_entry(drill):
    JournalLine.objects.filter(role="bank_fee").update(amount=F("amount") - 1)  # The entry balances again.
    Payment.objects.update(cancelled_on=drill.today, cancellation_reason="Erreur")
    return ledger.check_entries


def record_payment_twice(drill):
    payment = Payment.objects.earliest("pk")
    payment.pk = None
    payment.number = "P0"
    payment.save()
    return ledger.check_payments


def lose_bank_line(drill):
    Payment.objects.update(cancelled_on=None, cancellation_reason="")
    line = BankLine.objects.filter(amount__gt=0).earliest("pk")
    line.delete()
    return ledger.check_bank


def record_too_many_outside_bookings(drill):
    mock.patch.object(CourseSession, "has_ended", return_value=False).start()
    CourseSession.objects.exclude(capacity=None).update(external_seats_taken=F("capacity"))
    return seats.check_sessions


def give_seat_that_is_booked_outside(drill):
    mock.patch.object(CourseSession, "has_ended", return_value=False).start()
    for pk, (seated, outside) in drill.notes["seats"].items():
        drill.notes["seats"][pk] = (seated - 1, outside)
    return seats.check_sessions


def oversell(drill):
    CourseSession.objects.update(capacity=1)
    return seats.check_sessions


def oversell_ticket(drill):
    TicketType.objects.update(capacity=1)
    return seats.check_tickets


def forget_credit_note(drill):
    corrected = InvoicedSeat.objects.values("line")
    InvoiceLine.objects.filter(credited_line__in=corrected).update(credited_line=None)
    return seats.check_charges


def seat_second_president(drill):
    Seat.objects.filter(office="secretary").update(office="president")
    return seats.check_offices


def reverse_decision(drill):
    Resolution.objects.update(state="rejected")
    return votes.check_decisions


def lose_vote(drill):
    Resolution.objects.update(state="adopted")
    ballot = Ballot.objects.earliest("pk")
    [box] = ballot.result_sheet["urns"]
    get_memory(drill).votes[ballot.pk] = Counter(box["votes"]) + Counter(["against"])
    return votes.check_decisions


def _elect(drill: Drill, *elected: str) -> Check:
    """Turn each ballot into an election, in which the candidate "for" has all the votes."""
    get_memory(drill).votes.clear()
    for ballot in Ballot.objects.all():
        ballot.result_sheet |= {"kind": "election", "seats": 1, "absolute": True, "elected": elected}
        ballot.save()
    return votes.check_decisions


def elect_winner(drill):
    return _elect(drill, "for")


def elect_loser_too(drill):
    return _elect(drill, "for", "against")


def elect_nobody(drill):
    return _elect(drill)


def _send_link(drill: Drill) -> None:
    """Send a text whose personal link is another at each call."""
    drill.tick()
    token = signing.Signer().sign_object([1, 1, drill.now.timestamp()])
    send_mail("Votre lien", f"{settings.SITE_URL}/?lien={token}", None, ["lecteur@sante.invalid"])
    drill.send_mail()


def send_link_twice_after_unrelated_action(drill):
    _send_link(drill)
    network.rename_member(drill)
    _send_link(drill)
    return mail.check_duplicates


def send_invoices_again(drill):
    Message.objects.filter(kind="finance.invoice").update(state="queued")
    drill.send_mail()
    return mail.check_duplicates


def forget_opt_out(drill):
    SubscriptionPreference.objects.all().delete()
    newsletters.send_issue(drill)
    return mail.check_opt_outs


def _mail_link(drill: Drill, path: str, to: str = "lecteur@sante.invalid") -> Check:
    message = EmailMessage()
    message.set_content(f"{settings.SITE_URL}{path}")
    drill.notes["links"] = {}
    drill.mailbox.append(Mail(to, message.as_bytes(), drill.now))
    return mail.check_links


def copy_convocation_to_correspondent(drill):
    link = reverse("governance_convocation", args=["jeton"])
    _mail_link(drill, link, min(get_memory(drill).assistants))
    return mail.check_copies


def lose_attachment(drill):
    send_mail(min(get_memory(drill).attachments), "Voici le fichier.", None, ["lecteur@sante.invalid"])
    drill.send_mail()
    return mail.check_attachments


def tell_former_follower(drill):
    first_follower = next(iter(get_memory(drill).followers))
    send_mail("Côlon : ce qui a changé", "Version 3", None, [first_follower])
    drill.send_mail()
    return mail.check_followers


def publish_version_in_silence(drill):
    get_memory(drill).followers.pop(next(iter(get_memory(drill).followers)))  # That of the last fault.
    GuidelineVersion.objects.update(published_at=drill.now)
    return mail.check_followers


def mail_dead_link(drill):
    return _mail_link(drill, "/admin/ancienne-page/")


def mail_link_to_wrong_role(drill):
    return _mail_link(drill, reverse("invoice:index"), drill.as_role(Role.COMMUNICATION_OFFICER).email)


def mail_link_to_home_page(drill):
    Redirect.add_redirect("/ancienne-page", "/")
    return _mail_link(drill, "/ancienne-page/")


def keep_erased_name(drill):
    [identifiers] = erasure.find_erased_people(drill).values()
    name = min(identifiers, key=len).upper()
    Organisation.objects.update(notes=f"Demander {name}.")
    (settings.PRIVATE_DIR / "oubli").mkdir()
    (settings.PRIVATE_DIR / "oubli" / "liste.csv").write_text(name)
    return erasure.check_erased_people


def add_dead_end_task(drill):
    panel = dashboard.DashboardPanel("Impasse", 1, "/admin/nulle-part/")
    dashboard.register(permission="privacy.decide_erasurerequest")(lambda user: panel)
    return tasks.check_tasks


def write_behind_the_cache(drill):
    def watch(drill):
        with public_pages.watching(drill, "/adherents/"):
            # Django does not see what goes through the driver's own connection.
            connection.connection.execute("UPDATE organisations_organisation SET display_name = 'Autre nom'")

    return watch


def lose_record_during_check(drill):
    return lambda drill: Organisation.objects.get(pk=0)


def publish_internal_note(drill):
    Organisation.objects.update(display_name=get_memory(drill).secrets[0])
    return public_pages.check_private_records


def _let_visitors_in() -> None:
    administrator = User.objects.filter(is_superuser=True).earliest("pk")
    mock.patch("django.contrib.auth.middleware.get_user", return_value=administrator).start()


def serve_invoices_to_visitors(drill):
    _let_visitors_in()
    mock.patch.object(public_pages, "PRIVATE_RECORD_COUNT", 0).start()
    return public_pages.check_private_files


def serve_collection_to_visitors(drill):
    _let_visitors_in()
    mock.patch.object(public_pages, "list_documents", return_value=[]).start()
    return public_pages.check_private_files


def serve_file_of_draft_to_visitors(drill):
    _let_visitors_in()
    return public_pages.check_cited_documents


def publish_page_without_its_file(drill):
    Page.objects.filter(pk__in=get_memory(drill).cited_documents.values()).update(live=True)
    FileUse.objects.all().delete()
    return public_pages.check_cited_documents


def serve_restricted_page_to_visitors(drill):
    _let_visitors_in()
    return public_pages.check_private_pages


def unpublish_behind_the_cache(drill):
    drill.visitor().get("/adherents/")
    connection.connection.execute("UPDATE wagtailcore_page SET live = (slug != 'adherents')")
    return public_pages.check_private_pages


FAULTS = (
    *(alter_invoice, alter_certificate, alter_minutes, reword_exported_entry, forget_signature),
    *(lose_certificates, unbalance_entry, cancel_payments_without_entry, lose_bank_line),
    *(record_payment_twice, record_too_many_outside_bookings, give_seat_that_is_booked_outside),
    *(oversell, oversell_ticket, forget_credit_note, seat_second_president),
    *(reverse_decision, lose_vote, elect_winner, elect_loser_too, elect_nobody),
    *(send_invoices_again, send_link_twice_after_unrelated_action, forget_opt_out),
    *(mail_dead_link, mail_link_to_wrong_role, mail_link_to_home_page, keep_erased_name, add_dead_end_task),
    *(copy_convocation_to_correspondent, lose_attachment, tell_former_follower, publish_version_in_silence),
    *(write_behind_the_cache, lose_record_during_check, publish_internal_note),
    *(serve_invoices_to_visitors, serve_collection_to_visitors, serve_restricted_page_to_visitors),
    *(serve_file_of_draft_to_visitors, publish_page_without_its_file, unpublish_behind_the_cache),
)


def plant_faults(drill: Drill) -> dict[str, tuple[str, list[str]]]:
    """Plant each fault in turn. Return, by fault, the name of its check and what that then reports."""
    findings = {}
    for fault in FAULTS:
        drill.violations.clear()
        check = fault(drill)
        with drill.checking():
            check(drill)
        mock.patch.stopall()
        findings[fault.__name__] = (check.__name__, sorted(drill.violations))
    return findings
