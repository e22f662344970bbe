"""The lists of people and of organisations leave their long exports to the worker."""

from cms.backoffice.list_actions.exporting import Export
from cms.backoffice.list_actions.registry import register

register("person", "organisation")(Export)
