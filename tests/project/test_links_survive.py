"""Tests of personal links already sent when the recipient is merged, erased or changes e-mail address."""

from datetime import timedelta

import pytest
import time_machine
from django.core.cache import cache
from django.test import TestCase
from django.urls import reverse
from django.utils import timezone

from association.correspondence.links import FileLink
from association.finance.links import InvoiceLink, InvoiceReturnLink
from association.finance.models import Invoice
from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.prefecture.services import OfficerDetailsLink
from association.groups.models import GroupMeeting
from association.groups.services.join_requests import ApplicantLink
from association.groups.services.meeting_emails import MeetingAnswerLink
from association.meetings.request_kinds import DatePollLink
from association.membership import models as members
from association.membership.confirmations.request_kinds import ConfirmationLink
from association.membership.joining.services.applications import ApplicationLink
from association.membership.joining.services.signing import SignatureLink
from association.merging.services.merging import merge
from association.people.addresses.doors import change_address
from association.people.models import PersonEmail
from association.people.organisation_links import OrganisationLink
from association.people.personal_calendar.services import CalendarFeedLink, CalendarPageLink
from association.people.services.account_detaching import secure_reclaimed_person
from association.people.services.declaration_requests import DeclarationLink
from association.privacy.services.erasure import erase_person
from cms.mail.models import Message, State
from cms.site.pages.editing.draft_links import DraftLink
from knowledge.following.links import ConfirmFollowingLink, UnfollowLink
from knowledge.guidelines.request_kinds import ReviewLink
from knowledge.models import GuidelineReview
from newsletter.audiences.services import links as newsletter_links
from newsletter.issues.models import Newsletter
from tests import factories
from tests.association.groups.helpers import make_join_decision_link, make_minutes_link
from tests.cms.backoffice.helpers import get_html
from tests.newsletter.footer_tokens import make_recipient_token
from tests.project.routes import get_routes
from tests.project.sample_data import care as care_data
from tests.project.sample_data import governance as governance_data
from tests.project.sample_data import observatory as observatory_data
from tests.project.sample_data import questionnaires as questionnaire_data
from tests.project.sample_data import registration as registration_data
from tests.project.sample_data import site as site_data
from tests.project.sample_data import steering as steering_data
from tests.project.sample_data import training as training_data
from tests.project.sample_urls import get_first_row, get_page, get_requested_review
from training.billing.services.card import SeatPaymentLink
from training.charter.request_kinds import InterestsLink
from training.charter.services.approval import SigningLink
from training.quality.models import PartnerOpinion
from training.quality.request_kinds import PartnerOpinionLink
from training.registration.models import FeedbackInvitation
from training.registration.services.feedback import FeedbackLink
from training.registration.services.guests import OrderLink, SignUpLink
from training.registration.services.links import RegistrationLink
from training.registration.services.registering import register

pytestmark = pytest.mark.slow


