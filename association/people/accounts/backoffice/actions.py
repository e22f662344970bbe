"""The staff action views: invite, grant or end a role, close or reopen an account, and reset its access."""

from typing import Any

from django import forms
from django.db.models import Model
from django.forms import BaseForm
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html

from association.people.accounts.backoffice.pages import get_staff_accounts
from association.people.accounts.middleware import ReauthenticationRequiredMixin
from association.people.addresses.doors import change_colleague_address
from association.people.models import Invitation, Person, RoleAssignment, User
from association.people.rules import staff_ranks
from association.people.services import account_recovery, email_verification, invitations, staff
from association.people.services.role_notices import end_role_and_notify, grant_role_and_notify
from cms.backoffice.fields import LastDayField
from cms.backoffice.roles import ROLE_DESCRIPTIONS, get_available_roles
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.base import AuthenticatedRequest


def get_grantable_role_choices(user: User) -> list[tuple[str, str]]:
    """Return the roles that a user is allowed to grant, as form choices."""
    rank = staff.get_user_rank(user)
    return [
        (role.value, role.label) for role in get_available_roles() if staff_ranks.can_grant_role(rank, role)
    ]


def build_end_date_field() -> LastDayField:
    help_text = "Facultatif. Dernier jour des droits, inclus."
    return LastDayField("Jusqu’au", required=False, help_text=help_text)


class RoleDescriptionMixin:
    """Mixin for a widget that lists roles, which explains each role after its name."""

    def create_option(self, name: str, value: Any, label: Any, *args: Any, **kwargs: Any) -> dict[str, Any]:
        description = ROLE_DESCRIPTIONS[value]
        label = format_html('<span class="bo-role"><strong>{}</strong> : {}</span>', label, description)
        return super().create_option(name, value, label, *args, **kwargs)  # type: ignore[misc]


class RoleCheckboxes(RoleDescriptionMixin, forms.CheckboxSelectMultiple):
    pass


class RoleRadioSelect(RoleDescriptionMixin, forms.RadioSelect):
    pass


class InvitationForm(forms.Form):
    first_name = forms.CharField(label="Prénom", max_length=80, required=False)
    last_name = forms.CharField(label="Nom", max_length=80)
    email = forms.EmailField(label="Adresse e-mail")
    roles = forms.MultipleChoiceField(label="Rôles", widget=RoleCheckboxes)
    roles_end_on = build_end_date_field()


class GrantRoleForm(forms.Form):
    role = forms.ChoiceField(label="Rôle", widget=RoleRadioSelect)
    end_on = build_end_date_field()


class StaffActionView(ActionView):
    """The base view for an action on the staff pages. It returns to the staff list afterwards."""

    request: AuthenticatedRequest
    model = RoleAssignment
    permission_required = "manage"
    header_icon = "group"
    subject_model: type[Model] = User

    @cached_property
    def subject(self) -> Any:
        return get_object_or_404(self.subject_model, pk=self.kwargs["pk"])

    def get_page_subtitle(self) -> str:
        return str(self.subject)

    def get_back_url(self) -> str:
        return reverse("staff")

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        staff_page = {"url": reverse("staff"), "label": "Équipe"}
        return [*self.breadcrumbs_items, staff_page, {"url": "", "label": self.label}]


class InviteView(ReauthenticationRequiredMixin, StaffActionView):
    label = "Inviter un collègue"
    icon = "plus"
    form_class = InvitationForm
    success_message = "L’invitation est envoyée."
    consequences = [
        "Un lien à usage unique, valable sept jours, est envoyé à cette adresse.",
        ("Votre collègue choisit son mot de passe et active la double authentification si elle est exigée."),
    ]

    def get_page_subtitle(self) -> str:
        return ""

    def get_form(self, form_class: type[BaseForm] | None = None) -> Any:
        form = super().get_form(form_class)
        form.fields["roles"].choices = get_grantable_role_choices(self.request.user)
        return form

    def perform(self, data: dict[str, Any]) -> None:
        invitations.invite(by=self.request.user, **data)


