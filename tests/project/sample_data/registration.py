"""Test objects for every registration URL, including data that only registration managers may read."""

from django.core.files.base import ContentFile
from django.utils import timezone

from cms.mail.services import queue_raw_email
from tests import factories
from training.catalogue.models import CourseSession
from training.registration.models import (
    FeedbackInvitation,
    Registration,
    SessionDocument,
    SignUpRequest,
    SignUpTerms,
)
from training.registration.services.attendance_sheet_link import AttendanceSheetLink, get_session_trainers
from training.registration.services.certificates import sync_certificate
from training.registration.services.feedback import FeedbackLink
from training.registration.services.guests import OrderLink, SignUpLink
from training.registration.services.inviting import INVITATION_KIND, OptOutLink
from training.registration.services.links import RegistrationLink, make_badge_code
from training.registration.services.registering import register
from training.registration.services.session_documents import add_session_document

#: This marker goes in sign-up answers, which only training managers may read.
SIGNING_UP = "ROSSIGNOL"
INVITED = "conviee@exemple.invalid"


def populate(canary):
    """Create a registration whose links are tested, and one that must stay hidden from the public."""
    session = CourseSession.objects.get()
    CourseSession.objects.filter(pk=session.pk).update(capacity=30)
    for name in ("Inscrite", f"{canary} inscrite"):
        register(
            session=session,
            person=factories.create_person(
                last_name=name, email=f"{name.split()[0].lower()}@exemple.invalid"
            ),
            needs=f"{SIGNING_UP} accès de plain-pied",
        )
    for registration in Registration.objects.all():
        sync_certificate(registration=registration, slots=list(session.slots.all()))
        FeedbackInvitation.objects.create(registration=registration, stage="hot")
    SignUpRequest.objects.create(session=session, email="invitee@exemple.invalid")
    SignUpRequest.objects.create(
        session=session,
        email="formation@exemple.invalid",
        ordered_by="Claude Petit",
        confirmed_at=timezone.now(),
    )
    queue_raw_email(
        kind=INVITATION_KIND, to=INVITED, subject="Invitation", text="Venez.", related_record=session
    )
    SignUpTerms.objects.create(course=session.course)
    attendance_sheet = ContentFile(b"%PDF-1.4 " + canary.encode(), "feuille.pdf")
    add_session_document(session=session, kind="attendance", file=attendance_sheet)


def get_first_registration():
    """Return the registration whose links are tested."""
    return Registration.objects.order_by("pk").first()


def get_session():
    return CourseSession.objects.filter(registrations__isnull=False).distinct().get()


def get_attendance_sheet_token():
    """Return the token of an attendance sheet link and the Person it was sent to."""
    trainer = next(iter(get_session_trainers(get_session())))
    return AttendanceSheetLink(get_session(), trainer).token, trainer


def get_opt_out_token():
    return OptOutLink(get_session(), INVITED).token


URL_PARAMETERS = {
    ("/inscription/invitations/", "token"): get_opt_out_token,
    ("/admin/registration/session/", "pk"): lambda: get_session().pk,
    ("/admin/registration/", "pk"): lambda: get_first_registration().pk,
    ("/admin/registration/certificat/", "pk"): lambda: get_first_registration().pk,
    ("/admin/registration/document/", "pk"): lambda: SessionDocument.objects.get().pk,
    ("/admin/signupterms/", "pk"): lambda: SignUpTerms.objects.get().pk,
    ("/espace/formation/", "pk"): lambda: get_first_registration().pk,
    ("/formation/session/", "pk"): lambda: get_session().pk,
    ("/inscription/confirmer/", "token"): lambda: SignUpLink(SignUpLink.get_queryset().get()).token,
    ("/inscription/commande/", "token"): lambda: OrderLink(OrderLink.get_queryset().get()).token,
    ("/inscription/", "token"): lambda: RegistrationLink(get_first_registration()).token,
    ("/presence/code/", "code"): lambda: make_badge_code(get_first_registration()),
    ("/presence/", "token"): lambda: get_attendance_sheet_token()[0],
    ("/certificat/", "code"): lambda: get_first_registration().certificates.get().code,
    ("/avis-formation/", "token"): lambda: (
        FeedbackLink(FeedbackInvitation.objects.get(registration=get_first_registration())).token
    ),
}
