"""Back-office views for drafting the yearly report: chapters and their status, finances and annexes."""

from datetime import datetime

from django import forms
from django.core.exceptions import BadRequest, PermissionDenied
from django.db.models import Model, OuterRef, Subquery
from django.forms import BaseForm
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import View
from wagtail.admin.panels import FieldRowPanel, HelpPanel, InlinePanel

from association.people.models import User
from cms.backoffice.display import AbsoluteDateColumn, Tone, link, status_tag
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.uploaded_documents import DocumentField
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.editing import RecordEditView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection, get_transition_buttons
from cms.backoffice.viewsets import RecordViewSet
from cms.core import shared_cache
from cms.core.french import format_count, french_date, french_time
from cms.core.rich_text import html_to_text
from cms.forms.concurrent_edits import track_edits
from observatory.indicators.backoffice.actions import year_field
from observatory.indicators.figures import IndicatorFigure
from observatory.indicators.services import store_readings
from observatory.models import Chapter, Edition, Report
from observatory.reports import drafts, rendering, rules
from observatory.reports.backoffice import figure_editor, highlights, plan
from observatory.reports.backoffice.editions import build_edition_sections, edition_viewset
from observatory.reports.content import EditionContent
from observatory.reports.downloads import download_document
from observatory.reports.services.reports import (
    attach_annex,
    check_has_annexes,
    detach_annex,
    save_chapter,
)


class ReportYearForm(forms.Form):
    year = year_field()


class CreateReportView(ActionView):
    label = "Créer un rapport"
    permission_required = "add"
    form_class = ReportYearForm
    consequences = [
        "Un premier brouillon complet est rédigé : textes, chiffres clés, graphiques, cartes, projets, "
        "référentiels, groupes et formations de l’année. Rien n’est publié à cette étape.",
        "Il suit le plan du rapport précédent, s’il y en a un. Vous pourrez modifier ce plan.",
    ]

    def perform(self, data):
        return drafts.draft_report(user=self.request.user, **data)


class ChapterForm(forms.Form):
    owner = forms.ModelChoiceField(
        User.objects.filter(is_active=True, groups__isnull=False).distinct().order_by("last_name"),
        label="Confié à", required=False,
        help_text="Cette personne est prévenue, et peut écrire ce chapitre.",
    )  # fmt: skip
    due_on = DatePickerField("Échéance", required=False)

    def __init__(self, *args, **kwargs):
        """Add the text field, whose editor cannot be built before Wagtail has loaded its hooks."""
        super().__init__(*args, **kwargs)
        text = Chapter._meta.get_field("text").formfield(
            help_text="Pour insérer un chiffre, cliquez dessus dans « Chiffres à citer » : il restera à jour."
        )
        text.widget.options["ariaLabel"] = text.label
        illustrations = Chapter._meta.get_field("illustrations").formfield(
            help_text="Ils sont imprimés après le texte, sauf une image d’une collection privée. Un tableau "
            "prend la présentation du rapport : la première ligne sert de titres, sans gras ni fusion."
        )
        self.fields = {"text": text, "illustrations": illustrations} | self.fields

    def full_clean(self) -> None:
        """Validate the form. Raise BadRequest for blocks that the editor would never send."""
        try:
            super().full_clean()
        except KeyError, ValueError:
            raise BadRequest("Illustrations that cannot be read.") from None


