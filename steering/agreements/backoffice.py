"""Back-office views for agreements (« Conventions »)."""

from datetime import date, timedelta

import django_filters
from dateutil.relativedelta import relativedelta
from django import forms
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import Column

from association.governance.models import Resolution
from association.people.backoffice.choosers import person_chooser
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn
from cms.backoffice.fields import DatePickerField
from cms.backoffice.filters import CHECKBOXES, checkbox_filter
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import Notice
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import french_date
from cms.core.primary_keys import parse_pk
from observatory.reports.backoffice.editions import ResolutionChoiceField
from steering.agreements import services
from steering.agreements.status_tones import get_agreement_tone
from steering.backoffice import child_tables
from steering.backoffice.kinds import KindCreateView, KindDependentForm
from steering.models import Agreement

Kind = Agreement.Kind
ONE_DAY = timedelta(days=1)
SIGNED_KINDS = [kind for kind in Kind if kind != Kind.APPOINTMENT]
KINDS_WITH_AMOUNT = (Kind.PARTNERSHIP, Kind.UNIT, Kind.GRANT, Kind.LABEL, Kind.SERVICE)


def decision_field() -> ResolutionChoiceField:
    adopted = Resolution.objects.filter(state__in=(Resolution.State.ADOPTED, Resolution.State.PROCLAIMED))
    resolutions = adopted.select_related("item__meeting__body").order_by("-item__meeting__starts_at", "order")
    return ResolutionChoiceField(
        resolutions, label="Décision", required=False, help_text="Une résolution adoptée en séance."
    )


class AgreementForm(KindDependentForm):
    KINDS_SHOWING_FIELD = {
        **dict.fromkeys(("organisation", "other_parties", "signed_on", "renews_tacitly"), SIGNED_KINDS),
        **dict.fromkeys(("amount", "project"), KINDS_WITH_AMOUNT),
        "procedure": Agreement.PUBLIC_KINDS,
        "public": (*Agreement.PUBLIC_KINDS, *Agreement.FUNDING_KINDS),
    }
    KINDS_REQUIRING_FIELD = {
        "person": (Kind.APPOINTMENT, *Agreement.PUBLIC_KINDS),
        "procedure": (Kind.NETWORK,),
    }
    FIELD_LABELS_BY_KIND = {"person": {Kind.APPOINTMENT: "Personne nommée", Kind.UNIT: "Coordination"}}

    decision = decision_field()

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if "public" in self.fields and self.instance.kind in Agreement.FUNDING_KINDS:
            self.fields["public"].help_text = (
                "Les signataires, l’intitulé, l’objet, le montant et les dates sont affichés sur la page "
                "« Qui nous finance »."
            )


class AgreementCreateView(KindCreateView):
    def get_initial(self):
        """Preselect the project given by `?projet=<pk>`, which a project's detail page links to."""
        return {"project": parse_pk(self.request.GET.get("projet"))}


class RenewAgreementForm(forms.Form):
    start_on = DatePickerField("Date d’effet du renouvellement")
    last_on = DatePickerField(
        "Jusqu’au", required=False, help_text="Date incluse. Laissez vide pour une durée indéterminée."
    )
    amount = Agreement._meta.get_field("amount").formfield(localize=True)
    decision = decision_field()
    decided_by = Agreement._meta.get_field("decided_by").formfield()


class RenewAgreementView(TransitionView):
    slug = "renouveler"
    label = "Renouveler"
    icon = "rotate"
    form_class = RenewAgreementForm
    success_message = "le renouvellement est enregistré. Joignez le nouveau texte."
    consequences = [
        "Une nouvelle fiche est créée avec ces dates. L’ancienne conserve ses documents et prend fin au "
        "plus tard la veille, sans reconduction tacite."
    ]
    guard = staticmethod(services.check_not_renewed)

    @classmethod
    def is_next_step(cls, agreement):
        return bool(agreement.renewal_alert_level) and not agreement.is_settled

    def get_initial(self):
        """Propose a new term of the same length, starting the day after the current one ends."""
        agreement = self.object
        if agreement.last_on is None:
            return {"start_on": today(), "amount": agreement.amount}
        start_on = agreement.ends_on + ONE_DAY
        last_on = start_on + relativedelta(agreement.last_on + ONE_DAY, agreement.start_on) - ONE_DAY
        return {"start_on": start_on, "last_on": last_on, "amount": agreement.amount}

    def get_form(self):
        form = super().get_form()
        if self.object.kind not in KINDS_WITH_AMOUNT:
            del form.fields["amount"]
        return form

    def perform(self, data):
        return services.renew_agreement(agreement=self.object, user=self.request.user, **data)


class EndAgreementForm(forms.Form):
    last_on = DatePickerField("Date de fin")


