"""Back-office views for report editions: freezing, approval, publication, sending and changed figures."""

import re

from django import forms
from django.http import Http404
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html_join
from django.views.generic import View
from wagtail.admin.views.generic import PermissionCheckedMixin

from cms.backoffice.display import link
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import CollapsedTableSection, Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_count, french_date
from cms.documents import exports
from observatory.indicators.services import FIRST_YEAR
from observatory.models import Edition, EditionDelivery, ObservatoryPage, Report
from observatory.reports import rendering
from observatory.reports.content import EditionContent, get_changes_since
from observatory.reports.downloads import download_document, download_edition_file
from observatory.reports.services.deliveries import get_pending_member_recipients, send_edition
from observatory.reports.services.editions import (
    approve_edition,
    freeze_edition,
    get_content_digest,
    get_eligible_resolutions,
    set_published,
)

SENDING_COLUMNS = ["À", "Destinataire", "Adresse", "Date", "Statut"]
HEADING_BY_RECIPIENT_TYPE = {
    EditionDelivery.RecipientType.MEMBER: "Membres",
    EditionDelivery.RecipientType.AUTHORITY: "ARS et INCa",
    EditionDelivery.RecipientType.REQUEST: "Demandes",
}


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
    label, icon = "Valider la version définitive", "lock"
    permission_required = "add"
    form_class = FreezeEditionForm
    template_name = "backoffice/observatory/freeze.html"
    success_message = "la version définitive est validée. Relisez son PDF, puis publiez-la."
    consequences = [
        "Les textes et les chiffres sont figés dans un PDF. Toute correction nécessitera une nouvelle "
        "version.",
        "Rien n’est encore publié ni envoyé.",
    ]

    @cached_property
    def content(self):
        kind, year = self.kwargs["kind"], self.kwargs["year"]
        if kind not in Edition.Kind.values or not FIRST_YEAR < year <= 2100:
            raise Http404
        if kind == Edition.Kind.REPORT:
            get_object_or_404(Report, year=year)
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
        return f"{meeting.body.short_name or meeting.body}, {meeting.starts_at:%d/%m/%Y} : {resolution}"


class ApproveEditionView(TransitionView):
    slug, label, icon = "approuver", "Associer la délibération", "check"
    service, service_argument = staticmethod(approve_edition), "edition"
    consequences = [
        "L’instance et la date du vote seront indiquées sur le site, et dans le PDF si cette version n’est "
        "ni publiée ni envoyée."
    ]

    @classmethod
    def is_possible(cls, edition):
        return edition.kind == Edition.Kind.REPORT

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


class PublishEditionView(TransitionView):
    slug, label, icon, is_primary = "publier", "Publier", "globe", True
    success_message = "la version est publiée."

    @classmethod
    def is_possible(cls, edition):
        return edition.published_on is None and not edition.superseded

    def get_consequences(self):
        edition, consequences = (
            self.object,
            [
                "Cette version sera publique, avec son PDF, ses chiffres et ses annexes. Aucun e-mail "
                "n’est envoyé."
            ],
        )
        if edition.kind == Edition.Kind.REPORT and not edition.resolution_id:
            consequences.append(
                "Elle sera signalée comme non approuvée tant que la délibération n’est pas associée."
            )
        return consequences if ObservatoryPage.address() else [*consequences, ObservatoryPage.OFFLINE]

    def perform(self, data):
        set_published(edition=self.object, published=self.object.published_on is None, user=self.request.user)
        return self.object


class WithdrawEditionView(PublishEditionView):
    slug, label, icon, is_primary, is_destructive = "retirer", "Retirer du site", "cross", False, True
    success_message = "la version est retirée du site."

    @classmethod
    def is_possible(cls, edition):
        return edition.published_on is not None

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


class SendEditionView(TransitionView):
    slug, label, icon, is_primary = "envoyer", "Envoyer", "mail", True
    form_class = SendEditionForm
    service, service_argument = staticmethod(send_edition), "edition"
    success_message = "les e-mails sont en cours d’envoi. Leur statut est indiqué sur cette page."

    @classmethod
    def is_possible(cls, edition):
        return edition.published_on is not None and not edition.superseded

    def get_initial(self):
        last = EditionDelivery.objects.filter(to=EditionDelivery.RecipientType.AUTHORITY).last()
        last_deliveries = (
            EditionDelivery.objects.filter(
                to=EditionDelivery.RecipientType.AUTHORITY, edition=last.edition_id
            )
            if last
            else ()
        )
        return {"authorities": "\n".join(delivery.address for delivery in last_deliveries)}

    def get_consequences(self):
        recipients = list(get_pending_member_recipients(self.object).values())
        summary_note = (
            ", chacun avec sa page « Votre année dans le réseau »"
            if self.object.kind == Edition.Kind.REPORT
            else ""
        )
        consequences = [
            f"Envoi à {format_count(sum(map(bool, recipients)), 'membre')}{summary_note}. Personne ne "
            "reçoit deux fois la même version."
        ]
        return consequences + (
            [f"Sans adresse e-mail : {format_count(recipients.count(None), 'membre')}."]
            if None in recipients
            else []
        )


