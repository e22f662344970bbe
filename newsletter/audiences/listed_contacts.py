"""The contacts that a list of people includes, by kind or by tag: « Inclure des contacts hors réseau »."""

from __future__ import annotations

from functools import cached_property

from django.db.models import Q, QuerySet
from django.urls import reverse

from association.custom_fields.models import CustomFieldSet
from association.involvements.qualifiers import Selection
from association.people.models import Person
from association.questions import companions
from association.questions.question import Condition, Group
from cms.backoffice.search import search_words
from cms.core.modules import is_available
from newsletter.audiences.models import Contact
from newsletter.audiences.tags import fold_tag

MAX_SHOWN_CONTACTS = 50


@companions.register
class ListedContacts(companions.Companions):
    """The values of the parameter are kinds of contacts and keys of tags. A contact needs any one of them."""

    list_model = Person
    param = "contacts"
    tool_template_name = "newsletter/audiences/backoffice/contacts_tool.html"
    template_name = "newsletter/audiences/backoffice/listed_contacts.html"

    @property
    def is_allowed(self) -> bool:
        return self.view.request.user.has_perm("audiences.view_contact")

    @cached_property
    def tags(self) -> dict[str, str]:
        return dict(CustomFieldSet(Contact).tag_choices)

    @property
    def choices(self) -> list[tuple[str, str]]:
        return [*Contact.Kind.choices, *((key, f"Étiquette « {label} »") for key, label in self.tags.items())]

    @property
    def tag_keys(self) -> list[str]:
        return [value for value in self.values if value not in Contact.Kind.values]

    def get_errors(self) -> list[str]:
        if not self.values:
            return []
        if not is_available(Contact):
            return ["Les contacts hors réseau appartiennent à un module désactivé."]
        if not self.is_allowed:
            return ["Vos rôles ne permettent pas de lire les contacts hors réseau."]
        if any(key not in self.tags for key in self.tag_keys):
            return ["Les contacts à inclure citent une étiquette qui a été supprimée."]
        return []

    def get_queryset(self) -> QuerySet[Contact]:
        """Return the contacts, less those who are people whom a « sans » of the question leaves out."""
        if not self.values or self.view.filter_errors:
            return Contact.objects.none()
        is_chosen = Q(kind__in=self.values)
        if self.tag_keys:
            is_chosen |= Q(custom_values__has_any_keys=self.tag_keys)
        contacts = Contact.objects.filter(is_chosen)
        if exclusions := _get_exclusions(self.view.question):
            left_out = Person.objects.exclude(self.view.answerer.build_filter(Group(exclusions)))
            owned = Contact.objects.with_owner().filter(owner_id__in=left_out.values("pk"))
            contacts = contacts.exclude(pk__in=owned.values("pk"))
        if self.view.is_searching:
            return search_words(contacts, ("search_text",), self.view.search_query)
        return contacts

    @cached_property
    def count(self) -> int:
        return self.get_queryset().count()

    @cached_property
    def shown(self) -> list[Contact]:
        return list(self.get_queryset()[:MAX_SHOWN_CONTACTS])

    @property
    def links(self) -> list[tuple[str, str]]:
        """The label of each chosen kind or tag, and the address of all its contacts."""
        return [
            (label, reverse("contact:index", query={"tags" if value in self.tags else "kind": value}))
            for value, label in self.choices
            if value in self.values
        ]

    @cached_property
    def unticked_tags(self) -> list[str]:
        """The tags of contacts that are not chosen, but are named like a value that the question asks for."""
        if not self.is_allowed or self.view.filter_errors:
            return []
        answerer = self.view.answerer
        wanted: set[str] = set()
        for condition in _get_wanted(self.view.question):
            criterion = answerer.criteria.get(condition.code)
            for code, values in condition.values.items():
                if isinstance(answerer.get_qualifier(criterion, code), Selection):
                    wanted.update(map(fold_tag, answerer.describe_values(criterion, code, values)))
        if not wanted:
            return []
        return [
            label for key, label in self.tags.items() if key not in self.values and fold_tag(label) in wanted
        ]


def _get_exclusions(part: Condition | Group) -> list[Condition]:
    """Return the « sans » conditions that every person of a list must meet."""
    if isinstance(part, Condition):
        return [part] if part.is_negated else []
    if part.is_any and len(part.parts) > 1:
        return []
    return [condition for child in part.parts for condition in _get_exclusions(child)]


def _get_wanted(part: Condition | Group) -> list[Condition]:
    """Return the « avec » conditions on the people themselves."""
    if isinstance(part, Condition):
        return [] if part.is_negated else [part]
    return [condition for child in part.parts for condition in _get_wanted(child)]
