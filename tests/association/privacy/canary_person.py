"""Test data for a person present in every table, with a canary string in every text field."""

import itertools
import json
from dataclasses import replace
from datetime import UTC, date, datetime, time
from types import SimpleNamespace

from allauth.usersessions.models import UserSession
from django.contrib.contenttypes.models import ContentType
from django.contrib.sessions.backends.db import SessionStore
from django.contrib.sessions.models import Session
from django.core.files.base import ContentFile
from django.db import connection, models
from django.tasks import TaskResultStatus
from wagtail.models import Page

from association.custom_fields.models import CustomField
from association.governance.models import DeclarationFile, Mandate
from association.merging.models import PossibleDuplicate
from association.merging.services.merging import merge
from association.organisations.models import Organisation
from association.people.models import Person, User
from association.privacy.models import ErasureRequest
from association.privacy.services.subjects import build_subject
from cms.core import audit
from cms.core.models import AuditEntry
from cms.imports.models import ImportBatch
from cms.privacy.table_policies import Erasure, get_table_policies
from tests import factories
from tests.images import make_png

CANARY = "zzcanari"
FIRST = f"Zoé{CANARY}"
LAST = f"Ö{CANARY}"
EMAIL = f"{CANARY}@hopital.invalid"
RPPS = "10099999999"
NAMED = f"Le Dr {FIRST} {LAST.upper()} est d’accord"
#: A secret that no data export may contain.
SECRET = "a" * 64

TEXTS = (models.CharField, models.TextField, models.JSONField)
#: Values for required columns that do not identify anybody.
PLAIN = {
    models.BooleanField: False,
    models.FileField: ContentFile(make_png(), name="essai.png"),
    models.BinaryField: CANARY.encode(),
    models.EmailField: "a@b.invalid",
    models.CharField: "x",
    models.TextField: "x",
    models.JSONField: {},
    models.TimeField: time(9),
    models.DateTimeField: datetime(2024, 1, 5, tzinfo=UTC),
    models.DateField: date(2024, 1, 5),
    models.DecimalField: 20,
    models.IntegerField: 1,
}
#: Nullable columns that a table constraint requires.
NEEDED = (
    "care.Entry.organisation",
    "observatory.Forwarding.alert",
    "outbox.Attachment.message",
    "steering.Attachment.project",
    "steering.AcknowledgementRound.founding_text",
)
#: Extra values that make a row consistent, keyed by column name or by table and column.
WANTED = {
    "finance.Invoice.rejected_on": date(2026, 1, 5),
    "care.Entry.directory": "tumorboard",
    "life_events.Step.journal": [{"model": "people.person", "pk": 0, "before": {"notes": NAMED}}],
    "questionnaires.Response.answers": {"question_1": NAMED},
    "observatory.Alert.cause": "real",
    "observatory.IndicatorValue.numerator": 1,
    "custom_values": {},
    "end": time(12),
    "ends_at": datetime(2024, 1, 6, tzinfo=UTC),
    "ip": "192.0.2.1",
    "review_due": date(2035, 1, 1),
    "valid_until": date(2035, 1, 1),
    "vat": 0,
    "year": 2026,
    "key_hash": SECRET,
    "account.EmailConfirmation.key": SECRET,
    "audiences.SubscriptionPreference.address_hash": SECRET,
    "documents.IssuedDocument.kind": "governance.convocation",
    "governance.Body.kind": "board",
    "finance.Invoice.due_on": date(2035, 1, 1),
    "finance.Invoice.reason": "",
    "finance.Payment.cancelled_on": date(2035, 1, 1),
    "imports.ImportBatch.format": "organisations",
    "imports.ImportBatch.file": ContentFile(b"Nom;Ville", name="essai.csv"),
    "imports.ImportBatch.status": ImportBatch.Status.CONFIRMED,
    "charter.FundingCharter.received_confirmed_by": None,
    "charter.FundingCharter.reviewed_by": None,
    "django_tasks_database.DBTaskResult.status": TaskResultStatus.FAILED,
    "knowledge.DocumentVersion.filename": "guide.pdf",
    "membership.Representative.start_on": date(2020, 1, 1),
    "people.RoleAssignment.start_on": date(2020, 1, 1),
    "people.RoleAssignment.end_on": date(2021, 1, 1),
    "wagtailcore.ModelLogEntry.action": "wagtail.edit",
    "wagtailcore.PageLogEntry.action": "wagtail.edit",
}
#: Text columns whose mentions are erased by a dedicated function of their table.
ERASED_BY_THE_TABLE = {
    "privacy.ErasureRequest": ("name", "email", "answer"),
    "catalogue.Trainer": ("qualifications", "presentation"),
    "imports.ImportBatch": ("file_name", "notes", "error", "headings"),
    "imports.ImportRow": ("raw", "values", "changes", "messages", "title", "keys"),
    "groups.GroupRole": ("decision",),
    "governance.Candidate": ("entered_name",),
    "governance.Mandate": ("decision",),
    "knowledge.GuidelineAuthor": ("function",),
    "outbox.Message": ("address", "subject", "text", "html"),
    "registration.Registration": ("answers", "needs", "diet"),
    "sending.Delivery": ("address", "values", "reason"),
}


