"""The PDF documents of a member."""

from typing import Any, NoReturn

from django.utils import timezone

from association.membership.documents import render_signature_proof
from association.membership.models import OnlineSignature
from association.membership.postal.documents import render_labels, render_letter_preview, render_letters
from association.membership.year_statement.documents import TITLE, render_statement
from association.membership.year_statement.editions import Edition
from cms.documents.kinds import declare_issued, declare_working_copy, has_permission


def can_read_every_statement(user: Any, organisation: Any) -> bool:
    keys = organisation.issued_documents.filter(kind=YEAR_STATEMENT.code).values_list("key", flat=True)
    return all(Edition.from_key(key).is_readable(user) for key in set(keys))


def refuse_certificate(data: dict) -> NoReturn:
    raise NotImplementedError("The yearly statement has replaced the membership certificate.")


SIGNATURE_PROOF = declare_issued(
    "membership.signature_proof",
    "Preuve de signature",
    render=render_signature_proof,
    can_read=has_permission("membership.change_membership", "membership.sign_membership"),
    find_records=OnlineSignature.objects.all,
    get_issue_date=lambda online: timezone.localdate(online.signed_at),
)
#: Its record is the organisation, and its key is that of an Edition.
YEAR_STATEMENT = declare_issued(
    "membership.year_statement", TITLE, render=render_statement, can_read=can_read_every_statement
)
#: It is no longer issued, but the stored ones still open. Its key is the day that it attests.
CERTIFICATE = declare_issued(
    "membership.certificate",
    "Attestation d’adhésion",
    render=refuse_certificate,
    can_read=has_permission("membership.change_membership"),
)
declare_working_copy(render_letters, "The records keep the text. The signed letter is the one on paper.")
declare_working_copy(render_letter_preview, "It is shown before anything is printed.")
declare_working_copy(render_labels, "They are stuck on envelopes, and prove nothing.")
