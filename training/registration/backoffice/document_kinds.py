"""The PDF documents that staff print for a session."""

from cms.documents.kinds import declare_working_copy
from training.registration.documents import attendance_pdf, badges_pdf

declare_working_copy(attendance_pdf, "It is a form to sign. The signed sheet is uploaded and kept.")
declare_working_copy(badges_pdf, "They are printed for one session, and prove nothing.")
