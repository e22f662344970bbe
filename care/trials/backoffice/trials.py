"""The list of trials, the page of one, its actions, and the tasks of the home page."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import django_filters
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button, HeaderButton

from association.organisations.models import TumourSite
from care.facilities.filters import build_facility_filter
from care.missing_sections import get_missing_section_notice
from care.models import HelpPage, Trial, TrialSite
from care.page_urls import get_public_page_url
from care.tones import get_recruitment_tone
from care.trials.backoffice.forms import NewTrialForm, SitesForm, TrialForm
from care.trials.backoffice.register import (
    ConfirmTrialsView,
    MatchSitesView,
    RegisterView,
    get_directory_settings,
)
from care.trials.rules import Phase, Recruitment
from care.trials.services import sites, trials
from cms.backoffice import dashboard
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, Tone, link_to_record, status_tag
from cms.backoffice.filters import checkbox_filter
from cms.backoffice.search import search_words
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_count, french_date

if TYPE_CHECKING:
    from association.people.models import User

CHANGE_PERMISSION = "care.change_trial"
STATE_TONES = {Trial.State.PUBLISHED.value: Tone.SUCCESS, Trial.State.TO_CONFIRM.value: Tone.WARNING}


def get_state_tone(trial: Trial) -> Tone:
    return Tone.WARNING if trial.awaits_section else STATE_TONES.get(trial.state, Tone.NEUTRAL)


def count_names_to_match() -> int:
    return TrialSite.objects.to_match().values("key").distinct().count()


def format_organs(trial: Trial) -> str:
    return " ; ".join(site.label for site in trial.tumour_sites.all())


class AddTrialView(ActionView):
    label = "Ajouter un essai"
    button_label = "Enregistrer et publier"
    permission_required = "add"
    form_class = NewTrialForm
    success_message = "l’essai est publié."

    def perform(self, data: dict[str, Any]) -> Trial:
        form: Any = self.form
        return trials.create_trial(
            trial=form.instance, tumour_sites=data["tumour_sites"], site=form.new_site, user=self.request.user
        )


class PublishView(TransitionView):
    slug = "publier"
    label = "Publier"
    is_primary = True
    allows_bulk = True
    service = staticmethod(trials.publish)
    service_argument = "trial"
    guard = staticmethod(trials.check_can_publish)
    success_message = "l’essai est publié."

    @classmethod
    def is_next_step(cls, record: Trial) -> bool:
        return record.state == Trial.State.TO_CONFIRM

    def get_consequences(self) -> list[str]:
        return [f"L’essai paraît sur le site, pour ces localisations : {format_organs(self.object)}."]


class HideView(TransitionView):
    slug = "retirer"
    label = "Retirer du site"
    icon = "cross"
    allows_bulk = True
    service = staticmethod(trials.hide)
    service_argument = "trial"
    guard = staticmethod(trials.check_can_hide)
    success_message = "l’essai n’est pas sur le site."
    consequences = (
        "L’essai n’est plus affiché, ni proposé à la confirmation. Vous pourrez le publier plus tard.",
    )


class UpdateSitesView(TransitionView):
    slug = "centres"
    label = "Mettre à jour les centres"
    button_label = "Enregistrer"
    icon = "edit"
    form_class = SitesForm
    template_name = "care/trials/backoffice/sites.html"
    edits_record = True
    success_message = "les centres sont à jour."

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"trial": self.object}

    def perform(self, data: dict[str, Any]) -> Trial:
        form: Any = self.form
        sites.update_sites(
            trial=self.object,
            changes=form.get_changes(),
            facilities=form.get_facilities(),
            new_site=form.new_site,
            removed_ids=form.removed_ids,
            user=self.request.user,
        )
        return self.object


def describe_local_status(site: TrialSite) -> str:
    if not site.local_status:
        return ""
    text = f"{site.get_local_status_display()}, le {french_date(site.local_status_on)}"
    if site.status == Recruitment.UNKNOWN and not site.shows_local_status:
        return f"{text} (à revérifier : le registre annonce l’arrêt d’un centre de cette commune)"
    return text if site.shows_local_status else f"{text} (le registre a annoncé l’arrêt depuis)"


def describe_local_facts(site: TrialSite) -> str:
    closure = f"Fermeture prévue le {french_date(site.closes_on)}" if site.closes_on else ""
    return ". ".join(filter(None, (describe_local_status(site), closure)))


def describe_phone(site: TrialSite) -> str:
    return (
        f"{site.unconfirmed_mobile} (portable, non publié)" if site.unconfirmed_mobile else site.contact_phone
    )


def describe_site(site: TrialSite) -> str:
    """Return a site as HTML, with the name that the register gives it if that is not its facility's."""
    if site.organisation is None:
        return str(site)
    facility = link_to_record(site.organisation, str(site))
    return format_html("{}<br><small>{}</small>", facility, site.name) if site.is_from_register else facility


