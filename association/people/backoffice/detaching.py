"""« Détacher ce compte »: the record is taken back from an account that is somebody else's."""

from django import forms

from association.people.accounts.middleware import AsksWhoIsThere
from association.people.backoffice.acts import OnPerson
from association.people.services import account_detaching, staff


class DetachForm(forms.Form):
    keep = forms.ModelMultipleChoiceField(
        label="Adresses à garder",
        queryset=None,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="Ne cochez que celles qui sont bien à cette personne\u00a0: qui les lit peut rouvrir sa "
        "fiche. Les autres sont retirées.",
    )

    def __init__(self, *args, person, **kwargs):
        super().__init__(*args, **kwargs)
        field = self.fields["keep"]
        field.queryset = person.emails.exclude(pk__in=account_detaching.addresses_of_account(person))
        field.initial = account_detaching.likely_theirs(person)
        if not field.queryset:
            field.widget = forms.MultipleHiddenInput()


class DetachAccountView(AsksWhoIsThere, OnPerson):
    slug, label, icon = "detacher-le-compte", "Détacher ce compte", "cross"
    permission_required = "merge"
    serious = True
    form_class = DetachForm
    service, subject = staticmethod(account_detaching.detach_account), "person"
    done_message = "le compte est détaché."

    @classmethod
    def possible(cls, person):
        return super().possible(person) and person.user_id is not None and not staff.is_staff(person.user)

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"person": self.object}

    def consequences(self):
        person, account = self.object, self.object.user
        lost = account_detaching.addresses_of_account(person)
        said = [
            f"Le compte {account.email} ne lit plus cette fiche et n’agit plus au nom de {person}. Il reste "
            "ouvert, et un e-mail le lui dit.",
            *(
                f"L’adresse {email} est retirée de la fiche\u00a0: elle les relierait de nouveau."
                for email in lost
            ),
            "La fiche publique, s’il y en a une, quitte le site. Les liens personnels déjà envoyés "
            "(convocation, inscription…) ne servent plus\u00a0: renvoyez ceux dont elle a besoin.",
        ]
        if account.socialaccount_set.exists():
            said.append(
                "La carte Pro Santé Connect n’ouvre plus ce compte\u00a0: qui la détient la relie au sien."
            )
        if person.rpps:
            said.append(
                f"Le n°\u00a0RPPS {person.rpps} est retiré\u00a0: s’il est bien le sien, saisissez-le de "
                "nouveau."
            )
        if person.emails.trusted().exclude(pk__in=lost).exists():
            said.append(
                f"Si vous lui gardez une adresse, {person} y reçoit un e-mail et peut y ouvrir son propre "
                "compte."
            )
        else:
            said.append("Il ne reste aucune adresse où lui écrire\u00a0: ajoutez la sienne ensuite.")
        if acts := account_detaching.acts_of(person):
            listed = ", ".join(f"{label} ({times})" for label, times in acts)
            said.append(
                "Ce qui a été fait par ce compte ou par un lien personnel reste, et est à vérifier\u00a0: "
                f"{listed}."
            )
        return said
