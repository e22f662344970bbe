"""The steering relations to update when two people or two organisations are merged."""

from association.correspondence.requests.duplicates import keep_fuller_requests
from association.merging import registry
from association.merging.registry import MergeRelation

registry.register_relations(
    "people.Person",
    MergeRelation("steering.Agreement", "person", singular="convention", plural="conventions"),
    MergeRelation("steering.Project", "lead", singular="projet mené", plural="projets menés"),
    MergeRelation("steering.Step", "responsible", singular="étape de projet", plural="étapes de projets"),
    MergeRelation(
        "steering.Acknowledgement",
        "person",
        keep_fuller_requests,
        singular="texte à lire",
        plural="textes à lire",
    ),
)
registry.register_relations(
    "organisations.Organisation",
    MergeRelation("steering.Agreement", "organisation", singular="convention", plural="conventions"),
    MergeRelation(
        "steering.Partner",
        "organisation",
        singular="participation à un projet",
        plural="participations à des projets",
    ),
)
