"""The service that issues a membership certificate."""

from association.membership.document_kinds import CERTIFICATE
from association.membership.documents import get_certificate_data
from association.organisations.models import Organisation
from cms.core.dated import today
from cms.documents.services import issue_if_changed


def issue_certificate(*, organisation: Organisation) -> bytes:
    """Return the PDF that certifies today's membership. Those of other days are kept as they left.

    Raises:
        BusinessRuleError: The organisation is not a member today, or is suspended.
    """
    data = get_certificate_data(organisation)
    return issue_if_changed(kind=CERTIFICATE, record=organisation, data=data, key=today().isoformat()).read()
