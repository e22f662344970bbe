"""The Mon espace menu entry for newsletter subscriptions."""

from association.people.espace.registry import Section, register_entry

register_entry("Mes newsletters", "espace_newsletters", Section.ACCOUNT, order=35)
