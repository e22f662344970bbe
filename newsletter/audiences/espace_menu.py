"""The Mon espace menu entry for newsletter subscriptions."""

from association.people.espace.registry import register_entry

register_entry("Mes newsletters", "espace_newsletters", order=35)
