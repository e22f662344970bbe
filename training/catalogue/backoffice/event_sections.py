"""What the page of an event that has one date shows of its course: its content and its prices."""

from django.urls import reverse
from django.utils.text import capfirst
from wagtail.rich_text import RichText

from cms.backoffice.display import display_value, link_to_record
from cms.backoffice.log_formatting import get_field_label
from cms.backoffice.views.inspection import FieldsSection, TableSection
from cms.core.french import euros
from training.catalogue.models import Course
from training.registration.models import Option

CONTENT_TAB = "Contenu"
PRICES_TAB = "Tarifs"
TEXT_FIELDS = (
    "summary",
    "objectives",
    "prerequisites",
    "teaching_methods",
    "evaluation",
    "complements",
    "dpc_action",
    "contact_email",
    "accessibility_contact",
)


def get_content_sections(course: Course, *, can_change: bool) -> list[FieldsSection | TableSection]:
    values = {
        "Public": course.get_audience_display(),
        **{capfirst(get_field_label(Course, name)): getattr(course, name) for name in TEXT_FIELDS},
        "Programme": RichText(course.programme) if course.programme else "",
        "Thèmes": list(course.themes.all()),
        "Professions": list(course.professions.all()),
        "Référentiels utilisés": list(course.guidelines.all()),
        "Besoins couverts": list(course.needs.all()),
    }
    facts: list[tuple[str, object]] = [
        (label, display_value(value)) for label, value in values.items() if value
    ]
    speakers = [
        [link_to_record(member.trainer), member.trainer.qualifications, member.get_role_display()]
        for member in course.team.select_related("trainer__person")
    ]
    talks = [
        [f"{item.start:%H:%M}", item.title, item.speakers, item.room] for item in course.programme_items.all()
    ]
    full_form_url = reverse("course:edit", args=[course.pk], query={"complet": 1})
    roles_link = ("Préciser les rôles et les sujets", full_form_url) if can_change else None
    tables = [
        TableSection(
            "Intervenants",
            ["Nom", "Titres et qualités", "Rôle"],
            speakers,
            tab=CONTENT_TAB,
            add_link=roles_link,
        ),
        TableSection("Programme", ["Heure", "Intitulé", "Intervenants", "Salle"], talks, tab=CONTENT_TAB),
    ]
    return [FieldsSection("Présentation", facts, tab=CONTENT_TAB), *(table for table in tables if table.rows)]


def get_price_sections(course: Course, *, can_change: bool) -> list[TableSection]:
    tickets = [
        [kind.label, euros(kind.price), _format_limit(kind.capacity), kind.get_access_display()]
        for kind in course.ticket_types.all()
    ]
    single_price = f"Prix unique : {euros(course.price)}." if course.price else "Gratuit."
    sections = [
        TableSection(
            "Billets", ["Billet", "Prix", "Places", "Pour qui"], tickets, single_price, tab=PRICES_TAB
        )
    ]
    options = Option.objects.filter(question__terms__course=course).select_related("question")
    rows = [
        [option.question.label, option.full_label, euros(option.price), _format_limit(option.capacity)]
        for option in options.order_by("question__sort_order", "sort_order")
    ]
    if rows:
        headings = ["Question", "Choix", "Supplément", "Places"]
        url = reverse("course:edit", args=[course.pk], fragment="choices")
        link = ("Changer ou retirer un choix", url) if can_change else None
        sections.append(TableSection("Ateliers et options", headings, rows, tab=PRICES_TAB, add_link=link))
    return sections


def _format_limit(capacity: int | None) -> str:
    return "Sans limite" if capacity is None else str(capacity)
