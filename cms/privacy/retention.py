"""How long things are kept: each app declares what it keeps, since when it counts, and how it goes.

    declare_retention(
        "outbox.messages",
        "Messages envoyés",
        months=12,
        basis="Délibération CNIL n° 2021-122 : journaux, six à douze mois",
        due=lambda cutoff: Message.objects.filter(settled_at__lt=cutoff),
    )

association.privacy runs the purge each night, and keeps the lengths that a network decided otherwise.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta

from dateutil.relativedelta import relativedelta
from django.core.exceptions import ImproperlyConfigured


@dataclass(frozen=True)
class Retention:
    """One rule: rows for which due(cutoff) holds have been kept long enough.

    The default period is in months, or in days where a month would be too long; the network may change the
    number, not the unit, and not below least. cutoff is the aware datetime that long before now. purge(rows)
    removes or anonymises them and returns their number; by default they are deleted. Once purged, a row is
    due no more: the purge may run twice.
    """

    code: str
    label: str
    basis: str
    due: Callable
    months: int = 0
    days: int = 0
    least: int = 1
    purge: Callable | None = None

    @property
    def default(self):
        return self.months or self.days

    def in_words(self, length):
        """« 12 mois », « 1 jour »."""
        if self.months:
            return f"{length}\u00a0mois"
        return f"{length}\u00a0jour{'s' if length > 1 else ''}"

    def cutoff(self, now, length):
        """The moment before which things are due, for a period of that length."""
        return now - relativedelta(months=length) if self.months else now - timedelta(days=length)

    def carry_out(self, rows):
        """Purge the rows. Returns their number."""
        return self.purge(rows) if self.purge else removed(rows)


def removed(rows):
    """Delete the rows. Returns their number, without that of what goes with them."""
    number = rows.count()
    rows.delete()
    return number


_rules: dict[str, Retention] = {}


def declare_retention(code, label, **facts):
    """Declare a rule: see Retention.

    Raises ImproperlyConfigured for a code declared twice, or without a period in months or else in days.
    """
    if code in _rules:
        raise ImproperlyConfigured(f"Two retention rules are called {code}.")
    rule = Retention(code, label, **facts)
    if (rule.months < 1) == (rule.days < 1):
        raise ImproperlyConfigured(f"{code}: the period is in months, or else in days, at least one.")
    _rules[code] = rule


def rules():
    """Every declared rule, in order of code."""
    return [_rules[code] for code in sorted(_rules)]
