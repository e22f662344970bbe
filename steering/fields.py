"""Columns that several tables of the app have."""

from decimal import Decimal

from django.core.validators import MinValueValidator
from django.db import models

from observatory.texts import without_patient


def text(name, **options):
    return models.TextField(name, max_length=3000, validators=[without_patient], **{"blank": True} | options)


def amount(name, **options):
    positive = [MinValueValidator(Decimal(0))]
    return models.DecimalField(
        name, max_digits=11, decimal_places=2, null=True, blank=True, validators=positive, **options
    )


def optional(model, name, on_delete=models.PROTECT, related_name="+", **options):
    return models.ForeignKey(
        model, on_delete, null=True, blank=True, related_name=related_name, verbose_name=name, **options
    )
