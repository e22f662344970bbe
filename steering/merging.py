"""The steering relations to update when two people or two organisations are merged."""

from association.merging import registry
from association.merging.registry import Relation

registry.register_relations(
    "people.Person",
    Relation("steering.Agreement", "person", singular="convention", plural="conventions"),
    Relation("steering.Project", "lead", singular="projet mené", plural="projets menés"),
    Relation("steering.Step", "responsible", singular="étape de projet", plural="étapes de projets"),
    Relation("steering.Participant", "person", singular="suivi partagé", plural="suivis partagés"),
    Relation("steering.Acknowledgement", "person", singular="texte à lire", plural="textes à lire"),
)
registry.register_relations(
    "organisations.Organisation",
    Relation("steering.Agreement", "organisation", singular="convention", plural="conventions"),
    Relation(
        "steering.Partner",
        "organisation",
        singular="participation à un projet",
        plural="participations à des projets",
    ),
)
