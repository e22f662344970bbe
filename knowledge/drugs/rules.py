"""Pure rules on what a drug sheet needs before publication, such as a phone number and a validation."""

from collections.abc import Iterable
from datetime import date

DRUG_REQUIRED = "Choisissez le médicament."
TEXT_REQUIRED = "La fiche est vide : écrivez une rubrique, ou joignez le fichier à télécharger."
PHONE_REQUIRED = "Indiquez qui appeler en cas de toxicité, avec un numéro de téléphone."
VALIDATOR_REQUIRED = "Indiquez le groupe ou l’instance qui a validé la fiche."
VALIDATION_DATE_REQUIRED = "Indiquez la date de validation."
VALIDATION_DATE_IN_FUTURE = "La date de validation ne peut pas être dans le futur."
REVIEW_DATE_REQUIRED = "Indiquez une date de révision postérieure à la validation."


def check_publishable(
    *,
    drug: bool,
    text: bool,
    phones: Iterable[str],
    validator: str,
    validated_on: date | None,
    review_due: date | None,
    on: date,
) -> dict[str, str]:
    """Return the errors that prevent publication, as {field name: French message}; empty if there are none.

    Args:
        drug: Whether a drug is selected.
        text: Whether the sheet has text or a PDF.
        phones: The phone numbers of the contacts. Some may be empty.
        on: The date of the check.
    """
    errors = {}
    if not drug:
        errors["drug"] = DRUG_REQUIRED
    if not text:
        errors["sections"] = TEXT_REQUIRED
    if not any(phone.strip() for phone in phones):
        errors["contacts"] = PHONE_REQUIRED
    if not validator.strip():
        errors["validator"] = VALIDATOR_REQUIRED
    if date_error := _check_validation_date(validated_on, on):
        errors["validated_on"] = date_error
    if not review_due or review_due <= (validated_on or on):
        errors["review_due"] = REVIEW_DATE_REQUIRED
    return errors


def _check_validation_date(validated_on: date | None, on: date) -> str:
    if validated_on is None:
        return VALIDATION_DATE_REQUIRED
    return VALIDATION_DATE_IN_FUTURE if validated_on > on else ""
