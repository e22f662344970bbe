"""The page of a person. Few actions are at its top: the others are beside what they concern."""

from collections.abc import Callable
from functools import cached_property
from typing import Any

from django.urls import reverse
from django.utils.html import format_html
from wagtail.admin.widgets.button import BaseButton

from association.custom_fields.lists import TagView
from association.custom_fields.models import TAGS_LABEL
from association.involvements.backoffice import StoryMixin
from association.life_events.registry import get_event_type
from association.people.accounts.backoffice.actions import get_account_links
from association.people.backoffice.actions import BeginAffiliationView, ConfirmIdentityView
from association.people.backoffice.contact_actions import (
    ConfirmProfileView,
    RemoveEmailView,
    RevokeCalendarView,
)
from association.people.backoffice.detaching import DetachAccountView
from association.people.experts import get_expert_profiles
from association.people.models import Person, PersonEmail
from association.people.person_labels import format_professions
from association.people.services.departures import get_departure_event
from cms.backoffice.display import mailto
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import (
    ActionButton,
    FieldsSection,
    Notice,
    RecordInspectView,
    TableSection,
)
from cms.core.french import french_date

#: The limit counts the menu's actions. Those that a network's own apps add beyond it go to « Fiche ».
MAX_ACTIONS_IN_SIGHT = 5
REMOVAL_LINK = '<a href="{}?adresse={}">Retirer<span class="w-sr-only"> l’adresse {}</span></a>'
DOUBTFUL_ACCOUNT_MESSAGE = (
    "Son compte a été créé avec une adresse donnée par un tiers. Si ce n’est pas la sienne, utilisez "
    "« Détacher ce compte » : d’ici là, ce compte peut agir en son nom et ses liens restent valables."
)


def format_specialties(person: Person) -> str:
    names = [str(specialty) for specialty in person.specialties.all()]
    return ", ".join([*names, "soins palliatifs"] if person.palliative_care else names)


def describe_published_skills(person: Person) -> str:
    """Return whether the site shows a person's specialties, and where the person decides it."""
    answer = "Oui" if get_expert_profiles().filter(person=person).exists() else "Non"
    return f"{answer}. La personne en décide dans Mon espace › Ma fiche publique, case « mes spécialités »."


def format_main_affiliation(person: Any) -> str:
    """Return the function and organisation annotated on the person, on one line."""
    return ", ".join(part for part in (person.main_function, person.main_organisation) if part)


