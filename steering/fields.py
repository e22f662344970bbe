"""Model field factories shared by the steering models."""

from collections.abc import Callable
from decimal import Decimal
from typing import Any

from django.core.validators import MinValueValidator
from django.db import models

from cms.core.french import euros
from observatory.texts import validate_no_patient_data


def long_text_field(name: str, *, blank: bool = True, **options: Any) -> models.TextField:
    """Return a text field, optional by default, that rejects patient data."""
    return models.TextField(
        name, max_length=3000, validators=[validate_no_patient_data], blank=blank, **options
    )


def amount_field(
    name: str, **options: Any
) -> models.DecimalField[str | float | Decimal | None, Decimal | None]:
    """Return an optional field for a non-negative amount in euros."""
    positive = [MinValueValidator(Decimal(0))]
    return models.DecimalField(
        name, max_digits=11, decimal_places=2, null=True, blank=True, validators=positive, **options
    )


def optional_foreign_key[ModelT: models.Model](
    model: type[ModelT] | str,
    name: str,
    on_delete: Callable = models.PROTECT,
    related_name: str = "+",
    **options: Any,
) -> models.ForeignKey[ModelT | None, ModelT | None]:
    return models.ForeignKey(
        model, on_delete, null=True, blank=True, related_name=related_name, verbose_name=name, **options
    )


def format_amount(amount: Decimal | None) -> str:
    """Format the value of an `amount_field()` in euros, or return "" if there is none."""
    return "" if amount is None else euros(amount)
