"""What readers are told when a drug sheet that they could already read is published again."""

from __future__ import annotations

from copy import copy
from typing import TYPE_CHECKING, Any

from django.utils import timezone
from django.utils.text import Truncator
from wagtail.models import PageLogEntry, Revision

from cms.core.french import french_date
from cms.site.pages.scheduled_publishing import SCHEDULED_PUBLISH_ACTION
from knowledge.blocks import get_section_heading
from knowledge.changes.comparison import Comparison, compare
from knowledge.changes.leftovers import find_leftovers
from knowledge.changes.minor_corrections import get_minor_refusal
from knowledge.changes.models import ChangeNote
from knowledge.changes.services import build_note, record_note
from knowledge.changes.texts import TextSection, get_block_lines, join_values, split_html, split_text
from knowledge.empty_blocks import get_filled_blocks

if TYPE_CHECKING:
    from knowledge.drugs.models.drug_sheets import DrugSheetPage

#: The fields that `get_change_errors` reads.
COMPARED_FIELDS = (
    "title",
    "summary",
    "sections",
    "contacts",
    "pdf",
    "version",
    "validated_on",
    "change_sentence",
    "is_minor_correction",
    "keeps_former_values",
)
WAY_OUT = "Décochez cette case, dites ce qui change et publiez une nouvelle version."


def get_published_sheet(sheet: DrugSheetPage) -> DrugSheetPage | None:
    """Return a sheet as readers last saw it, even if it is now offline, or None if they never did."""
    if not sheet.pk or sheet.alias_of_id:
        return None
    if online := type(sheet).objects.live().filter(pk=sheet.pk).first():
        return online
    entries = PageLogEntry.objects.filter(
        page=sheet.pk, action__in=["wagtail.publish", SCHEDULED_PUBLISH_ACTION]
    )
    revision_id = entries.order_by("-pk").values_list("revision", flat=True).first()
    revision = Revision.objects.filter(pk=revision_id).first()
    return revision.as_object() if revision else None


def get_text_sections(sheet: DrugSheetPage, *, has_text: bool = True) -> list[TextSection]:
    """Return all that a reader reads of a sheet. A box belongs to the section that it follows.

    Args:
        has_text: Whether to include the sections that a PDF can stand for.
    """
    contacts = [
        join_values(*(block.value[name] for name in ("label", "place", "phone", "email", "hours")))
        for block in sheet.filled_contacts
    ]
    sections = [
        TextSection("", "Titre", split_text(sheet.title)),
        TextSection("contacts", sheet.contacts_heading, contacts),
        TextSection("", "Résumé", split_text(sheet.summary)),
    ]
    for block in get_filled_blocks(sheet.sections):
        if block["type"] == "callout":
            sections[-1].lines += get_block_lines(block)
        elif has_text:
            title = get_section_heading(block["type"], sheet.variant)
            sections.append(TextSection(block["type"], title, split_html(block["value"])))
    return sections


def _has_new_file(before: DrugSheetPage, after: DrugSheetPage) -> bool:
    """Return whether the PDF changes, in a sheet that is or was only a PDF."""
    old_file = None if before.has_generated_pdf else before.pdf_id
    new_file = None if after.has_generated_pdf else after.pdf_id
    return old_file != new_file


def _compare_sheets(before: DrugSheetPage, after: DrugSheetPage) -> Comparison:
    has_text = not _has_new_file(before, after)
    before = copy(before)
    before.variant = after.variant  # Sections are paired by their headings, which depend on the audience.
    return compare(get_text_sections(before, has_text=has_text), get_text_sections(after, has_text=has_text))


def _get_minor_refusal(before: DrugSheetPage, after: DrugSheetPage, comparison: Comparison) -> str:
    if _has_new_file(before, after):
        return "Le site ne peut pas comparer deux PDF."
    if before.version != after.version:
        return "La correction d’une coquille garde le numéro de version."
    return get_minor_refusal(comparison.passages)


def _has_new_number(published: DrugSheetPage, sheet: DrugSheetPage) -> bool:
    return bool(published.version) and sheet.version != published.version


