"""Moves a person's newsletter deliveries when two records are merged."""

from association.merging import registry
from association.merging.registry import MergeRelation

relation_labels = {"singular": "newsletter reçue", "plural": "newsletters reçues"}
registry.register_relations("people.Person", MergeRelation("sending.Delivery", "person", **relation_labels))
