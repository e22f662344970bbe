"""The forms of the membership actions."""

from collections.abc import Iterable

from django import forms
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from association.membership.dues.services.leaving import UnpaidDuesOutcome
from association.membership.models import College, Due, FoundingText
from association.membership.services import life_events
from association.membership.uploads import StaffScanField
from association.organisations.backoffice.organisations import organisation_chooser
from association.organisations.models import Organisation
from association.people.backoffice.fields import PersonField, validate_not_impostor
from association.people.models import Person, PersonEmail
from cms.backoffice.fields import DatePickerField, LastDayField
from cms.core.french import euros, format_list


class UnpaidDuesField(forms.ChoiceField):
    """The choice of what becomes of a leaving member's unpaid dues, which its help text lists."""

    def __init__(self, dues: Iterable[Due], *, can_transfer: bool) -> None:
        balances = format_list(f"{euros(due.outstanding)} pour {due.year}" for due in dues)
        super().__init__(
            label="Cotisations impayées",
            help_text=f"Il reste à payer {balances}. Les avoirs et les factures sont envoyés par e-mail.",
            choices=[
                (outcome.value, outcome.label)
                for outcome in UnpaidDuesOutcome
                if can_transfer or outcome != UnpaidDuesOutcome.TRANSFER
            ],
            initial=UnpaidDuesOutcome.KEEP,
            widget=forms.RadioSelect,
        )


class EffectiveDateForm(forms.Form):
    """The base form, with the date on which the action takes effect."""

    on = DatePickerField("Date", initial=timezone.localdate)


class DecisionForm(EffectiveDateForm):
    decision = forms.CharField(
        label="Décision",
        max_length=200,
        help_text="Instance, date et numéro : « Conseil d’administration du 12 mars 2026, n° 2026-04 ».",
    )


class ReasonForm(EffectiveDateForm):
    reason = forms.CharField(label="Motif", widget=forms.Textarea(attrs={"rows": 3}))


class OptionalReasonForm(EffectiveDateForm):
    reason = forms.CharField(label="Motif", required=False, widget=forms.Textarea(attrs={"rows": 3}))


class OptionalDecisionForm(forms.Form):
    decision = forms.CharField(
        label="Décision", max_length=200, required=False, help_text="Instance, date et numéro."
    )


class RefusalForm(OptionalDecisionForm, ReasonForm):
    """A required reason and an optional decision, used both to refuse and to suspend."""


class ReinstatementForm(OptionalDecisionForm, OptionalReasonForm):
    """The form for lifting a suspension, in which only the date is required."""


class EndMembershipForm(OptionalReasonForm):
    on = LastDayField(
        "Membre jusqu’au",
        initial=timezone.localdate,
        help_text="Dernier jour inclus : le 31 décembre pour un départ en fin d’année, hier pour un effet "
        "immédiat.",
    )


class ExclusionForm(EndMembershipForm, DecisionForm):
    field_order = ["on", "unpaid_dues", "decision", "reason"]

    reason = forms.CharField(label="Motif", widget=forms.Textarea(attrs={"rows": 3}))


class ResignationForm(EndMembershipForm):
    """The details of a resignation letter, and the last day of the membership."""

    field_order = [
        "on",
        "unpaid_dues",
        "received_on",
        "letter_date",
        "signatory",
        "capacity",
        "reason",
        "letter",
    ]

    letter_date = DatePickerField("Lettre du", required=False)
    received_on = DatePickerField("Reçue le", initial=timezone.localdate)
    signatory = forms.CharField(
        label="Signée par", max_length=120, required=False, help_text="Prénom et nom."
    )
    capacity = forms.CharField(label="Qualité", max_length=120, required=False)
    letter = StaffScanField("Lettre numérisée")


class MergerForm(EndMembershipForm):
    field_order = ["into", "on", "unpaid_dues", "close", "reason"]

    into = forms.ModelChoiceField(
        label="Organisation absorbante",
        queryset=Organisation.objects.all(),
        widget=organisation_chooser.widget_class,
    )
    close = forms.BooleanField(
        label="Fermer l’organisation absorbée dès le lendemain",
        required=False,
        help_text="Ses RCP et ses offres de soins quittent alors les annuaires. Ses sites y restent.",
    )


