"""The models of training registrations, attendance, certificates and feedback."""

from training.registration.models.attendance import AttendanceMark, SlotSignature
from training.registration.models.certificates import Certificate
from training.registration.models.feedback import FeedbackAnswer, FeedbackInvitation
from training.registration.models.invitation_refusals import InvitationRefusal
from training.registration.models.registrations import Registration
from training.registration.models.session_documents import SessionDocument
from training.registration.models.sign_up_requests import SignUpRequest
from training.registration.models.terms import Option, Question, SignUpTerms
