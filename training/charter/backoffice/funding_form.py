"""The one form of a funding file: it can be saved incomplete, and it sends the file for signature."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from django import forms
from django.db import transaction
from django.urls import reverse
from wagtail.admin import messages

from association.finance.backoffice.seller import SellerDetailsForm, describe_vat_notice
from association.finance.services.seller import complete_seller
from cms.backoffice.fields import DateField
from cms.backoffice.transitions import TransitionView
from cms.backoffice.uploaded_documents import DocumentField
from cms.core.dated import today
from cms.core.french import elide
from training.charter.backoffice.missing_items import describe_missing_items
from training.charter.backoffice.sections import declaration_label, is_paid
from training.charter.documents import format_interest
from training.charter.models import Funder, FundingCharter, FundingLine, ProgrammeInterest
from training.charter.points_to_check import get_points_to_check, match_funders_by_name
from training.charter.rules.company_names import get_main_companies
from training.charter.rules.lifecycle import CharterState
from training.charter.services import approval, interests
from training.charter.services.content import (
    get_charter_interests,
    get_charter_lines,
    get_commitment_sentences,
    get_expected_text,
    get_unmet_requirements,
    has_interests,
    has_valid_declaration,
    latest_charter,
    serialize_interest_link,
)
from training.charter.services.funding_file import Examination, FundingRow, find_funder, save_funding_file
from training.registration.backoffice.notification_recipients import add_notify_field

if TYPE_CHECKING:
    from association.people.models import User

Relevance = ProgrammeInterest.Relevance
#: How many funders can be added at once. Each row is offered once the previous one is open.
BLANK_ROW_COUNT = 6
LINE_FIELDS = ("category", "amount", "purpose", "agreement", "agreed_on", "ends_on", "in_kind")
SIGNER_FIELDS = ("signer_name", "signer_capacity", "signer_email")
#: The value of each choice is a relevance, or the mitigation of a related interest.
DECISION_CHOICES = [
    ("", "À examiner"),
    (Relevance.NONE.value, Relevance.NONE.label),
    *((value, f"En rapport : {label.lower()}") for value, label in ProgrammeInterest.Mitigation.choices),
]


def _text_field(label: str, max_length: int, **options: Any) -> forms.CharField:
    return forms.CharField(label=label, max_length=max_length, required=False, **options)


def _day_field(label: str, **options: Any) -> DateField:
    widget = forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d")
    return DateField(label=label, required=False, widget=widget, **options)


def _amount_field(label: str, minimum: int, **options: Any) -> forms.DecimalField:
    return forms.DecimalField(
        label=label,
        min_value=Decimal(minimum),
        max_digits=10,
        decimal_places=2,
        localize=True,
        required=False,
        **options,
    )


def _build_row_fields() -> dict[str, forms.Field]:
    suggestions = forms.TextInput(attrs={"list": "funder-names", "autocomplete": "off"})
    return {
        "name": _text_field("Financeur", 200, widget=suggestions),
        "kind": forms.ChoiceField(
            label="Nature, s’il est nouveau",
            choices=Funder.Kind,
            required=False,
            initial=Funder.Kind.INDUSTRY,
        ),
        "amount": _amount_field("Montant, en euros TTC", 1),
        "category": forms.ChoiceField(
            label="Catégorie",
            choices=FundingLine.Category,
            required=False,
            initial=FundingLine.Category.SPONSORSHIP,
        ),
        "purpose": _text_field(
            "Objet ou contrepartie", 200, help_text="Public. Exemple : « Stand de 6 m² »."
        ),
        "agreement": _text_field("Référence de la convention", 80),
        "accepted_by": _text_field("Charte acceptée par", 150),
        "accepted_as": _text_field("En qualité de", 150),
        "accepted_on": _day_field("Acceptée le", initial=today()),
        "scan": DocumentField(label="Exemplaire signé de la charte", required=False),
        "agreed_on": _day_field("Convention signée le"),
        "ends_on": _day_field("Convention valable jusqu’au"),
        "in_kind": forms.BooleanField(label="En nature : le montant est une estimation", required=False),
        "remove": forms.BooleanField(label="Retirer ce financement", required=False),
    }


class FundingFileForm(SellerDetailsForm):
    """Everything that a charter needs. Only a row that has been started has required fields."""

    adoption_decision = _text_field(
        "Décision qui adopte la charte", 200, help_text="Exemple : « CA du 12 mars 2026, n° 2026-08 »."
    )
    budget = _amount_field(
        "Budget, en euros",
        0,
        help_text="Coût total, dons en nature compris. S’il y a plusieurs sessions, celui de toute l’année.",
    )
    reason = _text_field(
        "Si vous modifiez le budget, indiquez pourquoi", 300, help_text="Ce motif est public."
    )
    nothing_received = forms.BooleanField(label="Aucune entreprise ne contribue", required=False)
    commitments = forms.MultipleChoiceField(
        label="Le réseau s’y engage", required=False, widget=forms.CheckboxSelectMultiple
    )
    ask = forms.BooleanField(label="Demander par e-mail les déclarations qui manquent", required=False)
    signer_name = _text_field("Nom du signataire", 150)
    signer_capacity = _text_field("Qualité du signataire", 150)
    signer_email = forms.EmailField(label="Adresse e-mail du signataire", max_length=254, required=False)

    def __init__(self, *args: Any, charter: FundingCharter, user: User, **kwargs: Any) -> None:
        super().__init__(*args, user=user, will_invoice=False, **kwargs)
        self.charter = charter
        # A signed charter is amended under the text that is now in force.
        self.text = get_expected_text(FundingCharter())
        self.funders = list(Funder.objects.with_signature(self.text))
        self.lines = {line.reference: line for line in get_charter_lines(charter)}
        self.interests = list(get_charter_interests(charter))
        self.row_keys = [*self.lines, *(f"new{rank}" for rank in range(BLANK_ROW_COUNT))]
        self.fields["adopted_on"] = _day_field("Adoptée le", help_text="La date de cette décision.")
        sentences = get_commitment_sentences(self.text)
        self.fields["commitments"].choices = [(sentence, sentence) for sentence in sentences]  # type: ignore[attr-defined]
        self.vat_notice = ""
        if is_paid(charter.course):
            self.vat_notice = describe_vat_notice(self.settings, is_training=charter.course.is_training)
        else:
            for name in self.seller_field_names:
                del self.fields[name]
            self.seller_field_names = []
        self._set_initial(user)
        self._add_rows()
        self._add_examinations()
        add_notify_field(self, charter.course, "Rien ne part avant la signature.")

    def _set_initial(self, user: User) -> None:
        charter = self.charter
        waiting = [interest for interest in self.interests if not has_valid_declaration(interest)]
        self.has_missing_declarations = bool(waiting)
        self.initial = {
            "budget": charter.budget,
            "nothing_received": charter.nothing_received,
            "commitments": list(charter.commitments),
            "ask": any(interest.sent_at is None for interest in waiting),
            "notify": True,
        }
        if signer := approval.propose_signer(charter, user):
            self.initial.update(
                {
                    "signer_name": signer.name,
                    "signer_capacity": signer.capacity,
                    "signer_email": signer.email,
                }
            )

    def _add_rows(self) -> None:
        for key in self.row_keys:
            self.fields |= {f"{key}_{name}": field for name, field in _build_row_fields().items()}
        for key, line in self.lines.items():
            self.initial[f"{key}_name"] = line.funder.name
            self.initial[f"{key}_kind"] = line.funder.kind
            self.initial.update({f"{key}_{name}": getattr(line, name) for name in LINE_FIELDS})

    def _add_examinations(self) -> None:
        for interest in filter(has_interests, self.interests):
            key = f"interests{interest.declaration_id}"
            self.fields[f"{key}_decision"] = forms.ChoiceField(
                label=f"Liens {elide('de', interest.person.formal_name)} et sujet traité",
                choices=DECISION_CHOICES,
                required=False,
                initial=interest.mitigation or interest.relevance,
            )
            self.fields[f"{key}_note"] = _text_field("Précision interne", 200, initial=interest.note)

    @property
    def needs_adoption(self) -> bool:
        return self.text is None or self.text.adopted_on is None

    @property
    def has_company(self) -> bool:
        return any(line.funder.kind == Funder.Kind.INDUSTRY for line in self.lines.values())

    @property
    def suggested_names(self) -> list[str]:
        """The funders on file, then the main health companies."""
        known = [funder.name for funder in self.funders]
        return list(dict.fromkeys([*known, *sorted(get_main_companies().values())]))

    @property
    def rows(self) -> Iterator[dict[str, Any]]:
        """For the template: the fields of each row by short name, its line, and how to show it."""
        names = list(_build_row_fields())
        for rank, key in enumerate(self.row_keys):
            fields = {name: self[f"{key}_{name}"] for name in names}
            line = self.lines.get(key)
            funder = find_funder(line.funder.name, self.funders) if line else None
            has_errors = any(field.errors for field in fields.values())
            yield fields | {
                "line": line,
                "number": rank + 1,
                "has_errors": has_errors,
                "is_open": rank == 0 or has_errors or bool(fields["name"].value()),
                "needs_acceptance": funder is None or (funder.must_sign and not funder.signed),  # type: ignore[attr-defined]
            }

    @property
    def speakers(self) -> Iterator[dict[str, Any]]:
        """For the template: each speaker, the state of their declaration, and the fields that examine it."""
        payers = {line.funder for line in self.lines.values()}
        for interest in self.interests:
            key = f"interests{interest.declaration_id}"
            links = []
            for link in interest.declaration.links.all() if interest.declaration else ():
                sentence = format_interest(serialize_interest_link(link))
                if match_funders_by_name(link.company, payers):
                    sentence += ". Cette entreprise est aussi parmi les financeurs."
                links.append(sentence)
            yield {
                "name": interest.person.formal_name,
                "status": declaration_label(interest),
                "links": links,
                "fields": [self[f"{key}_decision"], self[f"{key}_note"]] if has_interests(interest) else [],
            }

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if data.get("adoption_decision") and not data.get("adopted_on"):
            self.add_error("adopted_on", "Indiquez la date de cette décision.")
        if "send" in self.data or any(data.get(name) for name in SIGNER_FIELDS):
            self._require(SIGNER_FIELDS)
        rows = [self._clean_row(key) for key in self.row_keys]
        return data | {"rows": [row for row in rows if row]}

    def _require(self, names: tuple[str, ...]) -> None:
        for name in names:
            if name not in self.errors and not self.cleaned_data.get(name):
                self.add_error(name, "Ce champ est obligatoire.")

    def _clean_row(self, key: str) -> FundingRow | None:
        """Return what was typed in a row, or None if it is blank, invalid or was not on the page."""
        data = self.cleaned_data
        reference = key if key in self.lines else ""
        if f"{key}_name" not in self.data:
            return None
        if data.get(f"{key}_remove"):
            return FundingRow(reference, name="", kind="", values={}, is_removed=True)
        if not reference and not any(data.get(f"{key}_{name}") for name in ("name", "amount", "purpose")):
            return None
        self._require((f"{key}_name", f"{key}_amount", f"{key}_category", f"{key}_purpose"))
        agreed_on = data.get(f"{key}_agreed_on")
        ends_on = data.get(f"{key}_ends_on")
        if agreed_on and ends_on and ends_on < agreed_on:
            self.add_error(f"{key}_ends_on", "Cette date doit suivre la signature de la convention.")
        acceptance = self._clean_acceptance(key)
        if self.errors:
            return None
        return FundingRow(
            reference,
            name=data[f"{key}_name"],
            kind=data[f"{key}_kind"] or Funder.Kind.INDUSTRY,
            values={name: data[f"{key}_{name}"] for name in LINE_FIELDS},
            acceptance=acceptance,
        )

    def _clean_acceptance(self, key: str) -> dict[str, Any] | None:
        data = self.cleaned_data
        scan = data.get(f"{key}_scan")
        if not (scan or data.get(f"{key}_accepted_by")):
            return None
        self._require((f"{key}_accepted_by", f"{key}_accepted_as", f"{key}_accepted_on"))
        if (
            self.needs_adoption
            and not data.get("adoption_decision")
            and "adoption_decision" not in self.errors
        ):
            self.add_error("adoption_decision", "Un financeur ne peut accepter qu’une charte adoptée.")
        return {
            "signed_on": data.get(f"{key}_accepted_on"),
            "signatory": data.get(f"{key}_accepted_by"),
            "capacity": data.get(f"{key}_accepted_as"),
            "scan": scan,
        }

    def get_file(self) -> dict[str, Any]:
        """Return the arguments of save_funding_file()."""
        data = self.cleaned_data
        adoption = {"on": data["adopted_on"], "decision": data["adoption_decision"]}
        signer = approval.Signer(data["signer_name"], data["signer_capacity"], data["signer_email"])
        return {
            "adoption": adoption if data["adoption_decision"] else None,
            "rows": data["rows"],
            "budget": data["budget"],
            "budget_reason": data["reason"],
            "nothing_received": data["nothing_received"],
            "commitments": data["commitments"],
            "examinations": list(self._get_examinations()),
            "signer": signer if signer.email else None,
        }

    def _get_examinations(self) -> Iterator[Examination]:
        for interest in filter(has_interests, self.interests):
            declaration_id = interest.declaration_id or 0
            decision = self.cleaned_data[f"interests{declaration_id}_decision"]
            note = self.cleaned_data[f"interests{declaration_id}_note"]
            if decision == Relevance.NONE:
                yield Examination(declaration_id, Relevance.NONE, note=note)
            elif decision:
                yield Examination(declaration_id, Relevance.RELATED, mitigation=decision, note=note)

    @property
    def changes_file(self) -> bool:
        """Whether anything was changed that is part of the charter."""
        outside = {"ask", "notify", "adopted_on", *self.seller_field_names}
        # These fields have a default, and a row that does not show them submits nothing.
        outside |= {f"{key}_{name}" for key in self.row_keys for name in ("kind", "accepted_on")}
        return bool(set(self.changed_data) - outside)


class FundingFileView(TransitionView):
    slug = "financement"
    label = "Compléter le financement"
    button_label = "Enregistrer"
    icon = "edit"
    form_class = FundingFileForm
    template_name = "training/charter/backoffice/funding_form.html"
    success_message = "le financement est enregistré."
    edits_record = True

    @classmethod
    def is_possible(cls, charter: FundingCharter) -> bool:
        return charter.state not in (CharterState.AMENDED, CharterState.CLOSED)

    @classmethod
    def is_next_step(cls, charter: FundingCharter) -> bool:
        return not charter.is_signed

    def get_object(self) -> FundingCharter:
        """Return the latest version, so that an older page or link never overwrites an amendment."""
        charter = super().get_object()
        return latest_charter(charter.course) or charter

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"charter": self.object, "user": self.request.user}

    def get_page_subtitle(self) -> str:
        return self.object.course.title

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        return [{"url": self.get_back_url(), "label": "Fiche"}, {"url": "", "label": "Financement"}]

    def get_detail_url(self, record: object) -> str:
        return reverse("course:inspect", args=[self.object.course_id])

    def get_consequences(self) -> list[str]:
        if not FundingCharter.objects.in_force().filter(course=self.object.course_id).exists():
            return []
        return [
            "La page reste en ligne et les inscriptions restent ouvertes.",
            "Dès que vous l’enregistrez, tout nouveau financement d’une entreprise est annoncé sur la page, "
            "avec son montant, comme attendant une signature.",
        ]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        charter = self.object
        context = super().get_context_data(**kwargs)
        return context | {
            "charter": charter,
            "to_check": [] if charter.is_signed else get_points_to_check(charter),
            "is_sent": charter.state == CharterState.SUBMITTED,
            "awaits_declarations": context["form"].has_missing_declarations and not charter.is_signed,
        }

    @transaction.atomic
    def perform(self, data: dict[str, Any]) -> Any:
        form: Any = self.form
        user = self.request.user
        charter = self.object
        wants_to_send = "send" in self.request.POST
        if wants_to_send or form.changes_file or not charter.is_signed:
            charter = save_funding_file(course=charter.course, user=user, **form.get_file())
        complete_seller(values={name: data[name] for name in form.seller_field_names}, user=user)
        if data["ask"] and charter.accepts_declarations:
            requests = interests.request_missing_declarations(charter=charter, user=user)
            if names := ", ".join(map(str, requests.without_email)):
                messages.warning(self.request, f"Ajoutez une adresse e-mail sur la fiche de : {names}.")
        if wants_to_send:
            self.send(charter, notify=data.get("notify", False))
        elif form.has_missing_declarations and not charter.is_signed:
            self.success_message = (
                "le financement est enregistré. Un e-mail vous préviendra quand la dernière déclaration "
                "d’intérêts demandée sera arrivée : vous pourrez alors l’envoyer à la signature."
            )
        return charter.course

    def send(self, charter: FundingCharter, *, notify: bool) -> None:
        """Send the saved charter for signature or, if it is incomplete, say what is left to do."""
        if missing := describe_missing_items(get_unmet_requirements(charter)):
            messages.warning(self.request, f"Le dossier n’est pas encore envoyé. {'. '.join(missing)}.")
            return
        approval.submit(charter=charter, notify=notify, user=self.request.user)
        self.success_message = f"le dossier attend la signature de {charter.signatory}."
