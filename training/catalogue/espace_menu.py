"""The catalogue's entry in the Mon espace menu."""

from association.people.espace.registry import Section, register_entry

register_entry("Besoins de formation", "espace_training_needs", Section.TRAINING, order=51)
