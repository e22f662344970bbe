"""Back-office views that list, request, enter and read declarations of interests.

The list and its export show who declared and until when, never the content. The content is read one
declaration at a time, for a reason that is logged and shown to the declarant.
"""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.core.paginator import Paginator
from django.db.models import Exists, OuterRef, QuerySet
from django.shortcuts import get_object_or_404, redirect
from django.urls import path, reverse
from django.utils import timezone
from django.views.generic import FormView, TemplateView, View
from django.views.generic.detail import SingleObjectMixin

from association.people.backoffice.actions import PersonActionView
from association.people.interest_link_forms import (
    bind_link_formset,
    bind_with_extra_link,
    build_link_formset,
    read_links,
)
from association.people.models import Affiliation, InterestDeclaration, Person, User
from association.people.rules.declarations import get_declaration_status
from association.people.services.declaration_requests import request_declaration
from association.people.services.declarations import (
    annotate_latest_declaration,
    declare_interests,
    filter_by_declaration_status,
    log_declaration_access,
)
from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.display import Tone, status_tag
from cms.backoffice.fields import DatePickerField
from cms.backoffice.mail.local_mailbox import warn_if_emails_not_sent
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.cleaners import normalize_text
from cms.core.dated import active_on_q, get_last_day, today
from cms.core.errors import BusinessRuleError
from cms.core.query_filters import get_chosen
from cms.documents import exports

PER_PAGE = 50
STATUS_FILTER_LABELS = {
    "valid": "En cours de validité",
    "expiring": "Expirent dans les trente jours",
    "expired": "Expirées",
    "missing": "Jamais faites",
}
STATUS_LABELS = {
    "valid": "En cours",
    "expiring": "Expire bientôt",
    "expired": "Expirée",
    "missing": "Jamais faite",
}
STATUS_TONES = {
    STATUS_LABELS["valid"]: Tone.SUCCESS,
    STATUS_LABELS["expiring"]: Tone.WARNING,
    STATUS_LABELS["expired"]: Tone.DANGER,
    STATUS_LABELS["missing"]: Tone.NEUTRAL,
}


class DeclarationViewMixin(PermissionCheckedMixin, TopLevelPageMixin):
    model = InterestDeclaration
    permission_required = "view"
    header_icon = "doc-full-inverse"
    page_title = "Déclarations d’intérêts"


class DeclarationListView(DeclarationViewMixin, TemplateView):
    """The declaration status of everybody who has a current affiliation or has made a declaration."""

    template_name = "association/people/backoffice/declarations/list.html"

    def people(self) -> QuerySet[Person]:
        current_affiliations = Affiliation.objects.filter(active_on_q(), person=OuterRef("pk"))
        declared = InterestDeclaration.objects.filter(person=OuterRef("pk"))
        people = Person.objects.filter(Exists(current_affiliations) | Exists(declared)).matching(
            self.search_query
        )
        people = annotate_latest_declaration(people).order_by("search_text", "pk")
        return filter_by_declaration_status(people, self.status_filter) if self.status_filter else people

    @property
    def search_query(self) -> str:
        return normalize_text(self.request.GET.get("q", ""))[:100]

    @property
    def status_filter(self) -> str:
        return get_chosen("Statut", self.request.GET.get("etat"), STATUS_FILTER_LABELS) or ""

    def get(self, request, *args, **kwargs):
        return self.export() if request.GET.get("export") == "csv" else super().get(request, *args, **kwargs)

    def export(self):
        headings = ["Référence", "Nom", "Prénom", "Déclarée le", "Valable jusqu’au", "Statut"]
        rows = (
            [
                person.reference,
                person.last_name,
                person.first_name,
                person.declared_on,
                get_last_day(person.declared_until) if person.declared_until else None,
                get_declaration_status_label(person),
            ]
            for person in self.people().iterator(chunk_size=1000)
        )
        name = f"Déclarations d intérêts {timezone.localdate():%Y-%m-%d}"
        return exports.spreadsheet_response("csv", name, headings, rows)

    def get_context_data(self, **kwargs):
        page = Paginator(self.people(), PER_PAGE).get_page(self.request.GET.get("p"))
        user = self.request.user
        rows = []
        for person in page:
            last_day = get_last_day(person.declared_until) if person.declared_until else None
            label = get_declaration_status_label(person)
            needs_declaration = label != STATUS_LABELS["valid"]
            rows.append((person, last_day, status_tag(label, STATUS_TONES[label]), needs_declaration))
        return super().get_context_data(**kwargs) | {
            "page": page,
            "rows": rows,
            "status_labels": STATUS_FILTER_LABELS,
            "status_filter": self.status_filter,
            "q": self.search_query,
            "may_ask": user.has_perm("people.add_interestdeclaration"),
            "may_read": user.has_perm("people.read_interestdeclaration"),
            "may_open_people": user.has_perm("people.view_person"),
        }