class AccountActionView(StaffActionView):
    """The base view for an action on one account."""

    def get_back_url(self) -> str:
        """Return the account's page for a staff member, or the person's detail page for anybody else."""
        if get_staff_accounts().filter(pk=self.subject.pk).exists():
            return reverse("staff_account", args=[self.subject.pk])
        person = getattr(self.subject, "person", None)
        return reverse("person:inspect", args=[person.pk]) if person else super().get_back_url()


class GrantRoleView(ReauthenticationRequiredMixin, AccountActionView):
    label = "Attribuer un rôle"
    icon = "plus"
    form_class = GrantRoleForm
    success_message = "Le rôle est attribué."
    consequences = [
        "La personne est prévenue par e-mail. Si c’est son premier rôle, elle doit se reconnecter."
    ]

    def get_form(self, form_class: type[BaseForm] | None = None) -> Any:
        form = super().get_form(form_class)
        form.fields["role"].choices = get_grantable_role_choices(self.request.user)
        return form

    def perform(self, data: dict[str, Any]) -> None:
        grant_role_and_notify(
            user=self.subject, role=data["role"], end_on=data["end_on"], by=self.request.user
        )


class CloseAccountView(ReauthenticationRequiredMixin, AccountActionView):
    label = "Fermer le compte"
    icon = "cross"
    is_destructive = True
    success_message = "Le compte est fermé."
    consequences = [
        "Personne ne peut plus s’y connecter.",
        "Ses sessions sont fermées et la personne est prévenue par e-mail.",
    ]

    def perform(self, data: dict[str, Any]) -> None:
        staff.close_account(user=self.subject, by=self.request.user)


class ReopenAccountView(ReauthenticationRequiredMixin, AccountActionView):
    label = "Rouvrir le compte"
    icon = "check"
    success_message = "Le compte est rouvert."

    def get_consequences(self) -> list[str]:
        addresses = ", ".join(sorted(email_verification.get_sign_in_addresses(self.subject)))
        return [
            "La personne peut de nouveau se connecter, avec les rôles qui n’ont pas pris fin.",
            f"Vérifiez qu’elle est la seule à avoir accès aux adresses de ce compte : {addresses}.",
        ]

    def perform(self, data: dict[str, Any]) -> None:
        staff.reopen_account(user=self.subject, by=self.request.user)


class IdentityCheckForm(forms.Form):
    is_identity_checked = forms.BooleanField(
        label="J’ai vérifié l’identité de cette personne, sur place ou par téléphone",
        help_text="Un message ou un appel d’un numéro inconnu ne suffit pas : rappelez-la.",
    )
    confirmed_addresses = forms.MultipleChoiceField(
        label="Adresses confirmées par la personne",
        widget=forms.CheckboxSelectMultiple,
        help_text="Épelez-lui chaque adresse. Par sécurité, les adresses non cochées sont retirées de son "
        "compte et de sa fiche. Si aucune n’est la sienne, fermez le compte ou détachez-le de sa "
        "fiche.",
    )
    is_compromised = forms.BooleanField(
        label="Quelqu’un d’autre a accédé à ce compte",
        required=False,
        help_text="Les liens personnels déjà envoyés sont désactivés, comme après le retrait d’une adresse.",
    )


class ResetAccessView(ReauthenticationRequiredMixin, AccountActionView):
    label = "Réinitialiser l’accès"
    icon = "resubmit"
    is_destructive = True
    form_class = IdentityCheckForm
    success_message = "L’accès est réinitialisé."
    consequences = [
        (
            "À faire si la personne a perdu son téléphone ou sa clé, et ses codes de secours, ou si un "
            "intrus a accédé à son compte."
        ),
        (
            "Son second facteur est retiré, comme ses liens avec Pro Santé Connect et avec son compte "
            "professionnel. Ses invitations à rejoindre l’équipe encore en attente sont annulées."
        ),
        "Ses sessions sont fermées et la personne est prévenue par e-mail.",
        "Son mot de passe est désactivé : elle en choisira un autre avec « Mot de passe oublié ».",
    ]

    def get_form(self, form_class: type[BaseForm] | None = None) -> Any:
        form = super().get_form(form_class)
        addresses = sorted(account_recovery.get_addresses_to_check(self.subject))
        form.fields["confirmed_addresses"].choices = [(address, address) for address in addresses]
        return form

    def perform(self, data: dict[str, Any]) -> None:
        account_recovery.recover_account(
            user=self.subject,
            confirmed_addresses=data["confirmed_addresses"],
            is_compromised=data["is_compromised"],
            by=self.request.user,
        )