class PersonInspectView(StoryMixin, RecordInspectView):
    def get_summary(self) -> str:
        professions = format_professions(self.object)
        post = format_main_affiliation(self.object)
        return post if post.startswith(professions) else " · ".join(filter(None, (professions, post)))

    def get_notices(self) -> list[Notice]:
        if self.object.is_erased:
            return [
                Notice(
                    "Fiche effacée : seules les données à conserver obligatoirement subsistent.", tone="info"
                )
            ]
        if self.object.has_departed():
            departure = f"{self.object.get_departure_reason_display()} : {self.object.departure_message}"
            button = self.get_departure_link()
            return [Notice(f"{departure} Plus aucun e-mail ne lui est envoyé.", tone="info", button=button)]
        notices = []
        if self.object.needs_staff_confirmation:
            notices.append(
                Notice(
                    f"{self.object.get_to_confirm_display()} à confirmer : information déclarée par la "
                    "personne ou par un collègue, non vérifiée.",
                    tone="info",
                    button=self.get_link(ConfirmIdentityView),
                )
            )
        if self.has_doubtful_account():
            notices.append(Notice(DOUBTFUL_ACCOUNT_MESSAGE, button=self.get_link(DetachAccountView)))
        if not self.object.emails.all():
            notices.append(Notice("Sans adresse e-mail : le réseau ne peut pas lui écrire.", tone="info"))
        if self.object.main_organisation is None:
            button = self.get_link(BeginAffiliationView)
            notices.append(Notice("Aucun poste en cours.", tone="info", button=button))
        return notices

    def get_departure_link(self) -> tuple[str, str] | None:
        event = get_departure_event(self.object)
        if event is None or not self.request.user.has_perm(get_event_type(event.kind).permission):
            return None
        return "Voir ou annuler ce changement", event.get_backoffice_url()

    def has_doubtful_account(self) -> bool:
        """Return whether the person has an account and verified only third-party addresses.

        This is suspicious only when the network also knows an address from another source.
        """
        emails = [
            email
            for email in self.object.emails.all()
            if not (email.is_unverified_third_party or email.awaits_verification)
        ]
        third_party = [email for email in emails if email.source in PersonEmail.THIRD_PARTY_SOURCES]
        others = [email for email in emails if email not in third_party]
        return bool(
            self.object.user_id and third_party and others and not any(email.verified_at for email in others)
        )

    def get_link(self, view: type[TransitionView]) -> tuple[str, str] | None:
        """Return the label and the URL of an action, if the user can perform it now."""
        if not view.is_available(self.request.user, self.object):
            return None
        return view.label, reverse(self.viewset.get_url_name(view.slug), args=[self.object.pk])

    def get_links(self, *views: type[TransitionView]) -> list[tuple[str, str]]:
        return [link for view in views if (link := self.get_link(view))]

    @cached_property
    def menu_buttons(self) -> list[BaseButton]:
        """All that the menu would hold, the most useful first."""
        return super().get_header_more_buttons()

    @property
    def menu_length(self) -> int:
        return MAX_ACTIONS_IN_SIGHT - len(self.header_buttons)

    def get_header_more_buttons(self) -> list[BaseButton]:
        return self.menu_buttons[: self.menu_length]

    def get_action_buttons(self) -> list[ActionButton]:
        return []

    def get_field_sections(self) -> list[Any]:
        identity: list[str | tuple[str, str | Callable]] = [
            ("Nom", "formal_name"),
            ("Genre", "gender"),
            "rpps",
            ("Professions", format_professions),
            ("Spécialités", format_specialties),
            ("Compétences publiées sur le site", describe_published_skills),
            "phone",
            ("Référence interne", "reference"),
        ]
        return [
            self.build_fields_section("Identité", identity),
            self.build_custom_section(),
            self.build_emails_section(),
            self.build_account_section(),
            self.build_tracking_section(),
        ]

    def build_custom_section(self) -> FieldsSection:
        values = self.object.describe_custom_values()
        actions = self.get_links(TagView)
        if actions:
            values = {TAGS_LABEL: "Aucune"} | values
        return FieldsSection("Champs personnalisés", list(values.items()), actions=actions)

    def build_emails_section(self) -> TableSection:
        removal = self.get_link(RemoveEmailView)
        rows = []
        for email in self.object.emails.all():
            is_preferred = email == self.object.preferred_contact
            row = [
                mailto(email.address),
                "Oui" if is_preferred else "",
                french_date(email.verified_at) or "Non",
            ]
            if removal:
                _, url = removal
                row.append(format_html(REMOVAL_LINK, url, email.pk, email.address))
            rows.append(row)
        headings = ["Adresse", "Préférée", "Vérifiée"]
        if removal:
            headings.append("Action")
        return TableSection("Adresses e-mail", headings, rows, "Aucune.")

    def build_account_section(self) -> FieldsSection:
        account = self.object.user
        rows: list[tuple[str, object]] = [("Compte", "Pas de compte relié")]
        if account:
            last_login = french_date(account.last_login) or "jamais"
            rows = [("Adresse de connexion", account.email), ("Dernière visite", last_login)]
        actions = get_account_links(self.object, self.request.user)
        actions += self.get_links(DetachAccountView, RevokeCalendarView)
        return FieldsSection("Compte et agenda", rows, actions=actions)

    def build_tracking_section(self) -> FieldsSection:
        names = ["notes", "source", "profile_confirmed_on", "created_at", "updated_at"]
        section = self.build_fields_section("Suivi", names)
        overflow = [(button.label, str(button.url)) for button in self.menu_buttons[self.menu_length :]]
        section.actions = [*self.get_links(ConfirmProfileView), *overflow]
        return section
