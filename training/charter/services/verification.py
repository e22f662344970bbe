"""Integrity check of the signed charters and their PDFs."""

import hashlib
from dataclasses import dataclass

from cms.documents.models import IssuedDocument
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterState


@dataclass(frozen=True)
class VerificationReport:
    #: A French description of what is wrong with each altered charter.
    problems: dict[FundingCharter, str]
    checked_count: int


def verify_signed_charters() -> VerificationReport:
    """Compare every signed charter and its PDF with the checksums taken at signing."""
    problems = {}
    checked_count = 0
    for charter in FundingCharter.objects.filter(state__in=CharterState.signed_states()).iterator():
        checked_count += 1
        if problem := _find_problem(charter):
            problems[charter] = problem
    return VerificationReport(problems, checked_count)


def _find_problem(charter: FundingCharter) -> str:
    if not charter.matches_signature:
        return "son contenu a changé depuis la signature"
    try:
        with charter.document.open("rb") as document:
            digest = hashlib.file_digest(document, "sha256").hexdigest()
    except FileNotFoundError, IssuedDocument.DoesNotExist:
        return "son PDF a disparu"
    return "" if digest == charter.document_checksum else "son PDF a changé depuis la signature"