class TrialDetailView(RecordInspectView):
    def get_summary(self) -> str:
        trial = self.object
        return f"{trial.publication} · {trial.status.label} dans la région · Source : {trial.source}"

    def get_notices(self) -> list[Notice]:
        trial = self.object
        notices = []
        if trial.awaits_section:
            notices.append(get_missing_section_notice(Trial.PAGE_MODEL, self.request.user))
        if trial.age_warning and trial.status != Recruitment.CLOSED:
            notices.append(Notice(trial.age_warning))
        button = (UpdateSitesView.label, reverse("trial:centres", args=[trial.pk]))
        unlisted = trial.sites.exclude(pk__in=TrialSite.objects.listed()).exclude(status=Recruitment.CLOSED)
        for site in unlisted.select_related("organisation"):
            text = f"{site} : l’établissement a fermé, et ce centre ne paraît pas sur le site."
            notices.append(Notice(text, button=button))
        if trial.is_from_register and any(site.has_old_local_status for site in trial.sites.all()):
            notices.append(
                Notice("Un recrutement appris sur place a plus de six mois : revérifiez-le.", button=button)
            )
        if not trial.tumour_sites.all():
            notices.append(Notice("Choisissez ses localisations, avec « Modifier », avant de le publier."))
        return notices

    @property
    def header_more_buttons(self) -> list[Button]:  # type: ignore[override]
        buttons = super().header_more_buttons
        page_url = get_public_page_url(HelpPage)
        if page_url and self.object.state == Trial.State.PUBLISHED:
            url = f"{page_url}essais/{self.object.pk}/"
            buttons.append(Button("Voir sur le site", url=url, icon_name="link-external", priority=5))
        return buttons

    def get_sections(self) -> list[Any]:
        rows = [
            [
                describe_site(site),
                status_tag(site.get_status_display(), get_recruitment_tone(site)),
                site.get_register_status_display(),
                describe_local_facts(site),
                describe_phone(site),
            ]
            for site in self.object.sites.all()
        ]
        headings = ["Centre", "Affiché", "Selon le registre", "Selon le réseau", "Téléphone"]
        table = TableSection("Centres de la région", headings, rows)
        if self.user_has_permission("change"):
            table.add_link = (UpdateSitesView.label, reverse("trial:centres", args=[self.object.pk]))
        return [table, *super().get_sections()]


class TrialIndexView(RecordIndexView):
    template_name = "care/trials/backoffice/index.html"

    @property
    def header_buttons(self) -> list[Button]:  # type: ignore[override]
        buttons = super().header_buttons
        if self.user_has_permission("change"):
            buttons.append(HeaderButton("Registre", url=reverse("trial:register"), icon_name="site"))
        return buttons

    def get_notices(self) -> list[Notice]:
        """Return what stands between the trials and the site, each with the screen that settles it."""
        if not self.user_has_permission("change"):
            return []
        register_button = ("Ouvrir le registre", reverse("trial:register"))
        notices = []
        if error := get_reading_error():
            notices.append(Notice(error, button=register_button))
        if not Trial.objects.exists():
            text = "Le registre ClinicalTrials.gov peut remplir cette liste, et la tenir à jour."
            return notices or [Notice(text, "info", register_button)]
        if count := Trial.objects.to_confirm().count():
            text = f"{format_count(count, 'essai')} à confirmer avant de paraître sur le site."
            notices.append(Notice(text, "info", ("Confirmer", reverse("trial:confirm"))))
        if count := count_names_to_match():
            text = f"{format_count(count, 'nom')} de centre sans établissement."
            notices.append(Notice(text, "info", ("Reconnaître les centres", reverse("trial:match"))))
        if not get_public_page_url(HelpPage):
            notices.append(get_missing_section_notice(Trial.PAGE_MODEL, self.request.user))
        return notices


