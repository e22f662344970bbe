"""The base class of the querysets that use their model's constants, manager or relations."""

from typing import Any, TypeVar

from django.db import models

# The syntax of PEP 695 cannot declare a variance.
Model_co = TypeVar("Model_co", bound=Any, covariant=True)
Row_co = TypeVar("Row_co", default=Model_co, covariant=True)


class BaseQuerySet(models.QuerySet[Model_co, Row_co]):
    """A queryset in whose methods mypy does not check `self.model`. Its callers still get typed rows.

    A queryset cannot import the models that import it, so it reaches them through `self.model._meta`. The
    stubs type what it finds there as a bare `Model`, which has neither a manager nor constants.
    """
