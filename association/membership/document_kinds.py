"""The PDF documents of a member."""

from django.utils import timezone

from association.membership.documents import render_certificate, render_signature_proof
from association.membership.models import OnlineSignature
from cms.documents.kinds import declare_issued, has_permission

SIGNATURE_PROOF = declare_issued(
    "membership.signature_proof",
    "Preuve de signature",
    render=render_signature_proof,
    can_read=has_permission("membership.change_membership", "membership.sign_membership"),
    find_records=OnlineSignature.objects.all,
    get_issue_date=lambda online: timezone.localdate(online.signed_at),
)
#: Its record is the organisation, and its key is the day that it attests.
CERTIFICATE = declare_issued(
    "membership.certificate",
    "Attestation d’adhésion",
    render=render_certificate,
    can_read=has_permission("membership.change_membership"),
)
