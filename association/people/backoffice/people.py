"""The « Personnes » viewset: the list, forms and detail page of people."""

from collections.abc import Sequence

from django.db import transaction
from django.db.models import BooleanField, ExpressionWrapper, OuterRef, Q, Subquery
from django.shortcuts import redirect
from django.urls import path, reverse
from django.utils.html import format_html
from wagtail.admin import messages
from wagtail.admin.panels import (
    FieldPanel,
    FieldRowPanel,
    InlinePanel,
    MultiFieldPanel,
    ObjectList,
)
from wagtail.admin.ui.tables import Column

from association.custom_fields.forms import CustomFieldsModelForm, CustomFieldsPanel
from association.custom_fields.lists import CustomColumnsMixin, TagView
from association.involvements.events import EventKind
from association.involvements.revert_view import RevertViewSet
from association.people.addresses.backoffice import ResendView
from association.people.addresses.doors import follow_edited_addresses
from association.people.addresses.sign_in import opens_account
from association.people.backoffice import actions, contact_actions
from association.people.backoffice.declarations import EnterSignedDeclarationView
from association.people.backoffice.detaching import DetachAccountView
from association.people.backoffice.person_page import PersonInspectView, format_specialties
from association.people.models import InterestDeclaration, Person, PersonEmail
from association.people.person_labels import format_person_with_work, format_professions
from association.people.services.duplicates import find_similar_person_ids
from association.people.services.emails import (
    check_not_sign_in_address,
    notify_former_address,
    notify_new_addresses,
)
from association.questions.editor import CONDITION_VIEW
from association.questions.lists import QuestionIndexView
from cms.backoffice.display import FormattedColumn, mailto, phone_link
from cms.backoffice.fields import SearchableCheckboxSelect
from cms.backoffice.filters import AsOfDateFilterSet, get_as_of_date
from cms.backoffice.search import EMAIL_SEARCH_FIELD, Number
from cms.backoffice.views.editing import RecordCreateView, RecordEditView
from cms.core.dated import get_last_day, today
from cms.core.errors import BusinessRuleError

NOTES_HELP_TEXT = (
    "Visibles par l’équipe, et par la personne dans « Mes données ». N’indiquez aucune donnée de santé."
)
NAME_HELP_TEXT = 'Corrigez ici une faute, ou <a href="{}">signalez un nouveau nom</a>.'
#: Whoever opens a record reads its telephone, but only those who keep the records take a file of them.
PHONE_EXPORT_PERMISSION = "people.change_person"

PERSON_ACTION_VIEWS = (
    actions.ConfirmIdentityView,
    actions.BeginAffiliationView,
    actions.MainAffiliationView,
    contact_actions.RemoveEmailView,
    contact_actions.RevokeCalendarView,
    contact_actions.ConfirmProfileView,
    actions.RecordConsentView,
    EnterSignedDeclarationView,
    TagView,
    DetachAccountView,
)


PERSON_FORM_PANELS = [
    MultiFieldPanel(
        [
            FieldPanel("title"),
            FieldRowPanel([FieldPanel("last_name"), FieldPanel("first_name")]),
            FieldRowPanel([FieldPanel("gender"), FieldPanel("rpps"), FieldPanel("phone")]),
        ],
        heading="Identité",
    ),
    MultiFieldPanel(
        [
            FieldPanel("professions", widget=SearchableCheckboxSelect),
            FieldPanel("specialties", widget=SearchableCheckboxSelect),
            FieldPanel("palliative_care"),
        ],
        heading="Exercice",
    ),
    InlinePanel("emails", [FieldRowPanel([FieldPanel("address"), FieldPanel("preferred")])],
                heading="Adresses e-mail", label="adresse"),
    CustomFieldsPanel(),
    MultiFieldPanel([FieldPanel("source"), FieldPanel("notes", help_text=NOTES_HELP_TEXT)], heading="Suivi"),
]  # fmt: skip


