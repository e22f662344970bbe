"""Integrity check of the signed charters and their PDFs."""

import hashlib

from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterState


def verify_signed_charters() -> tuple[list[tuple[FundingCharter, str]], int]:
    """Compare every signed charter and its PDF with the checksums taken at signing.

    Returns:
        The altered charters, each with a French description of the problem, and the number of charters
        checked.
    """
    problems = []
    checked_count = 0
    for charter in FundingCharter.objects.filter(state__in=CharterState.signed_states()).iterator():
        checked_count += 1
        if problem := _find_problem(charter):
            problems.append((charter, problem))
    return problems, checked_count


def _find_problem(charter: FundingCharter) -> str:
    if not charter.matches_signature:
        return "son contenu a changé depuis la signature"
    try:
        with charter.document.open("rb") as document:
            digest = hashlib.file_digest(document, "sha256").hexdigest()
    except FileNotFoundError:
        return "son PDF a disparu"
    return "" if digest == charter.document_checksum else "son PDF a changé depuis la signature"
