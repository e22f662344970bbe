"""The transfer of subscription preferences when two people are merged."""

from association.merging import registry
from association.merging.registry import MergeRelation

words = {"singular": "choix d’abonnement", "plural": "choix d’abonnement"}
registry.register_relations(
    "people.Person", MergeRelation("audiences.SubscriptionPreference", "person", **words)
)