class EditChapterView(ActionView):
    """The chapter editor, open to report editors and to the chapter's owner whatever their role."""

    label = "Écrire un chapitre"
    button_label = "Enregistrer et vérifier"
    form_class = ChapterForm
    template_name = "observatory/reports/backoffice/chapter.html"
    edits_record = True

    def get_edited_record(self, form: BaseForm) -> Model | None:
        return self.chapter.report

    def dispatch(self, request, *args, **kwargs):
        self.keeps = self.user_has_permission("change")
        chapters = Chapter.objects.select_related("report")
        if not (self.keeps or chapters.filter(pk=kwargs["pk"], owner=request.user).exists()):
            raise PermissionDenied
        self.chapter = get_object_or_404(chapters, pk=kwargs["pk"])
        self.content = EditionContent(Edition.Kind.REPORT, self.chapter.report.year)
        previous = chapters.filter(report__year=self.content.year - 1, topic=self.chapter.topic).first()
        self.previous_text = previous.text if previous else ""
        return super().dispatch(request, *args, **kwargs)

    def get_page_title(self):
        return str(self.chapter)

    def get_page_subtitle(self):
        return str(self.chapter.report)

    def get_breadcrumbs_items(self):
        report = [{"url": self.get_back_url(), "label": str(self.chapter.report)}] if self.keeps else []
        return [*self.breadcrumbs_items, *report, {"url": "", "label": str(self.chapter)}]

    def get_back_url(self):
        return self.chapter.report.get_backoffice_url() if self.keeps else reverse("wagtailadmin_home")

    def get_detail_url(self, record):
        return record.get_backoffice_url()

    def get_initial(self):
        chapter = self.chapter
        return {
            "text": figure_editor.show_figures(self.content.get_text(chapter), self.content.by_code),
            "illustrations": chapter.illustrations,
            "owner": chapter.owner,
            "due_on": chapter.due_on,
        }

    def get_form(self):
        form = super().get_form()
        if not self.keeps:
            del form.fields["owner"], form.fields["due_on"]
        if "reprendre" in self.request.GET and not form.is_bound:
            track_edits(form)  # Last year's text then counts as this person's change.
            form["text"].initial = figure_editor.show_figures(self.previous_text, self.content.by_code)
        return form

    def perform(self, data):
        data["text"] = figure_editor.restore_placeholders(data["text"])
        save_chapter(chapter=self.chapter, user=self.request.user, **data)
        return self.chapter

    def get_value_url(self, figure: IndicatorFigure) -> str:
        """Return the URL of the form that records a figure, or "" if the author may not use it."""
        if not self.request.user.has_perm("observatory.change_indicator"):
            return ""
        query = {"annee": str(figure.year), "next": self.chapter.get_backoffice_url()}
        return reverse("indicator:valeur", args=[figure.indicator.pk], query=query)

    def get_context_data(self, **kwargs):
        chapter = self.chapter
        content = self.content
        known = [figure for figure in content.by_code.values() if figure["value"]]
        chapter_figures = [figure for figure in content.get_topic_figures(chapter.topic) if figure in known]
        earlier = self.previous_text
        if earlier:
            earlier = EditionContent(Edition.Kind.REPORT, content.year - 1).render_text(earlier)
        return super().get_context_data(**kwargs) | {
            "label": str(chapter),
            "chapter": chapter,
            "objections": content.get_chapter_problems(chapter),
            "preview": content.render_text(content.get_text(chapter)),
            "earlier": earlier,
            "typed": rules.find_hardcoded_numbers(chapter.text),
            "is_stale": bool(chapter.text) and html_to_text(self.previous_text) == html_to_text(chapter.text),
            "figures": chapter_figures,
            "missing": [
                (figure, figure.explain_missing(), self.get_value_url(figure))
                for figure in drafts.get_missing_figures(chapter, content)
            ],
            "others": [figure for figure in known if figure not in chapter_figures],
            "highlights": [item for item in content.highlights if item.topic == chapter.topic],
        }


class AnnexForm(forms.Form):
    title = forms.CharField(
        label="Titre",
        max_length=160,
        help_text="« Comptes annuels », « Rapport du commissaire aux comptes ».",
    )
    file = DocumentField(label="Fichier PDF")

    def clean_file(self):
        if not self.cleaned_data["file"].name.endswith(".pdf"):
            raise forms.ValidationError("L’annexe doit être un fichier PDF.")
        return self.cleaned_data["file"]


class AttachAnnexView(TransitionView):
    slug = "joindre"
    label = "Joindre une annexe"
    icon = "doc-full"
    form_class = AnnexForm
    service = staticmethod(attach_annex)
    service_argument = "report"
    consequences = ["L’annexe sera publiée avec la prochaine version du rapport."]


class DetachAnnexView(TransitionView):
    slug = "detacher"
    label = "Retirer une annexe"
    icon = "cross"
    guard = staticmethod(check_has_annexes)
    consequences = ["L’annexe reste jointe aux versions déjà validées."]

    def get_form(self):
        form = super().get_form()
        attached = self.object.annexes.filter(withdrawn=False)
        form.fields["annex"] = forms.ModelChoiceField(attached, label="Annexe", widget=forms.RadioSelect)
        return form

    def perform(self, data):
        detach_annex(user=self.request.user, **data)
        return self.object


