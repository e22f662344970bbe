"""The funding charter's check of the messages that staff write to registered people."""

from django.db import transaction

from association.correspondence.models import Correspondence
from association.correspondence.services import Draft, send_message
from association.people.models import User
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from cms.core.models import AuditEntry
from cms.mail.plain_text import html_to_plain_text
from training.catalogue.models import Course
from training.charter.companies import get_companies_in_message
from training.registration.models import Registration


class UndeclaredCompanyError(BusinessRuleError):
    """A message names a health company that the funding file of its course does not."""


@transaction.atomic
def send_to_participants(*, draft: Draft, confirms_companies: bool = False, user: User) -> Correspondence:
    """Send a message whose keys are registrations, and log the companies that its author confirmed.

    Raises:
        UndeclaredCompanyError: The message names an undeclared company, and its author has not confirmed it.
    """
    companies = _find_undeclared_companies(draft)
    if companies and not confirms_companies:
        raise UndeclaredCompanyError(
            f"Ce message cite {format_list(companies)}, ce que le dossier de financement ne mentionne pas. "
            "Si une entreprise paie ou offre quelque chose, déclarez-le d’abord. Sinon, confirmez l’envoi."
        )
    message = send_message(draft=draft, user=user)
    confirmations = AuditEntry.objects.for_instance(message).filter(action="registration.write")
    if companies and not confirmations.exists():
        changes = {"Entreprises citées": ["", format_list(companies)]}
        audit.record(message, "registration.write", user=user, changes=changes)
    return message


def _find_undeclared_companies(draft: Draft) -> list[str]:
    """Read the subject, the text and the names of the files, but not the files themselves."""
    file_names = [file.name for file in draft.files]
    text = " ; ".join([draft.subject, html_to_plain_text(draft.body), *file_names])
    course_keys = Registration.objects.filter(pk__in=draft.keys).values("session__course")
    companies = set()
    for course in Course.objects.filter(pk__in=course_keys):
        companies.update(get_companies_in_message(course, text))
    return sorted(companies)