class DirectorForm(forms.Form):
    """The new director of a member. The predecessor is guessed from the functions of its people."""

    person = PersonField(
        "Nouveau directeur ou nouvelle directrice",
        validators=[validate_not_impostor],
        help_text="Si la personne n’a pas de fiche, créez-la dans l’onglet « Nouvelle personne ».",
    )
    function = forms.CharField(label="Fonction", max_length=120, initial="Direction")
    on = DatePickerField("À partir du", initial=timezone.localdate)
    predecessor = forms.ModelChoiceField(
        label="Succède à",
        queryset=Person.objects.none(),
        required=False,
        empty_label="Aucun prédécesseur",
    )
    becomes_holder = forms.BooleanField(label="Devient représentant titulaire", required=False)
    replace_email = forms.BooleanField(
        label="Remplacer l’adresse e-mail du prédécesseur dans les coordonnées de l’organisation",
        required=False,
        initial=True,
    )

    def __init__(self, *args, organisation: Organisation, **kwargs):
        super().__init__(*args, **kwargs)
        posts = life_events.get_posts(organisation, timezone.localdate())
        terms = organisation.representatives.active()
        people = Person.objects.filter(Q(pk__in=posts.values("person")) | Q(pk__in=terms.values("person")))
        functions = dict(posts.exclude(function="").values_list("person", "function"))
        holder = life_events.get_holder(organisation)
        director = life_events.guess_director(organisation)
        predecessor = self.fields["predecessor"]
        predecessor.queryset = people
        predecessor.initial = director
        predecessor.label_from_instance = lambda person: ", ".join(
            filter(None, (str(person), functions.get(person.pk)))
        )
        self.fields["becomes_holder"].initial = holder in (None, director)
        self.fields["becomes_holder"].help_text = f"Représentant actuel : {holder or 'aucun'}."
        addresses = [organisation.email, *organisation.contacts.values_list("email", flat=True)]
        emails = PersonEmail.objects.filter(
            person__in=people, address__in=[text.lower() for text in addresses]
        )
        if owned := [f"{email} ({email.person})" for email in emails.select_related("person")]:
            self.fields["replace_email"].help_text = (
                f"Ces coordonnées, qui peuvent être publiques, contiennent {format_list(owned)}. Le "
                "remplacement est immédiat."
            )
        else:
            del self.fields["replace_email"]


class CollegeForm(OptionalDecisionForm, EffectiveDateForm):
    field_order = ["college", "on", "decision"]

    college = forms.ModelChoiceField(label="Nouveau collège", queryset=College.objects.filter(in_use=True))


class ApplicationForm(forms.Form):
    organisation = forms.ModelChoiceField(
        label="Organisation", queryset=Organisation.objects.all(), widget=organisation_chooser.widget_class
    )
    college = forms.ModelChoiceField(label="Collège demandé", queryset=College.objects.filter(in_use=True))
    on = DatePickerField("Candidature reçue le", initial=timezone.localdate)

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["organisation"].help_text = format_html(
            'Si elle n’est pas dans la liste, <a href="{}">créez d’abord sa fiche</a>.',
            reverse("organisation:add"),
        )
        self.fields["college"].help_text = format_html(
            'S’il n’est pas dans la liste, <a href="{}">créez d’abord ce collège</a>.',
            reverse("college:add"),
        )


class SignatureForm(forms.Form):
    text = forms.ModelChoiceField(label="Texte signé", queryset=FoundingText.objects.all())
    signed_on = DatePickerField("Signé le", initial=timezone.localdate)
    signatory = forms.CharField(
        label="Signataire", max_length=120, required=False, help_text="Prénom et nom."
    )
    capacity = forms.CharField(
        label="Qualité",
        max_length=120,
        required=False,
        help_text="Par exemple : directrice générale, président…",
    )
    nobody_knows = forms.BooleanField(
        label="Signataire inconnu (signature antérieure à ce site)", required=False
    )
    scan = StaffScanField("Exemplaire signé")

    def __init__(self, *args, membership, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["text"].queryset = FoundingText.objects.exclude(signatures__membership=membership)
        self.fields["text"].help_text = format_html(
            'S’il n’est pas dans la liste, <a href="{}">ajoutez d’abord ce texte</a>.',
            reverse("foundingtext:add"),
        )

    def clean(self):
        data = super().clean()
        if not data.pop("nobody_knows"):
            for name in ("signatory", "capacity"):
                if not data.get(name):
                    self.add_error(name, "Remplissez ce champ, ou cochez « Signataire inconnu ».")
        return data


class EntryNetworkForm(forms.Form):
    territorial_network = forms.CharField(
        label="Réseau territorial",
        max_length=200,
        required=False,
        help_text="Laissez vide pour une adhésion directe.",
    )
