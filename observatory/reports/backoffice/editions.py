"""The actions on editions, and the sections that list them on the page of a report or on the dashboard."""

import re
from collections.abc import Iterable

from django import forms
from django.db.models import Q
from django.http import Http404
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html_join
from django.utils.safestring import mark_safe
from django.views.generic import View
from wagtail.admin.admin_url_finder import ModelAdminURLFinder, register_admin_url_finder

from association.people.models import User
from cms.backoffice.action_viewsets import ActionViewSet
from cms.backoffice.display import Tone, display_value, link, status_tag
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import (
    CollapsedTableSection,
    TableSection,
    get_transition_buttons,
)
from cms.core.french import format_count, french_date
from cms.documents import exports
from observatory.indicators.services import FIRST_YEAR, store_yearly_values
from observatory.models import Edition, EditionDelivery, ObservatoryPage, Report
from observatory.reports import rendering
from observatory.reports.content import EditionContent, get_changes_since
from observatory.reports.downloads import download_document, download_edition_file
from observatory.reports.services.deliveries import (
    check_can_send,
    get_pending_member_recipients,
    send_edition,
)
from observatory.reports.services.editions import (
    approve_edition,
    check_can_publish,
    check_is_published,
    check_is_report,
    freeze_edition,
    get_content_digest,
    get_eligible_resolutions,
    set_published,
)

SENDING_COLUMNS = ["À", "Destinataire", "Adresse", "Date", "Statut"]
VERSIONS_TAB = "Versions"


class FreezeEditionForm(forms.Form):
    reason = forms.CharField(
        label="Corrections apportées",
        max_length=300,
        required=False,
        help_text="Ce texte est publié avec la nouvelle version.",
    )
    accepted = forms.BooleanField(label="J’ai lu ces remarques et je valide cette version", required=False)
    displayed_version = forms.CharField(widget=forms.HiddenInput)


class FreezeEditionView(ActionView):
    label = "Valider la version définitive"
    icon = "lock"
    permission_required = "add"
    form_class = FreezeEditionForm
    template_name = "observatory/reports/backoffice/freeze.html"
    success_message = "la version définitive est validée. Relisez son PDF, puis publiez-la."
    consequences = [
        "Les textes et les chiffres sont figés dans un PDF. Toute correction nécessitera une nouvelle "
        "version.",
        "Rien n’est encore publié ni envoyé.",
    ]

    @cached_property
    def content(self):
        kind = self.kwargs["kind"]
        year = self.kwargs["year"]
        if kind not in Edition.Kind.values or not FIRST_YEAR < year <= 2100:
            raise Http404
        if kind == Edition.Kind.REPORT:
            get_object_or_404(Report, year=year)
        if self.request.method == "POST":  # The curves to freeze must not be those of an hour ago.
            store_yearly_values(Q(headline=True) | Q(targets__year=year))
        return EditionContent(kind, year)

    @cached_property
    def problems(self):
        return self.content.get_problems()

    def get_page_subtitle(self):
        return f"{Edition.Kind(self.content.kind).label} {self.content.year}"

    def get_back_url(self):
        report = self.content.report
        return (
            report.get_backoffice_url()
            if report
            else reverse("observatory_dashboard", query={"annee": self.content.year})
        )

    def get_initial(self):
        return {"displayed_version": get_content_digest(self.content.serialize())}

    def get_form(self):
        form = super().get_form()
        if not self.problems:
            del form.fields["accepted"]
        if not Edition.objects.published().filter(kind=self.content.kind, year=self.content.year).exists():
            del form.fields["reason"]
        return form

    def form_invalid(self, form):
        form.data = form.data.copy()
        form.data["displayed_version"] = form.initial["displayed_version"]
        return super().form_invalid(form)

    def perform(self, data):
        return freeze_edition(kind=self.content.kind, year=self.content.year, user=self.request.user, **data)


class ResolutionChoiceField(forms.ModelChoiceField):
    def label_from_instance(self, resolution):
        meeting = resolution.item.meeting
        return f"{meeting.body.short_name or meeting.body}, {meeting.day:%d/%m/%Y} : {resolution}"


class EditionActionView(TransitionView):
    service_argument = "edition"


