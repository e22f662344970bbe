"""Moves a person's newsletter deliveries when two records are merged."""

from association.merging import registry
from association.merging.registry import Relation

relation_labels = {"singular": "newsletter reçue", "plural": "newsletters reçues"}
registry.register_relations("people.Person", Relation("sending.Delivery", "person", **relation_labels))
