"""The « Détacher ce compte » action, which unlinks a person from somebody else's account."""

from django import forms

from association.people.accounts.middleware import ReauthenticationRequiredMixin
from association.people.backoffice.actions import PersonActionView
from association.people.services import account_detaching
from cms.core.french import elide
from cms.settings.identity import PSC_PROVIDER_ID


class DetachAccountForm(forms.Form):
    keep = forms.ModelMultipleChoiceField(
        label="Adresses à garder",
        queryset=None,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="Cochez uniquement les adresses de cette personne : elles donnent accès à sa fiche. Les "
        "autres sont retirées.",
    )

    def __init__(self, *args, person, **kwargs):
        super().__init__(*args, **kwargs)
        field = self.fields["keep"]
        field.queryset = person.emails.exclude(
            pk__in=account_detaching.get_emails_verified_by_account(person)
        )
        field.initial = account_detaching.get_likely_own_emails(person)
        if not field.queryset:
            field.widget = forms.MultipleHiddenInput()


class DetachAccountView(ReauthenticationRequiredMixin, PersonActionView):
    slug = "detacher-le-compte"
    label = "Détacher ce compte"
    icon = "cross"
    permission_required = "merge"
    is_destructive = True
    guard = staticmethod(account_detaching.check_detachable)
    form_class = DetachAccountForm
    service = staticmethod(account_detaching.detach_account)
    service_argument = "person"
    success_message = "le compte est détaché."

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"person": self.object}

    def get_consequences(self):
        person = self.object
        account = self.object.user
        removed_emails = account_detaching.get_emails_verified_by_account(person)
        sentences = [
            (
                f"Le compte {account.email} n’a plus accès à cette fiche et ne peut plus agir au nom "
                f"{elide('de', person)}. Il reste ouvert, et son titulaire est prévenu par e-mail."
            ),
            *(
                f"L’adresse {email} est retirée de la fiche, pour que le compte n’y soit pas relié de "
                "nouveau."
                for email in removed_emails
            ),
            (
                "La fiche publique, s’il y en a une, est dépubliée. Les liens personnels déjà envoyés "
                "(convocation, inscription…) ne sont plus valables : renvoyez ceux dont elle a besoin."
            ),
        ]
        if account.socialaccount_set.filter(provider=PSC_PROVIDER_ID).exists():
            sentences.append(
                "La carte Pro Santé Connect ne donne plus accès à ce compte. Son titulaire pourra la relier "
                "au sien."
            )
        if person.rpps:
            sentences.append(
                f"Le n° RPPS {person.rpps} est retiré : s’il est bien le sien, saisissez-le de nouveau."
            )
        if person.emails.trusted().exclude(pk__in=removed_emails).exists():
            sentences.append(
                f"Si vous conservez une adresse, {person} y reçoit un e-mail et peut créer son propre compte."
            )
        else:
            sentences.append(
                "Il ne restera aucune adresse e-mail sur la fiche : ajoutez ensuite celle de la personne."
            )
        if action_counts := account_detaching.count_audited_actions(person):
            listed = ", ".join(f"{label} ({times})" for label, times in action_counts)
            sentences.append(
                "Vérifiez les actions effectuées avec ce compte ou un lien personnel, qui sont conservées : "
                f"{listed}."
            )
        return sentences