class ApproveEditionView(EditionActionView):
    slug = "approuver"
    label = "Associer la délibération"
    icon = "check"
    service = staticmethod(approve_edition)
    guard = staticmethod(check_is_report)
    consequences = [
        "L’instance et la date du vote seront indiquées sur le site, et dans le PDF si cette version n’est "
        "ni publiée ni envoyée."
    ]

    def get_form(self):
        form = super().get_form()
        form.fields["resolution"] = ResolutionChoiceField(
            get_eligible_resolutions(self.object),
            label="Résolution adoptée",
            required=False,
            empty_label="Aucune",
            initial=self.object.resolution,
            help_text=f"Résolutions de l’assemblée et du conseil, depuis {self.object.year + 1}.",
        )
        return form


class PublishEditionView(EditionActionView):
    slug = "publier"
    label = "Publier"
    icon = "globe"
    is_primary = True
    guard = staticmethod(check_can_publish)
    success_message = "la version est publiée."

    def get_consequences(self):
        edition = self.object
        consequences = [
            "Cette version sera publique, avec son PDF, ses chiffres et ses annexes. Aucun e-mail "
            "n’est envoyé."
        ]
        if edition.kind == Edition.Kind.REPORT and not edition.resolution_id:
            consequences.append(
                "Elle sera signalée comme non approuvée tant que la délibération n’est pas associée."
            )
        return consequences if ObservatoryPage.address() else [*consequences, ObservatoryPage.OFFLINE]

    def perform(self, data):
        set_published(edition=self.object, published=self.object.published_on is None, user=self.request.user)
        return self.object


class WithdrawEditionView(PublishEditionView):
    slug = "retirer"
    label = "Retirer du site"
    icon = "cross"
    is_primary = False
    is_destructive = True
    guard = staticmethod(check_is_published)
    success_message = "la version est retirée du site."

    def get_consequences(self):
        return [
            "Les liens déjà envoyés ne fonctionneront plus. Pour corriger une erreur, validez plutôt une "
            "nouvelle version."
        ]


class SendEditionForm(forms.Form):
    members = forms.BooleanField(label="Aux membres", required=False, initial=True)
    authorities = forms.CharField(
        label="À l’ARS, à l’INCa", max_length=2000, required=False, widget=forms.Textarea({"rows": 2}),
        help_text="Une adresse e-mail par ligne. Le PDF leur est joint.",
    )  # fmt: skip

    def clean_authorities(self):
        return [
            forms.EmailField(max_length=254).clean(email).lower()
            for email in re.findall(r"[^\s,;]+", self.cleaned_data["authorities"])
        ]


class SendEditionView(EditionActionView):
    slug = "envoyer"
    label = "Envoyer"
    icon = "mail"
    form_class = SendEditionForm
    service = staticmethod(send_edition)
    guard = staticmethod(check_can_send)
    success_message = "les e-mails sont en cours d’envoi. Leur statut est indiqué sur cette page."

    @classmethod
    def is_next_step(cls, edition):
        return not edition.deliveries.exclude(to=EditionDelivery.RecipientType.REQUEST).exists()

    def get_initial(self):
        deliveries = EditionDelivery.objects.filter(to=EditionDelivery.RecipientType.AUTHORITY)
        last = deliveries.last()
        last_deliveries = deliveries.filter(edition=last.edition_id) if last else ()
        return {"authorities": "\n".join(delivery.address for delivery in last_deliveries)}

    def get_consequences(self):
        recipients = list(get_pending_member_recipients(self.object).values())
        unreachable = recipients.count(None)
        consequences = [
            f"Envoi à {format_count(len(recipients) - unreachable, 'membre')}. Personne ne "
            "reçoit deux fois la même version."
        ]
        if unreachable:
            consequences.append(f"Sans adresse e-mail : {format_count(unreachable, 'membre')}.")
        return consequences


class EditionFileView(PermissionCheckedMixin, View):
    """The download of one file of an edition, or of its delivery log as CSV."""

    viewset = model = index_url_name = None  # The viewset passes them to as_view().
    permission_required = "view"

    def get(self, request, pk, what):
        edition = get_object_or_404(Edition, pk=pk)
        if what == "envois":
            return exports.spreadsheet_response(
                "csv",
                f"envois-{edition.kind}-{edition.year}",
                SENDING_COLUMNS,
                get_delivery_rows(edition),
                in_memory=True,
            )
        if what == "docx":
            document = rendering.build_document(edition.content, edition.reference, edition.approval)
            return download_document(document, f"{edition.kind}-{edition.year}", as_word=True)
        return download_edition_file(edition, what)