class TrialFilterSet(WagtailFilterSet):
    state = django_filters.ChoiceFilter(label="Publication", choices=Trial.State.choices, empty_label="Tous")
    tumour_sites = django_filters.ModelChoiceFilter(
        label="Localisation", queryset=TumourSite.objects.all(), empty_label="Toutes"
    )
    phase = django_filters.ChoiceFilter(label="Phase", choices=Phase.choices, empty_label="Toutes")
    recruiting = checkbox_filter("Ouverts", lambda queryset, name, value: queryset.recruiting())
    to_check = checkbox_filter("À revérifier", lambda queryset, name, value: queryset.to_check())
    organisation = build_facility_filter("sites__organisation")


class TrialViewSet(RecordViewSet):
    model = Trial
    icon = "doc-full"
    add_label = AddTrialView.label
    add_view_class = AddTrialView
    index_view_class = TrialIndexView
    inspect_view_class = TrialDetailView
    filterset_class = TrialFilterSet
    search_fields = ("search_text",)
    search_order = 66
    list_display = [
        Column("__str__", label="Essai", accessor=str, sort_key="title"),
        Column("number", label="Numéro", accessor=lambda trial: trial.numbers[0]),
        Column("organs", label="Localisations", accessor=format_organs),
        StatusColumn("recruitment", label="Recrutement", accessor="status.label", tone=get_recruitment_tone),
        StatusColumn("publication", label="Publication", sort_key="state", tone=get_state_tone),
        AbsoluteDateColumn("checked_on", label="Données du", sort_key="checked_on"),
    ]
    export = [
        ("Numéro NCT", "nct_number"),
        ("Numéro EU CT", "eu_number"),
        ("Autre numéro", "other_number"),
        ("Nom court", "acronym"),
        ("Titre", "title"),
        ("Phase", "phase"),
        ("Public", "audience"),
        ("Localisations", format_organs),
        ("Recrutement", "status.label"),
        ("Centres", lambda trial: " ; ".join(map(sites.describe_site, trial.sites.all()))),
        ("Publication", "publication"),
        ("Source", "source"),
    ]
    sections = [
        ("Écrit par le réseau", ["tumour_sites", "summary"]),
        (
            "Essai",
            [
                "title",
                "nct_number",
                "eu_number",
                "other_number",
                "phase",
                ("Public", "audience"),
                "ages",
                "conditions",
                "treatments",
                "sponsor",
                "register_updated_on",
                ("Fiche du registre", "register_url"),
            ],
        ),
    ]
    transitions = (PublishView, UpdateSitesView, HideView)
    extra_views = (
        ("registre/", RegisterView, "register"),
        ("confirmer/", ConfirmTrialsView, "confirm"),
        ("reconnaitre/", MatchSitesView, "match"),
    )

    def get_queryset(self, request: HttpRequest) -> QuerySet:
        return Trial.objects.with_public_page().prefetch_related("sites__organisation", "tumour_sites")

    def search(self, queryset: QuerySet, text: str) -> QuerySet:
        """Find a trial by its own words, or by the name, the town or the facility of one of its sites."""
        trial_sites = search_words(
            TrialSite.objects.all(), ("name", "town", "organisation__search_text"), text
        )
        by_words = Trial.objects.matching(text).values("pk")
        return queryset.filter(Q(pk__in=by_words) | Q(pk__in=trial_sites.values("trial")))

    def get_form_class(self, for_update: bool = False) -> type[TrialForm]:
        return TrialForm


trial_viewset = TrialViewSet()


def get_reading_error() -> str:
    """Return why the weekly reading of the register is failing, in French, or "" if it is not."""
    settings = get_directory_settings()
    if not (settings.reads_trial_register and settings.trials_error):
        return ""
    return f"La dernière lecture du registre a échoué. {settings.trials_error}"


@dashboard.register(permission=CHANGE_PERMISSION)
def trials_panel(user: User) -> dashboard.DashboardPanel:
    """List what the trials need from staff: one line for each kind of work."""
    if not Trial.objects.exists():
        return dashboard.DashboardPanel("Essais cliniques", 0, "")
    lines = []
    if count := Trial.objects.to_confirm().count():
        lines.append((f"{format_count(count, 'essai')} à confirmer", reverse("trial:confirm")))
    if count := count_names_to_match():
        lines.append((f"{format_count(count, 'nom')} de centre à reconnaître", reverse("trial:match")))
    if count := Trial.objects.to_check().count():
        url = reverse("trial:index", query={"to_check": "yes"})
        lines.append((f"{format_count(count, 'essai')} à revérifier", url))
    if Trial.objects.to_read_again().exists():
        lines.append(("Des données du registre ont plus d’un mois", reverse("trial:register")))
    first_url = lines[0][1] if lines else ""
    return dashboard.DashboardPanel("Essais cliniques", len(lines), first_url, lines)