def get_declaration_status_label(person: Person) -> str:
    """Return the French status label of a person annotated by annotate_latest_declaration()."""
    return STATUS_LABELS[get_declaration_status(person.declared_on, person.declared_until, today())]


class RequestDeclarationView(PermissionCheckedMixin, View):
    """The « Lui demander » button, which e-mails a person a link to declare without an account."""

    model = InterestDeclaration
    permission_required = "add"
    http_method_names = ["post"]

    def post(self, request, pk):
        started_at = timezone.now()
        try:
            person = request_declaration(person=get_object_or_404(Person, pk=pk), user=request.user)
        except BusinessRuleError as error:
            messages.error(request, str(error))
        else:
            messages.success(
                request, f"Un e-mail est envoyé à {person}, avec un lien pour remplir sa déclaration."
            )
            warn_if_emails_not_sent(request, since=started_at)
        return redirect("declarations")


class AccessReasonForm(forms.Form):
    reason = forms.CharField(
        label="Motif de la consultation",
        max_length=200,
        help_text="La personne verra votre nom, la date et ce motif.",
    )


class ReadDeclarationView(DeclarationViewMixin, SingleObjectMixin, FormView):
    """A form that asks for a reason and logs it. The content is shown only in the response to that POST."""

    permission_required = "read"
    queryset = InterestDeclaration.objects.select_related("person").prefetch_related("links")
    form_class = AccessReasonForm
    template_name = "association/people/backoffice/declarations/read.html"
    page_title = "Consulter une déclaration d’intérêts"

    def setup(self, request, *args, **kwargs):
        super().setup(request, *args, **kwargs)
        self.object = None

    def dispatch(self, request, *args, **kwargs):
        if self.user_has_permission(self.permission_required):
            self.object = self.get_object()
        return super().dispatch(request, *args, **kwargs)

    def form_valid(self, form):
        try:
            reading = log_declaration_access(
                declaration=self.object, reader=self.request.user, reason=form.cleaned_data["reason"]
            )
        except BusinessRuleError as error:
            form.add_error("reason", str(error))
            return self.form_invalid(form)
        return self.render_to_response(self.get_context_data(form=form, reading=reading))

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "declaration": self.object,
            "reading": kwargs.get("reading"),
        }

    def get_breadcrumbs_items(self):
        list_breadcrumb = {"url": reverse("declarations"), "label": DeclarationViewMixin.page_title}
        return [*self.breadcrumbs_items, list_breadcrumb, {"url": "", "label": str(self.object.person)}]


class SignedDeclarationForm(forms.Form):
    on = DatePickerField("Déclarée le", initial=today, help_text="La date de la signature.")
    nothing = forms.BooleanField(label="Aucun lien d’intérêts", required=False)


class EnterSignedDeclarationView(PersonActionView):
    """The action by which staff enter a declaration that the person signed on paper."""

    slug = "declaration"
    label = "Saisir une déclaration d’intérêts"
    icon = "doc-full-inverse"
    form_class = SignedDeclarationForm
    template_name = "association/people/backoffice/declarations/record.html"
    success_message = "la déclaration est enregistrée pour un an."
    permission_required = "add"
    consequences = ["Elle remplace la précédente à partir de ce jour-là. Gardez le formulaire signé."]

    @classmethod
    def is_available(cls, user, record):
        return cls.is_possible(record) and cls.allowed(user)

    @staticmethod
    def allowed(user: User) -> bool:
        return user.has_perm("people.add_interestdeclaration") and user.has_perm("people.view_person")

    def user_has_permission(self, permission):
        return self.allowed(self.request.user)

    def post(self, request, *args, **kwargs):
        form = self.get_form()
        if "add" in request.POST:
            return self.render_to_response(
                self.get_context_data(form=form, links=bind_with_extra_link(request.POST))
            )
        links = bind_link_formset(request.POST)
        self.rows = read_links(links, request.POST.get("nothing") == "on")
        if form.is_valid() and self.rows is not None:
            return self.form_valid(form)
        return self.render_to_response(self.get_context_data(form=form, links=links))

    def form_invalid(self, form):
        return self.render_to_response(
            self.get_context_data(form=form, links=bind_link_formset(self.request.POST))
        )

    def perform(self, data):
        declaration = declare_interests(
            person=self.object,
            nothing_to_declare=data["nothing"],
            links=self.rows,
            source=InterestDeclaration.Source.PAPER,
            on=data["on"],
            user=self.request.user,
        )
        return declaration.person

    def get_context_data(self, **kwargs):
        return {"links": build_link_formset()} | super().get_context_data(**kwargs)


urlpatterns = [
    path("", DeclarationListView.as_view(), name="declarations"),
    path("<int:pk>/demander/", RequestDeclarationView.as_view(), name="request_declaration"),
    path("<int:pk>/consulter/", ReadDeclarationView.as_view(), name="declaration_read"),
]