def get_delivery_rows(edition: Edition) -> list[list[str]]:
    """Return one row per delivery of an edition, in the order of SENDING_COLUMNS."""
    deliveries = edition.deliveries.select_related("organisation", "message").defer(
        "message__text", "message__html"
    )
    return [
        [
            delivery.get_to_display(),
            str(delivery.organisation or delivery.name),
            delivery.address,
            french_date(delivery.asked_on),
            delivery.status_display,
        ]
        for delivery in deliveries
    ]


def format_links(links: Iterable[tuple[str, str]]) -> str:
    return format_html_join(mark_safe("<br>"), "{}", ((link(*item),) for item in links))


def format_file_links(edition: Edition) -> str:
    files = {"pdf": "PDF", "docx": "Word", "csv": "Chiffres (CSV)"}
    for rank, annex in enumerate(edition.content["annexes"], start=1):
        files[f"annexe-{rank}"] = annex["title"]
    links = [(label, reverse("edition:file", args=[edition.pk, key])) for key, label in files.items()]
    if edition.published_on and (page_url := ObservatoryPage.address()):
        links.append(("Sur le site", f"{page_url}rapports/{edition.pk}/"))
    return format_links(links)


def format_edition_status(edition: Edition) -> str:
    if edition.superseded:
        return status_tag("Corrigée depuis", Tone.NEUTRAL)
    if edition.published_on:
        return status_tag(f"Publiée le {edition.published_on:%d/%m/%Y}", Tone.SUCCESS)
    return status_tag("À publier", Tone.WARNING)


def build_deliveries_section(edition: Edition) -> CollapsedTableSection:
    rows = get_delivery_rows(edition)
    delivered_count = sum(row[-1].startswith("Remis") for row in rows)
    heading = f"Envois de la version {edition.number} : {delivered_count} remis sur {len(rows)}"
    return CollapsedTableSection(heading, SENDING_COLUMNS, rows, tab=VERSIONS_TAB)


def build_edition_sections(content: EditionContent, user: User) -> list[TableSection]:
    """List the editions of a report or a dashboard, the figures that changed since, and their deliveries."""
    rows = []
    details = []
    for edition in Edition.objects.with_superseded().filter(kind=content.kind, year=content.year):
        buttons = get_transition_buttons(edition_viewset, edition, user)
        actions = [(button["label"], button["url"]) for button in buttons]
        changes = [] if edition.superseded else get_changes_since(edition, content)
        if changes:
            heading = f"Chiffres modifiés depuis la version {edition.number}"
            columns = ["Indicateur", "Valeur validée", "Valeur actuelle"]
            details.append(TableSection(heading, columns, changes, tab=VERSIONS_TAB))
        deliveries = build_deliveries_section(edition)
        if deliveries.rows:
            details.append(deliveries)
            actions.append(("Preuve des envois (CSV)", reverse("edition:file", args=[edition.pk, "envois"])))
        rows.append(
            [
                edition.reference,
                format_edition_status(edition),
                display_value(f"{french_date(edition.frozen_on)}\n{edition.frozen_by or ''}"),
                edition.approval,
                format_file_links(edition),
                format_links(actions),
            ]
        )
    headings = ["Version", "Statut", "Validée le", "Approuvée par", "Documents", "Actions"]
    return [TableSection(VERSIONS_TAB, headings, rows, "Aucune version validée."), *details]


class EditionURLFinder(ModelAdminURLFinder):
    def construct_edit_url(self, instance):
        return instance.get_backoffice_url()


register_admin_url_finder(Edition, EditionURLFinder)


class EditionViewSet(ActionViewSet):
    """The actions and files of editions, which are listed on the page of their report or on the dashboard."""

    name = "edition"
    model = Edition
    index_url_name = "report:index"
    transitions = (PublishEditionView, SendEditionView, ApproveEditionView, WithdrawEditionView)
    extra_views = (
        ("arreter/<slug:kind>/<int:year>/", FreezeEditionView, "freeze"),
        ("fichier/<int:pk>/<slug:what>/", EditionFileView, "file"),
    )

    def get_queryset(self, request):
        return Edition.objects.with_superseded()


edition_viewset = EditionViewSet()