class DraftFileView(PermissionCheckedMixin, View):
    model = None
    permission_required = "view"

    def get(self, request, pk):
        year = get_object_or_404(Report, pk=pk).year
        document = rendering.build_document(
            EditionContent(Edition.Kind.REPORT, year).serialize(), "Brouillon"
        )
        return download_document(document, f"brouillon-{year}", as_word="word" in request.GET)


class ReportDetailView(RecordInspectView):
    def get(self, request, *args, **kwargs):
        if "actualiser" in request.GET:
            store_readings(self.object.year, self.object.year - 1)
            return redirect(request.path)
        return super().get(request, *args, **kwargs)

    @cached_property
    def content(self):
        """The content, with the figures that the worker stored. Drafts and versions compute their own."""
        content, times = self.load_content()
        self.computed_at = min(filter(None, times), default=None)
        if self.computed_at:
            key = f"report.figures.{self.object.year}.{times}"
            content.by_code = shared_cache.cached(key, lambda: self.load_content()[0].by_code)
        return content

    def load_content(self) -> tuple[EditionContent, list[datetime | None]]:
        """Return a new content, and when the figures of its year and of the previous one were stored."""
        content = EditionContent(Edition.Kind.REPORT, self.object.year)
        return content, [year.reuse_stored() for year in (content.figures.now, content.figures.before)]

    @cached_property
    def edition(self) -> Edition | None:
        """The latest validated version of the report."""
        editions = Edition.objects.with_superseded().defer("content")
        return editions.filter(kind=Edition.Kind.REPORT, year=self.object.year).first()

    @property
    def header_buttons(self):
        return []

    def get_summary(self):
        chapters = self.content.chapters
        if edition := self.edition:
            published = f", publiée le {french_date(edition.published_on)}" if edition.published_on else ""
            return (
                f"Version {edition.number} validée le {french_date(edition.frozen_on)}{published}. Les "
                "chapitres ci-dessous ne servent plus qu’à préparer une correction."
            )
        return (
            f"{format_count(sum(bool(row.text and row.written_at) for row in chapters), 'chapitre écrit')} "
            f"sur {len(chapters)}. Les chiffres sont mis à jour automatiquement."
        )

    def get_notices(self):
        notices = [
            Notice(f"{problem.chapter} : {problem.text}" if problem.chapter else problem.text)
            for problem in self.content.get_problems()
        ]
        if self.computed_at:
            text = (
                f"Textes vérifiés avec les chiffres de {french_time(self.computed_at)}, recalculés chaque "
                "heure. Le brouillon et la validation prennent toujours ceux de l’instant."
            )
            notices.append(Notice(text, "info", ("Actualiser", f"{self.request.path}?actualiser=1")))
        return notices

    def get_action_buttons(self):
        report = self.object
        links = [
            ("Lire le brouillon (PDF)", "view", reverse("report:draft", args=[report.pk])),
            ("Télécharger (Word)", "download", reverse("report:draft", args=[report.pk], query={"word": 1})),
            ("Saisir le budget et les comptes", "edit", reverse("report:edit", args=[report.pk])),
            (
                "Valider une version corrigée" if self.edition else "Valider la version définitive",
                "lock",
                reverse("edition:freeze", args=[Edition.Kind.REPORT, report.year]),
            ),
        ]
        if self.edition:
            links.append(
                (
                    "Lire la version validée (PDF)",
                    "doc-full",
                    reverse("edition:file", args=[self.edition.pk, "pdf"]),
                )
            )
        _, _, primary_url = links[-1]
        actions = [
            {
                "label": label,
                "icon": icon,
                "url": url,
                "is_destructive": False,
                "is_primary": url == primary_url,
            }
            for label, icon, url in links
        ]
        latest = (
            get_transition_buttons(edition_viewset, self.edition, self.request.user) if self.edition else []
        )
        next_steps = [action for action in latest if action["is_primary"]]
        return [*next_steps, *actions[:3], *super().get_action_buttons(), *actions[3:]]

    def get_chapter_status(self, chapter: Chapter) -> str:
        if self.content.get_chapter_problems(chapter):
            return status_tag("À corriger", Tone.DANGER)
        if not (chapter.text and chapter.written_at):
            return status_tag("Texte proposé, à relire" if chapter.text else "Texte à écrire", Tone.WARNING)
        provisional = any(figure["provisional"] for figure in self.content.get_topic_figures(chapter.topic))
        note = ", chiffres provisoires" if provisional else ""
        return status_tag(f"Écrit le {french_date(chapter.written_at, 'j F')}{note}", Tone.SUCCESS)

    def count_known_figures(self, chapter: Chapter) -> str:
        figures = self.content.get_topic_figures(chapter.topic)
        known = [figure for figure in figures if figure["value"]]
        return f"{len(known)} sur {len(figures)}" if figures else ""

    def get_plan_link(self, chapter: Chapter, label: str) -> str:
        if not self.user_has_permission("change"):
            return ""
        return link(label, reverse("report:arrange_chapter", args=[chapter.pk]))

    def get_sections(self):
        content = self.content
        year = self.object.year
        chapters = [
            [
                link(record, record.get_backoffice_url()),
                self.get_chapter_status(record),
                self.count_known_figures(record),
                record.owner or "",
                french_date(record.due_on, "j F"),
                self.get_plan_link(record, "Modifier"),
            ]
            for record in content.chapters
        ]
        left_out = [
            [
                link(record, record.get_backoffice_url()),
                status_tag("Retiré du rapport", Tone.NEUTRAL),
                "",
                "",
                "",
                self.get_plan_link(record, "Remettre"),
            ]
            for record in content.plan
            if not record.is_included
        ]
        titles = highlights.get_chapter_titles(content.plan)
        highlight_rows = [
            [
                link(record, reverse("report:highlight", args=[record.pk])),
                titles.get(record.topic, ""),
                french_date(record.on, "j F"),
            ]
            for record in content.highlights
        ]
        annexes = [[record.title] for record in self.object.annexes.all() if not record.withdrawn]
        return [
            TableSection(
                "Chapitres",
                ["Chapitre", "Statut", "Chiffres connus", "Confié à", "Échéance", "Titre et place"],
                [*chapters, *left_out],
                add_link=("Ajouter un chapitre", reverse("report:add_chapter", args=[self.object.pk])),
            ),
            TableSection(
                "Faits marquants",
                ["Fait marquant", "Chapitre", "Date"],
                highlight_rows,
                "Aucun.",
                add_link=("Ajouter un fait marquant", reverse("report:new_highlight", query={"annee": year})),
            ),
            TableSection("Annexes", ["Titre"], annexes, "Aucune."),
            *build_edition_sections(content, self.request.user),
        ]