def create_canary_person():
    """Create a person with a row in every table.

    Returns a SimpleNamespace with the person, the user and the other created objects.
    """
    user = factories.UserFactory(email=EMAIL, first_name=FIRST, last_name=LAST)
    person = factories.create_person(
        first_name=FIRST, last_name=LAST, rpps=RPPS, email=EMAIL, user=user, title="dr", notes=NAMED
    )
    rows = RowBuilder()
    rows.add(user, person, user.emailaddress_set.get(), person.emails.get())
    rows.add(*make_duplicates(person), *iter_sessions(user), *create_page(user))
    organisation = rows.of(Organisation)
    audit.record(organisation, "membership.admission", changes={"notes": ["", NAMED]})
    rows.add(AuditEntry.objects.latest("pk"))
    for policy in get_table_policies():
        rows.of(policy.model_class)
    rows.of(DeclarationFile).issued_documents.create(
        kind="governance.prefecture_file", version=1, issued_on=rows.of(Mandate).start_on
    )
    return SimpleNamespace(
        person=person,
        user=user,
        organisation=organisation,
        page=rows.of(Page),
        batch=rows.of(ImportBatch),
        request=rows.of(ErasureRequest),
    )


def make_duplicates(person):
    """Yield the merge of a duplicate of the person, and a suspected duplicate."""
    duplicate = factories.create_person(first_name=FIRST, last_name=LAST, title="dr", notes=NAMED)
    yield merge(model=Person, survivor_id=person.pk, absorbed_id=duplicate.pk, user=None)
    kind = ContentType.objects.get_for_model(Person)
    lookalike = factories.create_person()
    yield PossibleDuplicate.objects.create(
        content_type=kind, first_id=person.pk, second_id=lookalike.pk, score=80
    )


def iter_sessions(user):
    """Yield the session rows of the user's account and of a sign-in started with their e-mail address."""
    signed_in = SessionStore()
    pending_sign_in = SessionStore()
    signed_in["_auth_user_id"] = str(user.pk)
    pending_sign_in["account_login"] = {"email": EMAIL}
    signed_in.save()
    pending_sign_in.save()
    key = {"session_key": signed_in.session_key}
    yield Session.objects.get(**key)
    yield UserSession.objects.create(user=user, ip="192.0.2.1", user_agent=CANARY, **key)


def create_page(user):
    """Return a page and its revision. Its former title and its description name the person."""
    new_page = Page.objects.get(depth=1).add_child(instance=Page(title=f"Rencontre avec {FIRST} {LAST}"))
    new_page.save_revision(user=user)
    new_page.title = "Rencontre"
    new_page.search_description = NAMED
    new_page.save_revision()
    new_page.save()
    page = Page.objects.get(pk=new_page.pk)
    return page, page.latest_revision


class RowBuilder:
    """A builder of one row per table, generated from its columns, with the rows it refers to.

    Foreign keys to people point to the test person, and text columns searched by an erasure name that person.
    """

    def __init__(self):
        self.rows = {}
        self.handlings = {policy.model_class: policy for policy in get_table_policies()}

    def add(self, *rows):
        self.rows |= {type(row): row for row in rows}

    def of(self, model):
        """Return the row of a model, creating it if there is none yet."""
        if model not in self.rows:
            existing = None if model in self.handlings else model._base_manager.first()
            self.rows[model] = existing or self.written(model)
        return self.rows[model]

    def written(self, model):
        row = model()
        # For a page, Wagtail fills in the fields inherited from Page.
        for field in (
            model._meta.local_concrete_fields if isinstance(row, Page) else model._meta.concrete_fields
        ):
            if (value := self.get_value(field)) is not None:
                setattr(row, field.name, value)
        if isinstance(row, Page):
            row.title = "Page"
            return Page.objects.get(depth=1).add_child(instance=row)
        row.save()
        return row

    def get_value(self, field):
        """Return the value to give a field, or None to keep its default."""
        for name in (str(field), field.name):
            if name in WANTED:
                return WANTED[name]
        if field.is_relation:
            return self.related(field)
        if str(field) == "knowledge.GuidelineVersion.content":  # It is read as a page when it is saved.
            return {"pk": None, "text": get_canary_text(field)}
        if self.names_somebody(field):
            return get_canary_text(field)
        if field.null or field.blank or field.has_default() or field.primary_key:
            return None
        if field.choices:
            return field.flatchoices[0][0]
        if isinstance(field, models.SlugField):
            return f"x{len(self.rows)}"
        return next((value for kind, value in PLAIN.items() if isinstance(field, kind)), None)

    def related(self, field):
        target_model = field.related_model
        if target_model is ContentType:
            return ContentType.objects.get_for_model(Person)
        optional = field.null and target_model not in (Person, User) and str(field) not in NEEDED
        if field.remote_field.parent_link or optional:
            return None
        return self.of(target_model)

    def names_somebody(self, field):
        policy = self.handlings.get(field.model)
        if policy is None or field.choices or field.primary_key or not isinstance(field, TEXTS):
            return False
        if policy.erasure != Erasure.ANONYMISE:
            return True
        return field.name in (
            *policy.texts,
            *policy.anonymous_values,
            *ERASED_BY_THE_TABLE.get(policy.model, ()),
        )