def _get_date_errors(published: DrugSheetPage, sheet: DrugSheetPage) -> dict[str, str]:
    """Refuse a new version that keeps the validation date of the previous one, unless that date is today."""
    former_date = published.validated_on
    if former_date is None or former_date == timezone.localdate() or sheet.validated_on != former_date:
        return {}
    return {
        "validated_on": f"Le {french_date(former_date)} est la date de validation de la version précédente : "
        "indiquez celle de la nouvelle version."
    }


def _get_leftover_errors(sheet: DrugSheetPage, comparison: Comparison) -> dict[str, str]:
    """Refuse a quantity that changed in one passage and stays in another, until the editor confirms it."""
    leftovers = find_leftovers(comparison.passages, get_text_sections(sheet))
    if sheet.keeps_former_values or not leftovers:
        return {}
    sentences = []
    for leftover in leftovers:
        lines = " ; ".join(f"{place} (« {Truncator(text).chars(120)} »)" for place, text in leftover.lines)
        sentences.append(
            f"« {leftover.quantity} » a changé dans un passage, mais figure encore ici : {lines}."
        )
    way_out = "Corrigez la fiche ou, si c’est voulu, cochez la case qui le confirme."
    return {"keeps_former_values": " ".join([*sentences, way_out])}


def get_change_errors(sheet: DrugSheetPage) -> dict[str, str]:
    """Return what prevents publishing a changed text, as {field name: French message}."""
    published = get_published_sheet(sheet)
    if published is None:
        return {}
    comparison = _compare_sheets(published, sheet)
    if not (comparison.passages or _has_new_file(published, sheet)):
        return _get_date_errors(published, sheet) if _has_new_number(published, sheet) else {}
    if sheet.is_minor_correction:
        refusal = _get_minor_refusal(published, sheet, comparison)
        return {"is_minor_correction": f"{refusal} {WAY_OUT}"} if refusal else {}
    errors = _get_date_errors(published, sheet) | _get_leftover_errors(sheet, comparison)
    if not sheet.change_sentence.strip():
        errors["change_sentence"] = (
            "Le texte a changé : dites en une phrase ce qui change, ou cochez "
            "« Simple correction d’une coquille »."
        )
    if published.version and sheet.version == published.version:
        errors["version"] = f"Les lecteurs ont déjà eu la version {published.version} : changez ce numéro."
    return errors


def _has_new_sentence(published: DrugSheetPage, sheet: DrugSheetPage) -> bool:
    """Return whether a sentence was typed. A revision that is published again still has its former one."""
    sentence = " ".join(sheet.change_sentence.split())
    if not sentence or sheet.change_sentence == published.change_sentence:
        return False
    return sentence != ChangeNote.objects.filter(page=sheet.pk).values_list("sentence", flat=True).first()


def build_sheet_note(published: DrugSheetPage | None, sheet: DrugSheetPage) -> ChangeNote | None:
    """Return what readers are told if `sheet` replaces `published`, or None if they are told nothing."""
    if published is None:
        return None
    comparison = _compare_sheets(published, sheet)
    has_new_text = bool(comparison.passages) or _has_new_file(published, sheet)
    if not (has_new_text or _has_new_number(published, sheet) or _has_new_sentence(published, sheet)):
        return None
    is_minor = sheet.is_minor_correction and not _get_minor_refusal(published, sheet, comparison)
    return build_note(
        comparison=comparison, version=sheet.version, sentence=sheet.change_sentence, is_minor=is_minor
    )


def remember_published_sheet(
    instance: DrugSheetPage, raw: bool, update_fields: object, **kwargs: Any
) -> None:
    """Keep the text that a publication is about to overwrite, because Wagtail only signals it afterwards."""
    if instance.live and not (raw or update_fields):
        instance.replaced_sheet = get_published_sheet(instance)


def record_sheet_changes(instance: DrugSheetPage, **kwargs: Any) -> None:
    """Record what a publication changed, and leave the editor's form blank for the next one."""
    if note := build_sheet_note(instance.replaced_sheet, instance):
        record_note(page=instance, note=note)
    if instance.change_sentence or instance.is_minor_correction or instance.keeps_former_values:
        type(instance).objects.filter(pk=instance.pk).update(
            change_sentence="", is_minor_correction=False, keeps_former_values=False
        )
