"""Back-office views for data collections: opening one, following it and reviewing submissions."""

from __future__ import annotations

from datetime import timedelta

from django import forms
from django.db.models import Count, Q, QuerySet
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton
from wagtail.permissions import policy_registry

from care.models import YearlyReview
from cms.backoffice.display import AbsoluteDateColumn, link
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.documents import exports
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind
from observatory.indicators.backoffice.actions import get_reporting_year, year_field
from observatory.indicators.models import get_expected_organisations
from observatory.indicators.rules import ExpectedResponse, describe_response_rate
from observatory.models import Collection, Indicator, Submission
from observatory.submissions import services
from observatory.submissions.lines import get_submission_lines
from observatory.submissions.reviews import get_reviews
from observatory.submissions.views import BaseSubmissionFormView
from observatory.texts import make_patient_free_text_field

State = Submission.State


class IndicatorsField(forms.ModelMultipleChoiceField):
    def label_from_instance(self, indicator):
        return (
            f"{indicator} "
            f"({indicator.get_requested_from_display()[0].lower()}{indicator.get_requested_from_display()[1:]})"
        )


class OpenCollectionForm(forms.Form):
    title = forms.CharField(label="Nom", max_length=120, initial="Données annuelles")
    year = year_field("Données de l’année")
    due_on = DatePickerField("Date limite", initial=lambda: today() + timedelta(days=45))
    indicators = IndicatorsField(
        Indicator.objects.filter(in_use=True).exclude(requested_from=""),
        label="Indicateurs demandés",
        widget=forms.CheckboxSelectMultiple,
        help_text="Seuls les indicateurs dont le champ « Demandé chaque année » est renseigné sont proposés.",
    )

    def clean_due_on(self):
        if self.cleaned_data["due_on"] <= today():
            raise forms.ValidationError("Choisissez une date future.")
        return self.cleaned_data["due_on"]


class OpenCollectionView(ActionView):
    label = "Ouvrir une collecte"
    permission_required = "add"
    form_class = OpenCollectionForm
    success_message = "la collecte est ouverte."
    template_name = "observatory/submissions/backoffice/open_collection.html"

    def get_existing_collections(self) -> QuerySet[Collection]:
        """Return the collections that are open, or that are about the proposed year."""
        return Collection.objects.filter(Q(closed_on=None) | Q(year=get_reporting_year()))

    def get_initial(self):
        """Preselect the six quality criteria with `?autoevaluation`, else all other indicators."""
        offered = OpenCollectionForm.base_fields["indicators"].queryset
        criteria = {"code__startswith": "criteres."}
        if "autoevaluation" in self.request.GET:
            return {"title": "Autoévaluation des six critères", "indicators": offered.filter(**criteria)}
        return {"indicators": offered.exclude(**criteria)}

    def get_consequences(self):
        centres = get_expected_organisations(Indicator.Respondents.CENTRES).count()
        facilities = get_expected_organisations(Indicator.Respondents.FACILITIES).count()
        expected = (
            f"Destinataires, selon les indicateurs choisis : {centres} 3C et {facilities} établissements."
        )
        if "autoevaluation" in self.request.GET:
            expected = (
                f"{facilities} établissements examinent chacun un échantillon de dossiers, sur six critères."
            )
        return [
            f"{expected} Cette liste ne pourra plus être modifiée.",
            "Le même formulaire demande de confirmer les RCP et d’en faire le bilan, une fois par an.",
            "Chaque structure reçoit son lien aussitôt, puis un rappel une semaine avant la date limite.",
        ]

    def perform(self, data):
        return services.open_collection(user=self.request.user, **data)


class DeleteCollectionView(TransitionView):
    slug = "supprimer"
    label = "Supprimer la collecte"
    icon = "bin"
    is_destructive = True
    guard = staticmethod(services.check_is_unanswered)
    success_message = "la collecte est supprimée."
    consequences = [
        "Personne n’a répondu. La suppression est définitive, et efface les éventuels brouillons.",
        "Avant la date limite, un e-mail prévient les structures que la demande est annulée.",
    ]

    def perform(self, data: dict) -> None:
        services.delete_collection(collection=self.object, user=self.request.user)

    def get_back_url(self) -> str:
        return reverse("collection:index") if self.request.method == "POST" else super().get_back_url()


def get_reviews_section(submissions: list[Submission], year: int, **options) -> TableSection:
    rows = [[str(review.board), *review.answers] for review in get_reviews(submissions, year)]
    return TableSection("Bilans des RCP", ["RCP", *YearlyReview.HEADINGS], rows, **options)


