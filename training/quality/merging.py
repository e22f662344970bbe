"""The complaints and feedback to move when two people or two organisations are merged."""

from association.merging import registry
from association.merging.registry import MergeRelation

complaint_labels = {"singular": "réclamation sur une formation", "plural": "réclamations sur des formations"}
opinion_labels = {"singular": "avis sur une formation", "plural": "avis sur des formations"}
registry.register_relations(
    "people.Person",
    MergeRelation("quality.Complaint", "person", **complaint_labels),
    MergeRelation("quality.PartnerOpinion", "person", **opinion_labels),
)
registry.register_relations(
    "organisations.Organisation",
    MergeRelation("quality.Complaint", "organisation", **complaint_labels),
    MergeRelation("quality.PartnerOpinion", "organisation", **opinion_labels),
)
