"""Who dies or leaves represents no organisation any more."""

from association.membership.representatives.services.representatives import representatives
from association.people.endings import EndOfTerms, register

register(
    EndOfTerms("representatives", representatives, {"holder": "plus de représentant titulaire"}, votes=True)
)
