"""« Imprimer des courriers » and « Imprimer des étiquettes », on the lists of people and organisations."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import cached_property, partial
from itertools import batched
from math import ceil
from typing import Any

from django.db.models import QuerySet

from association.correspondence.printed_letters import record_printed_letter
from association.correspondence.services import get_author_name
from association.membership.postal import documents
from association.membership.postal.documents import Letter
from association.membership.postal.forms import LabelsForm, LetterForm
from association.membership.postal.recipients import (
    PostalRecipient,
    find_organisation_recipients,
    find_people_recipients,
)
from association.membership.postal.rules import LABEL_SHEETS
from association.people.models import Person
from cms.backoffice.list_actions.registry import NO_EMAIL, ActionFile, ListAction, Target, register
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count, format_thousands
from cms.documents.archives import build_zip
from cms.documents.typesetter import TypesettingLimitError

MAX_ROWS = 5000
MAX_PAGES = 5000
#: A page of a letter takes Typst about 13 ms and 1 MB, so a longer mailing is an archive of several files.
MAX_PAGES_PER_FILE = 400
SPLIT_ADVICE = "Imprimez en plusieurs fois, en ajoutant une condition comme le département."
BUSY_ERROR = "Le serveur est trop occupé pour composer ce PDF. Réessayez dans quelques minutes."
ACTUAL_SIZE_ADVICE = "Imprimez en taille réelle (100 %), sans ajuster à la page."


class PrintAction(ListAction):
    """An action that ends in a PDF of addresses. Like an export, it takes the right to read the list."""

    icon = "doc-full"
    button_label = "Créer le PDF"

    def find_recipients(self, records: Sequence[Any]) -> list[PostalRecipient]:
        if self.model is Person:
            return find_people_recipients(records)
        names_representatives = self.user.has_perm("membership.view_representative")
        return find_organisation_recipients(records, names_representatives=names_representatives)

    def get_targets(self, rows: QuerySet) -> Iterable[Target]:
        records = list(rows[: MAX_ROWS + 1])
        if len(records) > MAX_ROWS:
            raise BusinessRuleError(
                f"Cette liste a plus de {format_thousands(MAX_ROWS)} lignes. {SPLIT_ADVICE}"
            )
        recipients = self.find_recipients(records)
        try:
            self.check_recipients([recipient for recipient in recipients if not recipient.obstacle])
        except TypesettingLimitError:
            raise BusinessRuleError(BUSY_ERROR) from None
        return [Target(row.record, row.obstacle, note=", ".join(row.lines)) for row in recipients]

    def check_recipients(self, recipients: Sequence[PostalRecipient]) -> None:
        """Raise BusinessRuleError if the file cannot be made for so many."""

    def describe_emails(self, targets: Sequence[Target]) -> str:
        return NO_EMAIL

    def build_file(self, keys: Sequence[int]) -> ActionFile:
        records = self.model._default_manager.in_bulk(keys)
        found = self.find_recipients([records[key] for key in keys if key in records])
        recipients = [recipient for recipient in found if not recipient.obstacle]
        if len(recipients) < len(keys):
            raise BusinessRuleError("Des fiches ont changé depuis l’aperçu : relancez l’impression.")
        try:
            return self.print_for(recipients)
        except TypesettingLimitError:
            raise BusinessRuleError(BUSY_ERROR) from None

    def print_for(self, recipients: Sequence[PostalRecipient]) -> ActionFile:
        raise NotImplementedError


@register("person", "organisation")
class PrintLetters(PrintAction):
    slug = "courriers"
    label = "Imprimer des courriers"
    order = 80
    form_class = LetterForm
    #: The pages of the first letter, once `get_targets()` has found its recipient.
    sample: Sequence[bytes] = ()

    def get_form(self, **kwargs: Any) -> LetterForm:
        kwargs["initial"] = {"signer_name": get_author_name(self.user)}
        return LetterForm(**kwargs)

    @cached_property
    def letter(self) -> Letter:
        return Letter(**self.data)

    def check_recipients(self, recipients: Sequence[PostalRecipient]) -> None:
        if not recipients:
            return
        self.sample = documents.render_letter_preview(self.letter, recipients[0])
        if len(recipients) * len(self.sample) > MAX_PAGES:
            raise BusinessRuleError(
                f"Ces courriers dépassent {format_thousands(MAX_PAGES)} pages en tout. {SPLIT_ADVICE}"
            )

    def get_sample_images(self) -> Sequence[bytes]:
        return self.sample

    def get_consequences(self, targets: Sequence[Target]) -> list[str]:
        sides = "en recto verso" if self.letter.is_two_sided else "en recto seul"
        is_split = len(targets) * len(self.sample) > MAX_PAGES_PER_FILE
        holder = "Une archive ZIP de plusieurs PDF" if is_split else "Le PDF"
        length = "d’une page" if len(self.sample) == 1 else f"de {len(self.sample)} pages"
        return [
            f"{holder} contient {format_count(len(targets), 'courrier')} {length}, "
            f"{sides}, pour des enveloppes DL à fenêtre.",
            ACTUAL_SIZE_ADVICE,
            "Le courrier est noté sur la fiche de chaque destinataire.",
        ]

    def print_for(self, recipients: Sequence[PostalRecipient]) -> ActionFile:
        letter = self.letter
        page_count = len(documents.render_letter_preview(letter, recipients[0]))
        batches = batched(recipients, MAX_PAGES_PER_FILE // page_count, strict=False)
        files = [documents.render_letters(letter, batch) for batch in batches]
        record = partial(
            record_printed_letter,
            subject=letter.subject,
            text=letter.signed_text,
            person_ids={row.person.pk for row in recipients if row.person},
            organisation_ids=[] if self.model is Person else [row.record.pk for row in recipients],
            user=self.user,
        )
        name = f"Courriers {today():%Y-%m-%d}"
        if len(files) == 1:
            return ActionFile(f"{name}.pdf", files[0], on_stored=record)
        numbered = [(f"{name} ({rank:02}).pdf", content) for rank, content in enumerate(files, 1)]
        return ActionFile(f"{name}.zip", build_zip(numbered, with_manifest=False), on_stored=record)


@register("person", "organisation")
class PrintLabels(PrintAction):
    slug = "etiquettes-d-adresse"
    label = "Imprimer des étiquettes d’adresse"
    order = 81
    form_class = LabelsForm

    def get_consequences(self, targets: Sequence[Target]) -> list[str]:
        sheet = LABEL_SHEETS[self.data["sheet"]]
        sheet_count = ceil((self.data["first_position"] - 1 + len(targets)) / sheet.count)
        return [
            f"Le PDF contient {format_count(len(targets), 'étiquette')} sur "
            f"{format_count(sheet_count, 'planche')}, dans l’ordre de la liste.",
            ACTUAL_SIZE_ADVICE,
        ]

    def print_for(self, recipients: Sequence[PostalRecipient]) -> ActionFile:
        sheet = LABEL_SHEETS[self.data["sheet"]]
        content = documents.render_labels(recipients, sheet, self.data["first_position"])
        return ActionFile(f"Étiquettes {today():%Y-%m-%d}.pdf", content)