class PersonForm(CustomFieldsModelForm):
    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if self.instance.pk and not self.instance.has_departed():
            url = reverse("life_event_person", args=[self.instance.pk], query={"evenement": EventKind.NAME})
            self.fields["last_name"].help_text = format_html(NAME_HELP_TEXT, url)

    def clean(self):
        """Compare the addresses with each other: Wagtail only checks them one by one."""
        emails = self.formsets["emails"]
        if emails.is_valid():
            kept = [
                form.instance for form in emails if form.cleaned_data and form not in emails.deleted_forms
            ]
            if sum(email.preferred for email in kept) > 1:
                self.add_error(None, "Une seule adresse e-mail peut être la préférée : décochez l’autre.")
            if len({email.address for email in kept}) < len(kept):
                self.add_error(None, "La même adresse e-mail est saisie deux fois : supprimez-en une.")
        try:
            for email_form in emails.initial_forms:
                if {"address", "DELETE"} & set(email_form.changed_data):
                    check_not_sign_in_address(self.instance, email_form.initial.get("address"), self.for_user)
        except BusinessRuleError as error:
            self.add_error(None, str(error))
        return super().clean()

    @transaction.atomic
    def save(self, commit=True):
        """Save the person. An address that an edit overwrites or deletes goes through a change of address."""
        if self.instance.pk is None:
            return super().save(commit)
        previous_email = Person.objects.get(pk=self.instance.pk).preferred_email
        rows = PersonEmail.objects.filter(person=self.instance)
        before = list(rows.all())
        reliable_addresses = set(rows.reliable().values_list("address", flat=True))
        # Rows are saved one by one, so clear the old preferred flag first to satisfy the unique constraint.
        forms = self.formsets["emails"].initial_forms
        non_preferred_ids = [form.instance.pk for form in forms if not form.cleaned_data["preferred"]]
        PersonEmail.objects.filter(pk__in=non_preferred_ids).update(preferred=False)
        for form in forms:
            if "address" in form.changed_data:
                # The source and the verification of the old address do not apply to the new one.
                form.instance.source = ""
                form.instance.verified_at = None
        saved = super().save(commit)
        added_ids = list(rows.exclude(address__in=reliable_addresses).values_list("pk", flat=True))
        if rows.filter(address=previous_email).exists():
            notify_former_address(saved, previous_email)
        follow_edited_addresses(person=saved, before=before, user=self.for_user)
        notify_new_addresses(added_ids)
        return saved


class PersonCreateView(RecordCreateView):
    def save_instance(self):
        """Save the person, with a warning for each existing person who may be a duplicate."""
        new_person = self.form.instance
        similar_ids = find_similar_person_ids(
            last_name=new_person.last_name, first_name=new_person.first_name
        )
        for person in Person.objects.with_main_affiliation().filter(pk__in=similar_ids):
            messages.warning(
                self.request,
                f"Une fiche similaire existe : {format_person_with_work(person)}. Est-ce la même personne ?",
                buttons=[messages.button(person.get_backoffice_url(), "Voir cette fiche")],
            )
        return super().save_instance()


class PersonEditView(RecordEditView):
    def post(self, request, *args, **kwargs):
        if self.get_object().is_erased:
            messages.error(request, "Cette fiche est effacée : elle ne peut plus être modifiée.")
            return redirect("person:inspect", self.kwargs["pk"])
        return super().post(request, *args, **kwargs)

    def save_instance(self):
        """Save the person, with a warning if a new preferred address leaves the former one signing in."""
        former = Person.objects.get(pk=self.object.pk).preferred_email or ""
        saved = super().save_instance()
        person = Person.objects.get(pk=saved.pk)
        address = person.preferred_email
        if address and address != former and opens_account(person.user, former):
            query = {"evenement": "email", "former": former, "address": address}
            url = reverse("life_event_person", args=[person.pk], query=query)
            messages.warning(
                self.request,
                f"L’adresse {former} ouvre toujours son compte. Si cette boîte n’est plus la sienne, "
                "remplacez-la.",
                buttons=[messages.button(url, "Remplacer cette adresse")],
            )
        return saved