class EditFinancesView(RecordEditView):
    page_title = "Budget et comptes"

    def get_breadcrumbs_items(self) -> list[dict]:
        return [*super().get_breadcrumbs_items()[:-1], {"url": "", "label": self.page_title}]


class ReportViewSet(RecordViewSet):
    model = Report
    icon = "doc-full"
    add_label = CreateReportView.label
    add_view_class = CreateReportView
    inspect_view_class = ReportDetailView
    edit_view_class = EditFinancesView
    panels = [
        HelpPanel(template="observatory/reports/backoffice/totals.html", heading="Totaux enregistrés"),
        InlinePanel(
            "finances",
            heading="Budget, comptes et subventions",
            label="Ligne",
            panels=[FieldRowPanel(["kind", "label"]), FieldRowPanel(["budget", "actual"])],
        ),
        "legal_basis",
    ]
    list_display = [
        "__str__",
        AbsoluteDateColumn("frozen_on", label="Validé le"),
        AbsoluteDateColumn("published_on", label="Publié le"),
    ]
    export = [("Rapport", str), ("Validé le", "frozen_on"), ("Publié le", "published_on")]
    transitions = (AttachAnnexView, DetachAnnexView)
    extra_views = (
        ("chapitre/<int:pk>/", EditChapterView, "chapter"),
        ("plan/<int:pk>/", plan.ArrangeChapterView, "arrange_chapter"),
        ("nouveau-chapitre/<int:pk>/", plan.AddChapterView, "add_chapter"),
        ("brouillon/<int:pk>/", DraftFileView, "draft"),
        ("fait/", highlights.EditHighlightView, "new_highlight"),
        ("fait/<int:pk>/", highlights.EditHighlightView, "highlight"),
    )

    def get_queryset(self, request):
        editions = Edition.objects.filter(kind=Edition.Kind.REPORT, year=OuterRef("year"))
        return Report.objects.prefetch_related("annexes").annotate(
            frozen_on=Subquery(editions.values("frozen_on")[:1]),
            published_on=Subquery(editions.published().values("published_on")[:1]),
        )


report_viewset = ReportViewSet()
