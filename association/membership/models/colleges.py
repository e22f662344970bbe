"""Colleges: the classes into which the statutes divide the members for voting."""

from typing import Any

from django.db import models
from django.utils.text import slugify

from association.membership.querysets import CollegeQuerySet


class College(models.Model):
    """A class of members, with its voting right and its number of seats on the board."""

    class VotingRight(models.TextChoices):
        VOTING = "voting", "Voix délibérative"
        ADVISORY = "advisory", "Voix consultative"

    name = models.CharField("nom", max_length=120, unique=True)
    short_name = models.CharField("nom court", max_length=40, unique=True)
    slug = models.SlugField("adresse", max_length=60, unique=True)
    order = models.PositiveSmallIntegerField("ordre", default=0)
    voting_right = models.CharField("voix", max_length=10, choices=VotingRight, default=VotingRight.VOTING)
    board_seats = models.PositiveSmallIntegerField("sièges au conseil d’administration", default=0)
    description = models.TextField("composition", blank=True)
    in_use = models.BooleanField("en vigueur", default=True)

    objects = CollegeQuerySet.as_manager()

    class Meta:
        verbose_name = "collège"
        verbose_name_plural = "collèges"
        ordering = ["order", "name"]

    def __str__(self) -> str:
        return self.name

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.slug = self.slug or self._make_slug()
        super().save(*args, **kwargs)

    def _make_slug(self) -> str:
        """Return a free slug from the name. It is made once, so that links to the college keep working."""
        base = slugify(self.name)[:55] or "college"
        taken = set(College.objects.values_list("slug", flat=True))
        candidates = [base, *(f"{base}-{number}" for number in range(2, len(taken) + 2))]
        return next(slug for slug in candidates if slug not in taken)