class ReplaceAddressForm(forms.Form):
    former = forms.ChoiceField(label="Adresse perdue ou erronée", widget=forms.RadioSelect)
    address = forms.EmailField(label="Nouvelle adresse", max_length=254)
    is_identity_checked = IdentityCheckForm.base_fields["is_identity_checked"]


class ReplaceAddressView(ReauthenticationRequiredMixin, AccountActionView):
    label = "Remplacer son adresse"
    icon = "mail"
    form_class = ReplaceAddressForm
    success_message = "L’adresse est remplacée."
    consequences = [
        "La nouvelle adresse ouvre ce compte à la place de l’ancienne, qui en est prévenue par e-mail.",
        "Ses sessions sont fermées. Son mot de passe et son second facteur ne changent pas.",
    ]

    def get_form(self, form_class: type[BaseForm] | None = None) -> Any:
        form = super().get_form(form_class)
        addresses = sorted(email_verification.get_sign_in_addresses(self.subject))
        form.fields["former"].choices = [(address, address) for address in addresses]
        form.fields["former"].initial = self.subject.email
        return form

    def perform(self, data: dict[str, Any]) -> None:
        change_colleague_address(
            account=self.subject, former=data["former"], address=data["address"], by=self.request.user
        )


def get_account_links(person: Person, user: User) -> list[tuple[str, str]]:
    """Return the (label, URL) of the actions on a person's account, for a lost factor or a stolen account."""
    if person.has_departed():
        return []
    account = person.user
    if account is None or account == user or not user.has_perm("people.manage_roleassignment"):
        return []
    if account.is_superuser and not user.is_superuser:
        return []
    actions = [
        ("staff_remove_factors", ResetAccessView),
        ("staff_close", CloseAccountView) if account.is_active else ("staff_reopen", ReopenAccountView),
    ]
    return [(view.label, reverse(name, args=[account.pk])) for name, view in actions]


class EndRoleView(ReauthenticationRequiredMixin, StaffActionView):
    label = "Terminer le rôle"
    icon = "cross"
    is_destructive = True
    subject_model = RoleAssignment
    success_message = "Le rôle est terminé."

    def get_consequences(self) -> list[str]:
        return [f"{self.subject.user} perd dès maintenant les droits de ce rôle. Un e-mail l’en informe."]

    def get_back_url(self) -> str:
        user_id = self.subject.user_id
        # A role that ends on its start date was never held. Without another role, the account is no longer
        # listed as staff.
        is_still_staff = get_staff_accounts().filter(pk=user_id).exists()
        return reverse("staff_account", args=[user_id]) if is_still_staff else super().get_back_url()

    def perform(self, data: dict[str, Any]) -> None:
        end_role_and_notify(assignment=self.subject, by=self.request.user)


class InviteAgainView(ReauthenticationRequiredMixin, StaffActionView):
    subject_model = Invitation
    label = "Renvoyer l’invitation"
    icon = "resubmit"
    success_message = "L’invitation est renvoyée."
    consequences = ["Un nouveau lien est envoyé ; l’ancien n’est plus valable."]

    def perform(self, data: dict[str, Any]) -> None:
        invitations.resend_invitation(invitation=self.subject, by=self.request.user)


class RevokeInvitationView(StaffActionView):
    subject_model = Invitation
    label = "Annuler l’invitation"
    icon = "cross"
    is_destructive = True
    success_message = "L’invitation est annulée."
    consequences = ["Le lien envoyé n’est plus valable."]

    def perform(self, data: dict[str, Any]) -> None:
        invitations.revoke_invitation(invitation=self.subject, by=self.request.user)