def get_sent_links():
    """Return {URL name: (token, recipient Person or None)}."""
    representative = members.Representative.objects.active().first()
    representative_person = representative.person
    organisation = representative.organisation
    newsletter = Newsletter.objects.get()
    convened = governance_data.get_convened_participant()
    invitee = GroupMeeting.objects.filter(state="convened").order_by("pk").first().invitees.get()
    members.SigningLink.objects.update(
        person=representative_person,
        email=representative_person.preferred_email,
        membership=organisation.memberships.get(),
    )
    signing_link = members.SigningLink.objects.get()
    members.Confirmation.objects.update(organisation=organisation)
    confirmation = members.Confirmation.objects.get()
    registration = registration_data.get_first_registration()
    opinion_request = FeedbackInvitation.objects.first()
    speaker = training_data.get_pending_declaration()
    reviewer = get_requested_review()
    partner = PartnerOpinion.objects.get()
    polled = get_first_row("meetings.DatePollInvitee")
    convocation = ConvocationLink(convened, convened.person).token, convened.person
    application = ApplicationLink(members.Application.objects.get()).token, None
    questioned = questionnaire_data.get_awaited_response().person
    officer = governance_data.get_held_mandate().person
    return {
        "governance_convocation": convocation,
        "governance_calendar": convocation,
        "governance_approval": (governance_data.get_approval_token(), convened.person),
        "governance_minutes": (governance_data.get_minutes_token(), convened.person),
        "governance_officer_details": (OfficerDetailsLink(officer).token, officer),
        "governance_link_vote": (governance_data.get_convocation_token(), convened.person),
        "meeting_answer": (MeetingAnswerLink(invitee).token, invitee.person),
        "group_file": (make_minutes_link().token, make_minutes_link().person),
        "group_join_decision": (make_join_decision_link().token, make_join_decision_link().person),
        "date_poll_answer": (DatePollLink(polled).token, polled.person),
        "sign_texts": (SignatureLink(signing_link).token, representative_person),
        "organisation_page": (
            OrganisationLink(organisation, representative_person).token,
            representative_person,
        ),
        "confirm_organisation": (
            ConfirmationLink(confirmation, representative_person).token,
            representative_person,
        ),
        "registration_page": (RegistrationLink(registration).token, registration.person),
        "registration_certificate": (RegistrationLink(registration).token, registration.person),
        "training_opinion": (FeedbackLink(opinion_request).token, opinion_request.registration.person),
        "training_partner_opinion": (PartnerOpinionLink(partner).token, partner.person),
        "programme_interests": (InterestsLink(speaker).token, speaker.person),
        "guideline_review": (ReviewLink(reviewer).token, reviewer.person),
        "requested_declaration": (DeclarationLink(representative_person).token, representative_person),
        "personal_calendar": (CalendarPageLink(invitee.person).token, invitee.person),
        "personal_calendar_feed": (CalendarFeedLink.get_current(invitee.person).token, invitee.person),
        "followed_boards": (CalendarPageLink(invitee.person).token, invitee.person),
        "sentinel_answer": (observatory_data.get_sentinel_token(), observatory_data.get_sentinel().person),
        "acknowledgement_link": (
            steering_data.get_acknowledgement_token(),
            get_first_row("steering.Acknowledgement").person,
        ),
        "questionnaire_answer": (questionnaire_data.get_token(), questioned),
        "questionnaire_pass_on": (questionnaire_data.get_token(), questioned),
        "newsletter_preferences": (
            make_recipient_token(representative_person, newsletter),
            representative_person,
        ),
        "newsletter_unsubscribe": (
            make_recipient_token(representative_person, newsletter),
            representative_person,
        ),
        # These links are tied to an e-mail address, not to a person record.
        "governance_delegate": (governance_data.get_delegate_token(), None),
        "governance_delegate_vote": (governance_data.get_delegate_token(), None),
        "sign_charter": (SigningLink(training_data.get_signed_charter()).token, None),
        "invoice_page": (InvoiceLink(Invoice.objects.get(subject="En retard")).token, None),
        "invoice_return": (InvoiceReturnLink(Invoice.objects.get(subject="En retard")).token, None),
        "linked_file": (FileLink(FileLink.get_queryset().get()).token, None),
        "shared_draft": (DraftLink(get_page()).token, None),
        "seat_payment": (SeatPaymentLink(registration.fee).token, None),
        "care_validation": (care_data.get_validation_token(), None),
        "submission_form": (observatory_data.get_submission_token(), None),
        "care_contact_services": (care_data.get_contact_token(), None),
        "follow_application": application,
        "correct_application": application,
        "training_attendance_sheet": registration_data.get_attendance_sheet_token(),
        "group_join_status": (ApplicantLink(get_first_row("groups.JoinRequest")).token, None),
        "sign_up_confirm": (SignUpLink(SignUpLink.get_queryset().get()).token, None),
        "order_page": (OrderLink(OrderLink.get_queryset().get()).token, None),
        "follow_page_confirm": (ConfirmFollowingLink(get_first_row("knowledge.Follower")).token, None),
        "invitation_opt_out": (registration_data.get_opt_out_token(), None),
        "unfollow_page": (UnfollowLink(get_first_row("knowledge.Follower")).token, None),
        "newsletter_confirm": (
            newsletter_links.make_subscription_token("a@exemple.invalid", newsletter),
            None,
        ),
    }