class EndAgreementView(TransitionView):
    slug = "finir"
    label = "Mettre fin sans renouveler"
    icon = "cross"
    service = staticmethod(services.end_agreement)
    service_argument = "agreement"
    form_class = EndAgreementForm
    consequences = [
        "Plus aucun rappel ne sera envoyé.",
        "Les autres signataires ne sont pas prévenus automatiquement : pensez à les informer.",
    ]
    guard = staticmethod(services.check_not_settled)

    def get_initial(self):
        return {"last_on": self.object.ends_on or today()}


class AgreementDetailView(child_tables.DetailViewWithChildTables):
    def get_summary(self):
        return f"{self.object.get_kind_display()} · {self.object.status_display}"

    def get_notices(self):
        agreement = self.object
        notices = []
        if agreement.renewal_alert_level and not agreement.is_settled:
            notices.append(
                Notice(
                    f"L’échéance est le {french_date(agreement.ends_on)} et aucune décision de "
                    "renouvellement n’est enregistrée."
                )
            )
        if agreement.kind != Kind.APPOINTMENT and not agreement.attachments.exists():
            notices.append(Notice("Aucun document n’est joint.", "info"))
        if agreement.kind == Kind.APPOINTMENT:
            others = Agreement.objects.filter(
                kind=agreement.kind, start_on__lte=agreement.last_on or date.max
            ).exclude(pk=agreement.pk)
            for other in others.exclude(last_on__lt=agreement.start_on).select_related("person"):
                notices.append(
                    Notice(f"Une autre nomination couvre la même période : {other.person} ({other}).", "info")
                )
        return notices


class AgreementFilterSet(WagtailFilterSet):
    running = checkbox_filter("En vigueur seulement", "only_running")
    due = checkbox_filter("À renouveler seulement", "only_due")
    kind = django_filters.MultipleChoiceFilter(label="Nature", choices=Kind, widget=CHECKBOXES)

    class Meta:
        model = Agreement
        fields: list[str] = []

    def only_running(self, rows, name, value):
        return rows.in_force() if value else rows

    def only_due(self, rows, name, value):
        return (
            rows.filter(pk__in=[agreement.pk for agreement in Agreement.objects.to_renew()])
            if value
            else rows
        )


def get_decision_meeting(agreement):
    return agreement.decision.item.meeting if agreement.decision else None


class AgreementViewSet(RecordViewSet):
    model = Agreement
    icon = "doc-full"
    add_label = "Ajouter une convention"
    add_view_class = AgreementCreateView
    inspect_view_class = AgreementDetailView
    delete_enabled = True
    filterset_class = AgreementFilterSet
    select_related = ("organisation", "person", "renewal")
    search_fields = ("title", "other_parties", "organisation__search_text", "person__search_text")
    transitions = (RenewAgreementView, EndAgreementView)
    extra_views = child_tables.CHILD_ROW_ROUTES
    edit_handler = ObjectList(
        [
            FieldPanel("title"),
            FieldPanel("organisation"),
            FieldPanel("other_parties"),
            FieldPanel("person", widget=person_chooser.widget_class),
            *map(FieldPanel, ("purpose", "procedure", "amount", "project", "public")),
            MultiFieldPanel([FieldPanel("decision"), FieldPanel("decided_by")], heading="Décision"),
            MultiFieldPanel(
                [
                    FieldRowPanel(list(map(FieldPanel, ("signed_on", "start_on", "last_on")))),
                    *map(FieldPanel, ("renews_tacitly", "notice_months", "owner")),
                ],
                heading="Durée",
            ),
        ],
        base_form_class=AgreementForm,
    )
    list_display = [
        "title",
        Column("get_kind_display", label="Nature", sort_key="kind", classname="bo-wide"),
        Column("parties", label="Partenaire", classname="bo-wide"),
        AbsoluteDateColumn("ends_on", label="Jusqu’au", sort_key="last_on"),
        StatusColumn(
            "status_display",
            label="Statut",
            width="9rem",
            tone=get_agreement_tone,
        ),
    ]
    export = [
        ("Intitulé", "title"),
        ("Nature", "get_kind_display"),
        ("Partenaire", "parties"),
        ("Montant", "amount"),
        ("À partir du", "start_on"),
        ("Jusqu’au", "ends_on"),
        ("Statut", "status_display"),
    ]
    sections = [
        (
            "Contenu",
            [
                "organisation",
                "other_parties",
                ("Personne", "person"),
                "purpose",
                "procedure",
                ("Montant", "amount_display"),
                "project",
                "decision",
                ("Prise par", get_decision_meeting),
                ("Décision", "decided_by"),
                ("Sur le site", lambda agreement: agreement.public or ""),
            ],
        ),
        (
            "Durée",
            [
                "signed_on",
                "start_on",
                ("Jusqu’au", "ends_on"),
                ("Reconduction tacite", "renews_tacitly"),
                "owner",
                "renews",
                ("Renouvelée par", lambda agreement: getattr(agreement, "renewal", None)),
            ],
        ),
    ]

    def get_child_tables(self, agreement):
        return [child_tables.build_attachments_table("Texte, avenants, fiches de suivi")]


agreement_viewset = AgreementViewSet()