def get_canary_text(field):
    if isinstance(field, models.JSONField):
        return {"payer": NAMED} if field.model._meta.label == "billing.BillingDocument" else [NAMED]
    if isinstance(field, models.EmailField):
        return EMAIL
    if isinstance(field, models.SlugField):
        return CANARY
    return NAMED if (field.max_length or 999) >= len(NAMED) else CANARY


def mark_every_text(made):
    """Write a unique marker in each text column of the person's own rows.

    Returns (the subject before the change, {marker: location}).
    """
    subject = build_subject(user=made.user)
    marks = {}
    number = itertools.count(100)
    for policy in get_table_policies():
        for row in policy.get_rows(replace(subject, include_mentions=False)):
            for field in iter_text_columns(policy):
                mark = f"{CANARY}{next(number)}"
                marks[mark] = f"{policy.model}.{field.name}"
                value = getattr(row, field.attname)
                if field.name == "custom_values":
                    custom_field = CustomField.objects.create(label="Remarque", target=policy.model.lower())
                    value = {custom_field.key: mark}
                elif isinstance(field, models.JSONField):
                    value = value | {"mark": mark} if isinstance(value, dict) else [value, mark]
                elif isinstance(field, models.EmailField):
                    value = f"{mark}@hopital.invalid"
                else:
                    both = f"{value} {mark}"
                    value = both if len(both) <= (field.max_length or 9999) else mark
                policy.model_class._base_manager.filter(pk=row.pk).update(**{field.name: value})
    return subject, marks


#: Columns left unchanged: derived values and lookup keys.
MACHINERY = {
    "people.Person": ("search_text", "name_key"),
    "organisations.OrganisationContact": ("email",),
    "groups.JoinRequest": ("email",),
    "registration.SignUpRequest": ("email", "ip_key"),
    "socialaccount.SocialAccount": ("provider",),
    "audiences.Contact": ("address", "search_text"),
}


def iter_text_columns(handling):
    """Yield the free-text columns of a table that has no custom description function."""
    if handling.export_columns and handling.model not in ("people.Person", "audiences.Contact"):
        return
    for field in handling.model_class._meta.concrete_fields:
        if not isinstance(field, TEXTS) or isinstance(field, models.FileField):
            continue
        if field.choices or field.primary_key or field.name in handling.hidden:
            continue
        if field.name not in MACHINERY.get(handling.model, ()) and (field.max_length or 999) >= 11:
            yield field


def find_tables_containing(text):
    """Return the names of the tables that contain a text, including decoded sessions."""
    tables = set()
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            cursor.execute(f"SELECT * FROM {connection.ops.quote_name(table)}")
            if any(text in to_searchable_text(value) for row in cursor.fetchall() for value in row):
                tables.add(table)
    if any(text in str(session.get_decoded()) for session in Session.objects.all()):
        tables.add("django_session")
    return tables


def get_retained_tables():
    """Return the names of the tables that may still name a person after their erasure."""
    tables = {
        policy.model_class._meta.db_table for policy in get_table_policies() if policy.erasure == Erasure.KEEP
    }
    # The search index and the latest revision mirror the pages and files that are retained.
    tables |= {name for name in connection.introspection.table_names() if name.startswith("wagtailsearch_")}
    return tables | {"wagtailcore_revision"}


def to_searchable_text(value):
    if isinstance(value, (bytes, memoryview)):
        value = bytes(value).decode("utf-8", "replace")
    return json.dumps(value, default=str, ensure_ascii=False).lower()