#: Other URLs that take a token: actions and files of the pages above, and pages that require sign-in.
ELSEWHERE = {
    "governance_document", "governance_documents", "governance_receipts", "confirm_application",
    "withdraw_application", "espace_email_prove", "wagtailadmin_password_reset_confirm", "care_correct",
    "care_withdraw", "sentinel_hand_over", "governance_approval_document", "governance_approval_minutes",
    "governance_delegate_document",
    "request_answer",  # Only the kinds of a network's own apps use it: see local_example.py.
}  # fmt: skip


def get_recipients(known):
    return {person for _, person in known.values() if person}


def create_duplicate(person):
    """Create a duplicate record of the same person."""
    names = {"first_name": person.first_name, "last_name": person.last_name}
    return factories.create_person(email=f"double.{person.pk}@exemple.invalid", **names)


def merged(person, twin):
    merge(model="people.Person", survivor_id=twin.pk, absorbed_id=person.pk, user=None)


def copy_row_for(row, person, **changes):
    """Copy a row for a duplicate record of the person, as staff unaware of the duplicate would."""
    for name, value in {"pk": None, "person": person, **changes}.items():
        setattr(row, name, value)
    row.save(force_insert=True)


class LinksSurvive(TestCase):
    @classmethod
    def setUpTestData(cls):
        site_data.populate()
        cache.clear()

    def setUp(self):
        self.known = get_sent_links()

    def closed(self, known=None):
        """Return the URL names of the links that no longer work, and check that each shows an explanation."""
        invalid_names = set()
        for name, (token, _) in (known or self.known).items():
            response = self.client.get(reverse(name, args=[token]), follow=True)
            response.getvalue()  # Reading a download closes its file.
            if response.status_code != 200:
                assert response.status_code in (404, 410), name
                assert "lien" in get_html(response) or name == "registration_certificate", name
                invalid_names.add(name)
        return invalid_names

    def test_every_token_url_is_covered(self):
        token_url_names = {route.name for route in get_routes() if "token" in route.parameters}
        assert token_url_names - ELSEWHERE == self.known.keys()

    def test_links_still_work_after_recipient_is_merged(self):
        assert self.closed() == set()
        for person in get_recipients(self.known):
            merged(person, create_duplicate(person))
        assert self.closed() == set()

    def test_links_sent_to_both_duplicates_work_after_merge(self):
        """Each person was invited, asked or registered twice, and received a link for each record."""
        recipients = {name: person for name, (_, person) in self.known.items()}
        duplicates = {person: create_duplicate(person) for person in get_recipients(self.known)}
        meeting = GroupMeeting.objects.get(invitees__person=recipients["meeting_answer"], state="convened")
        copy_row_for(meeting.invitees.get(), duplicates[recipients["meeting_answer"]])
        copy_row_for(training_data.get_pending_declaration(), duplicates[recipients["programme_interests"]])
        copy_row_for(get_requested_review(), duplicates[recipients["guideline_review"]])
        register(session=registration_data.get_session(), person=duplicates[recipients["registration_page"]])
        guest = governance_data.get_convened_participant()
        no_seat = {"seat": None, "organisation": None, "college": None}
        copy_row_for(guest, duplicates[guest.person], **no_seat, is_guest=True, vote_weight=0)
        duplicate_links = {"governance_convocation": (ConvocationLink(guest, guest.person).token, None)}
        for person, duplicate in duplicates.items():
            merged(person, duplicate)
        # The sample data's certificate belongs to an unattended registration, so it is deleted with it.
        assert self.closed() <= {"registration_certificate"}
        assert self.closed(duplicate_links) == set()

    def test_only_unsubscribe_link_works_after_merge_and_email_removal(self):
        _, reader = self.known["newsletter_unsubscribe"]
        addresses = list(reader.emails.values_list("address", flat=True))
        duplicate = create_duplicate(reader)
        merged(reader, duplicate)
        duplicate.emails.filter(address__in=addresses).delete()
        assert self.closed() & {"newsletter_preferences", "newsletter_unsubscribe"} == {
            "newsletter_preferences"
        }

    def test_revoked_link_stays_invalid_after_merge(self):
        token, reviewer = self.known["guideline_review"]
        duplicate = create_duplicate(reviewer)
        copy_row_for(get_requested_review(), duplicate)
        ReviewLink.revoke(GuidelineReview.objects.get(person=reviewer, sent_at__isnull=False))
        merged(reviewer, duplicate)
        assert self.client.get(reverse("guideline_review", args=[token])).status_code == 410

    def test_reclaiming_person_from_another_account_invalidates_links(self):
        """Newsletter links still work: they are tied to an e-mail address that the person keeps."""
        personal_links = {name for name, (_, person) in self.known.items() if person}
        with time_machine.travel(timezone.now() + timedelta(minutes=1)):
            for person in get_recipients(self.known):
                secure_reclaimed_person(person)
            assert self.closed() == personal_links - {"newsletter_preferences", "newsletter_unsubscribe"}

    def test_links_are_invalid_after_recipient_is_erased(self):
        Message.objects.update(state=State.ACCEPTED)  # The warnings about signed charters have been sent.
        for person in get_recipients(self.known):
            erase_person(person=person)
        personal_links = {name for name, (_, person) in self.known.items() if person}
        assert personal_links - self.closed() == set()

    def test_links_end_with_the_mailbox_that_they_were_sent_to(self):
        """They survive a new preferred address. Whoever reads a lost mailbox can only unsubscribe it."""
        people = get_recipients(self.known)
        lost = {person: person.preferred_email for person in people}
        for person in people:
            person.emails.update(preferred=False)
            PersonEmail.objects.create(
                person=person, address=f"n.{person.pk}@exemple.invalid", preferred=True
            )
        assert self.closed() == set()
        administrator = factories.UserFactory(is_superuser=True)
        for person, former in lost.items():
            address = f"n.{person.pk}@exemple.invalid"
            change_address(person=person, former=former or "", address=address, user=administrator)
        sent_links = {name for name, (_, person) in self.known.items() if lost.get(person)}
        assert sent_links - self.closed() == {"newsletter_unsubscribe"}

    def test_links_sent_to_unverified_email_expire_once_it_is_superseded(self):
        """Whoever supplied the address loses access, except to the links listed in the security docs."""
        people = get_recipients(self.known)
        PersonEmail.objects.filter(person__in=people).delete()
        for person in people:
            unverified_email = f"dite.{person.pk}@exemple.invalid"
            PersonEmail.objects.create(
                person=person, address=unverified_email, source=PersonEmail.FROM_TRAINING
            )
        members.SigningLink.objects.update(email=self.known["sign_texts"][1].emails.get().address)
        unverified_links = {name: link for name, link in get_sent_links().items() if link[1]}
        assert self.closed(unverified_links) == set()
        for person in people:
            PersonEmail.objects.create(person=person, address=f"sure.{person.pk}@exemple.invalid")
        still_open = {
            "training_opinion",
            "training_partner_opinion",
            "acknowledgement_link",
        }
        still_open |= {"newsletter_unsubscribe"}
        assert unverified_links.keys() - self.closed(unverified_links) == still_open
        PersonEmail.objects.filter(address__startswith="dite.").delete()
        assert unverified_links.keys() - self.closed(unverified_links) == {"newsletter_unsubscribe"}