class EditionFileView(PermissionCheckedMixin, View):
    """The download of one file of an edition, or of its delivery log as CSV."""

    model = None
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
        "page", "message__text", "message__html"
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


class EditionDetailView(RecordInspectView):
    @cached_property
    def moves(self):
        """The figures and tables that changed since freezing, as (name, frozen value, current value)."""
        return [] if self.object.superseded else get_changes_since(self.object)

    def get_summary(self):
        edition = self.object
        return (
            f"Publiée le {french_date(edition.published_on)}"
            if edition.published_on
            else "Validée, non publiée"
        )

    def get_notices(self):
        if self.object.superseded:
            return [Notice("Une version plus récente corrige celle-ci.", "info")]
        if not self.object.deliveries.exists() and (earlier := self.get_earlier_sent_edition()):
            return [
                Notice(
                    f"La version {earlier.number} a été envoyée. Pensez à envoyer aussi celle-ci après sa "
                    "publication."
                )
            ]
        return (
            [
                Notice(
                    "Des chiffres ont changé depuis la validation (voir ci-dessous). Cette version n’est "
                    "pas modifiée."
                )
            ]
            if self.moves
            else []
        )

    def get_earlier_sent_edition(self) -> Edition | None:
        edition = self.object
        earlier = Edition.objects.filter(kind=edition.kind, year=edition.year, number__lt=edition.number)
        return earlier.filter(deliveries__isnull=False).defer("content").first()

    def address(self, file_key: str) -> str:
        """Return the download URL of one file of the edition."""
        return reverse("edition:file", args=[self.object.pk, file_key])

    def get_sections(self):
        edition, sent = self.object, get_delivery_rows(self.object)
        files = [
            ("PDF", self.address("pdf")),
            ("Word", self.address("docx")),
            ("Chiffres (CSV)", self.address("csv")),
        ]
        files += [
            (item["title"], self.address(f"annexe-{rank}"))
            for rank, item in enumerate(edition.content["annexes"], start=1)
        ]
        if edition.published_on and (page_url := ObservatoryPage.address()):
            files.append(("Sur le site", f"{page_url}rapports/{edition.pk}/"))
        files += [("Preuve des envois (CSV)", self.address("envois"))] if sent else []
        links = format_html_join(" · ", "{}", ((link(*item),) for item in files))
        facts = [
            ("À lire", lambda item: links),
            "frozen_on",
            "frozen_by",
            "reason",
            ("Approuvée par", lambda item: item.approval),
        ]
        sections = [self.build_fields_section("Version", facts)]
        if self.moves:
            freeze_link = link(
                "Valider une version corrigée", reverse("edition:freeze", args=[edition.kind, edition.year])
            )
            sections.append(
                TableSection(
                    "Chiffres modifiés",
                    ["Indicateur", "Valeur validée", "Valeur actuelle"],
                    [*self.moves, (freeze_link, "", "")],
                )
            )
        for recipient_type in EditionDelivery.RecipientType:
            if rows := [row[1:] for row in sent if row[0] == recipient_type.label]:
                delivered_count = sum(row[-1].startswith("Remis") for row in rows)
                sections.append(
                    CollapsedTableSection(
                        f"{HEADING_BY_RECIPIENT_TYPE[recipient_type]} : "
                        f"{delivered_count} remis sur {len(rows)}",
                        SENDING_COLUMNS[1:],
                        rows,
                    )
                )
        return sections


class EditionViewSet(RecordViewSet):
    model = Edition
    icon = "lock"
    add_enabled = edit_enabled = False
    inspect_view_class = EditionDetailView
    form_fields = ()
    transitions = (PublishEditionView, SendEditionView, ApproveEditionView, WithdrawEditionView)
    extra_views = (
        ("arreter/<slug:kind>/<int:year>/", FreezeEditionView, "freeze"),
        ("fichier/<int:pk>/<slug:what>/", EditionFileView, "file"),
    )

    def get_url_name(self, view_name):
        """Send the links to the list to that of the reports, on whose pages the editions are listed."""
        return "report:index" if view_name == "index" else super().get_url_name(view_name)

    def get_urlpatterns(self):
        return [url for url in super().get_urlpatterns() if url.name not in ("index", "index_results")]

    def get_queryset(self, request):
        return Edition.objects.with_superseded()


edition_viewset = EditionViewSet()