def format_email_cell(address: str) -> str:
    """Return the link to an address, which the list may cut to keep its row on the screen."""
    return format_html('<span class="bo-list-long" title="{}">{}</span>', address, mailto(address))


class PersonIndexView(QuestionIndexView):
    def get_base_queryset(self):
        """Leave out the general public, except in a search: they too may ask for their data."""
        people = super().get_base_queryset()
        return people if self.is_searching else people.in_address_book()

    def get_shown_columns(self) -> list[Column]:
        columns = super().get_shown_columns()
        if self.is_export and not self.request.user.has_perm(PHONE_EXPORT_PERMISSION):
            return [column for column in columns if column.name != "phone"]
        return columns


class PersonViewSet(CustomColumnsMixin, RevertViewSet):
    model = Person
    icon = "user"
    add_label = "Ajouter une personne"
    index_view_class = PersonIndexView
    add_view_class = PersonCreateView
    edit_view_class = PersonEditView
    inspect_view_class = PersonInspectView
    filterset_class = AsOfDateFilterSet
    search_fields = ("search_text", EMAIL_SEARCH_FIELD)
    search_numbers = (Number.reference("P"), Number.stored_in("rpps"), Number.phone("phone"))
    search_order = 20
    extra_views: Sequence[tuple[str, type, str]] = [CONDITION_VIEW]
    ordering = ("search_text", "pk")
    transitions = PERSON_ACTION_VIEWS
    edit_handler = ObjectList(PERSON_FORM_PANELS, base_form_class=PersonForm)
    list_display = [
        "__str__",
        Column("professions", label="Profession", accessor=format_professions, classname="bo-wide"),
        Column("main_function", label="Fonction", sort_key="main_function", classname="bo-wide"),
        Column("main_organisation", label="Organisation", sort_key="main_organisation"),
        FormattedColumn(
            "email",
            label="Adresse e-mail",
            accessor="preferred_email",
            formatter=format_email_cell,
            classname="bo-wide",
        ),
        FormattedColumn("phone", label="Téléphone", formatter=phone_link),
    ]
    export = [
        ("Référence", "reference"),
        ("Civilité", "get_title_display"),
        ("Nom", "last_name"),
        ("Prénom", "first_name"),
        ("Genre", "get_gender_display"),
        ("N° RPPS", "rpps"),
        ("Professions", format_professions),
        ("Spécialités", format_specialties),
        ("Téléphone", "phone", PHONE_EXPORT_PERMISSION),
        ("Adresse e-mail", "preferred_email"),
        ("Fonction", "main_function"),
        ("Organisation", "main_organisation"),
        (
            "Déclaration valable jusqu’au",
            lambda person: get_last_day(person.declared_until) if person.declared_until else None,
            "people.view_interestdeclaration",
        ),
        ("Compte", "has_account"),
    ]

    def get_queryset(self, request):
        day = get_as_of_date(request)
        declared = InterestDeclaration.objects.filter(person=OuterRef("pk"), declared_on__lte=day or today())
        return (
            Person.objects.known(day)
            .with_main_affiliation(day)
            .select_related("user")
            .prefetch_related("professions", "specialties", "emails")
            .annotate(
                declared_until=Subquery(declared.order_by("-valid_until").values("valid_until")[:1]),
                has_account=ExpressionWrapper(Q(user__isnull=False), output_field=BooleanField()),
            )
        )

    def get_urlpatterns(self):
        resend = path("renvoyer/<int:pk>/", self.construct_view(ResendView), name="resend")
        return [*super().get_urlpatterns(), resend]

    def can_edit(self, person: Person) -> bool:
        return not person.is_erased