class CollectionDetailView(RecordInspectView):
    def get(self, request, *args, **kwargs):
        if "bilans" not in request.GET:
            return super().get(request, *args, **kwargs)
        section = get_reviews_section(self.rows, self.object.year)
        return exports.spreadsheet_response(
            "xlsx", f"bilans-rcp-{self.object.year}", section.headings, section.rows
        )

    @cached_property
    def rows(self):
        submissions = self.object.submissions.filter(withdrawn_on=None).select_related("organisation")
        return list(submissions.order_by("organisation__search_text"))

    def get_summary(self):
        responses = [
            ExpectedResponse(submission.state == State.VALIDATED, submission.is_on_time, submission.weight)
            for submission in self.rows
        ]
        submitted_count = sum(submission.submitted_on is not None for submission in self.rows)
        return (
            f"Réponses reçues au moins une fois : {submitted_count} sur {len(self.rows)}. Validées : "
            f"{describe_response_rate(responses)}."
        )

    def get_sections(self):
        rows = [
            [
                link(submission.organisation, submission.get_backoffice_url()),
                french_date(submission.answered_on),
            ]
            for submission in self.rows
            if submission.state == State.SUBMITTED
        ]
        to_validate = TableSection(f"À valider ({len(rows)})", ["Structure", "Transmis le"], rows)
        reviews = get_reviews_section(
            self.rows, self.object.year, add_link=("Exporter les bilans", "?bilans")
        )
        sections = [
            to_validate,
            RequestsSection(get_kind(Submission), self.object, self.request.user),
            reviews,
        ]
        return [section for section in sections if section.rows]


class SubmissionReviewForm(forms.Form):
    requested_corrections = make_patient_free_text_field(
        "Corrections demandées",
        1000,
        rows=3,
        required=False,
        help_text="Ce texte est envoyé tel quel à la structure.",
    )
    revision = forms.IntegerField(widget=forms.HiddenInput)


class SubmissionMixin:
    """A view mixin that loads the submission named in the URL as `self.submission`."""

    permission_required = "change"

    @cached_property
    def submission(self):
        return get_object_or_404(get_kind(Submission).get_requests(), pk=self.kwargs["pk"])


class StaffSubmissionFormView(SubmissionMixin, PermissionCheckedMixin, BaseSubmissionFormView):
    """The submission form, for staff who take an organisation's figures by telephone.

    Changes are logged under the staff member's name.
    """

    is_for_staff = True

    @cached_property
    def permission_policy(self):
        return policy_registry.get_by_type(Collection)


class SubmissionReviewView(SubmissionMixin, ActionView):
    """The review page of a submission: its figures, and the actions that its state allows."""

    label = "Données transmises"
    form_class = SubmissionReviewForm
    template_name = "observatory/submissions/backoffice/submission.html"

    def get_page_subtitle(self):
        return f"{self.submission} : {self.submission.get_state_display().lower()}"

    def get_initial(self):
        return {"revision": self.submission.revision}

    def get_back_url(self):
        return self.submission.collection.get_backoffice_url()

    def get_context_data(self, **kwargs):
        submission = self.submission
        rows = []
        if submission.answered_at:
            rows = [
                [
                    line.indicator,
                    line.text + line.format_terms(line.value),
                    line.before,
                    line.median_text,
                    line.reason_text,
                ]
                for line in get_submission_lines(submission)
            ]
        year = submission.collection.year
        section = TableSection(
            "Chiffres",
            ["Indicateur", str(year), str(year - 1), "Médiane", "Explication"],
            rows,
            "Aucune donnée transmise pour l’instant.",
        )
        return super().get_context_data(**kwargs) | {
            "submission": submission,
            "section": section,
            "reviews": get_reviews_section([submission], year),
        }

    def perform(self, data):
        action = self.request.POST.get("acte")
        arguments = {"submission": self.submission, "user": self.request.user}
        if action == "valider" and not data["requested_corrections"]:
            services.validate_submission(revision=data["revision"], **arguments)
            self.success_message = f"les données de « {self.submission.organisation} » sont validées."
        elif action == "renvoyer" and data["requested_corrections"]:
            services.request_correction(requested_corrections=data["requested_corrections"], **arguments)
            self.success_message = f"les données sont renvoyées à « {self.submission.organisation} »."
        else:
            raise BusinessRuleError(
                "Pour renvoyer les données, indiquez les corrections demandées. Pour les valider, laissez "
                "ce champ vide."
            )


class CollectionIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        if not self.user_has_permission("add"):
            return []
        url = reverse("collection:add", query={"autoevaluation": "oui"})
        return [*super().header_buttons, HeaderButton("Ouvrir l’autoévaluation", url=url, icon_name="tasks")]


class CollectionViewSet(RecordViewSet):
    model = Collection
    icon = "form"
    add_label = OpenCollectionView.label
    add_view_class = OpenCollectionView
    inspect_view_class = CollectionDetailView
    index_view_class = CollectionIndexView
    edit_enabled = False
    transitions = (DeleteCollectionView,)
    list_display = [
        "__str__",
        Column(
            "sent",
            label="Réponses",
            accessor=lambda collection: f"{collection.answered_count} / {collection.asked_count}",
        ),
        AbsoluteDateColumn("due_on", label="Échéance"),
        AbsoluteDateColumn("closed_on", label="Close le"),
    ]
    export = [
        ("Collecte", str),
        ("Ouverte le", "opened_on"),
        ("Échéance", "due_on"),
        ("Réponses attendues", "asked_count"),
        ("Réponses", "answered_count"),
        ("Close le", "closed_on"),
    ]
    extra_views = (
        ("rendu/<int:pk>/", SubmissionReviewView, "submission"),
        ("remplir/<int:pk>/", StaffSubmissionFormView, "fill"),
    )

    def get_queryset(self, request):
        collections = Collection.objects.annotate(sent=Count("submissions__submitted_on"))
        return get_kind(Submission).add_counts(collections).order_by("-year", "-pk")


collection_viewset = CollectionViewSet()
