"""The import format for newsletter contacts, such as journalists and partners outside the network."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from functools import cached_property

from django.db.models import QuerySet

from association.custom_fields.models import CustomFieldSet
from association.custom_fields.rules import YES
from association.people.models import PersonEmail
from cms.core.cleaners import normalize_line
from cms.core.french import format_count
from cms.imports.columns import normalise_label
from cms.imports.confirmation import get_rows_to_import
from cms.imports.formats import INFO, FileWarning, register
from cms.imports.keyed_records import KeyedFormat, KeyedReader
from cms.imports.models import ImportBatch, ImportRow
from newsletter.audiences.contact_columns import EMAIL_HEADING, ContactResource
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression, address_hash
from newsletter.audiences.provider_exports import STATUS_COLUMNS, ExclusionReason, get_statuses
from newsletter.audiences.services.imported_subscriptions import (
    delete_imported_subscriptions,
    get_preferences_by_newsletter,
    get_recorded_preference,
    import_subscriptions,
)
from newsletter.audiences.services.suppression_list import suppress_all
from newsletter.audiences.tags import fold_tag, get_or_create_tag_keys, remove_repeated_tags
from newsletter.issues.models import Newsletter

#: A list of this many subscribers from which nobody ever opted out has probably lost its opt-outs.
MIN_SUBSCRIBERS_TO_ASK = 50
#: A contact has one field for its whole name, and the exports of e-mail providers have two.
FIRST_NAME_HEADINGS = {"prenom", "firstname", "first name"}
MAX_LISTED_TAGS = 20
TAG_COLUMNS = ("tags", "other_tags", "file_tags")


class ContactsFormat(KeyedFormat):
    name = "contacts"
    label = "Contacts des newsletters (notre tableur)"
    description = (
        "Contacts extérieurs au réseau : journalistes, partenaires. Une ligne sans source est refusée. Les "
        "abonnements existants sont repris avec la preuve de l’accord, sauf en cas de désinscription sur "
        "ce site. Les adresses désinscrites d’un autre outil ou qui n’existent plus sont bloquées "
        "définitivement. Aucun e-mail n’est envoyé. Les exports de Brevo, Mailjet et Mailchimp sont "
        "reconnus."
    )
    icon = "mail"
    model = Contact
    resource_class = ContactResource
    is_exportable = True
    singular_noun = "contact"
    plural_noun = "contacts"
    is_noun_feminine = False
    keys = {"address": "address"}
    derived_fields = ("search_text",)
    related_fields = frozenset({"status", "newsletters", "tags"})
    child_models = (SubscriptionPreference,)
    undo_note = "Les adresses bloquées le restent, et les étiquettes créées restent proposées."

    def get_reader(self, headings):
        return ContactReader(self, headings)

    def is_always_read(self, heading):
        return normalise_label(heading) in STATUS_COLUMNS.keys() | FIRST_NAME_HEADINGS

    def get_file_notes(self, matched, unused):
        return super().get_file_notes(
            matched, [heading for heading in unused if not self.is_always_read(heading)]
        )

    def get_field_values(self, line, cells, line_result, reader):
        for name, message in (
            ("address", "Indiquez l’adresse."),
            ("source", "Indiquez la source de cette adresse."),
        ):
            if not cells.get(name):
                line_result.add_error(message, reader.record_columns[name].column_name)
        self._apply_status(line, cells, line_result)
        for heading, first_name in line.cells.items():
            name = cells.get("name")
            if (
                normalise_label(heading) in FIRST_NAME_HEADINGS
                and name
                and not name.startswith(f"{first_name} ")
            ):
                cells["name"] = normalize_line(f"{first_name} {name}")[:160]
        if not cells.get("known_since") and (confirmed_at := line.cells.get("CONFIRM_TIME")):
            # Mailchimp leaves OPTIN_TIME empty for the contacts that did not come through its form.
            with suppress(ValueError):
                cells["known_since"] = reader.columns["known_since"].widget.clean(confirmed_at)
        if cells.get("newsletters") and not cells.get("known_since"):
            line_result.add_error(
                "Indiquez depuis quand cette personne reçoit la newsletter.", "Date de collecte"
            )
        return cells

    def _apply_status(self, line, cells, line_result):
        """Drop a row's subscriptions if any column gives a reason to, and keep the most serious reason."""
        flags = ("unsubscribed", ExclusionReason.OPTED_OUT), ("bounced", ExclusionReason.BOUNCED)
        statuses = get_statuses(line.cells) | {cells.pop("status", "")}
        statuses |= {status for name, status in flags if cells.pop(name, False)}
        status = next((status for status in ExclusionReason if status in statuses), None)
        if status:
            cells.pop("newsletters", None)
        if status == ExclusionReason.UNCONFIRMED:
            line_result.is_included = False
            line_result.add_message(
                INFO, "Abonnement non confirmé, ou e-mails bloqués : la personne n’est pas abonnée."
            )
        elif status:
            cells["status"] = status.value

    def find_records_by_key(self, values_list):
        hashes = [address_hash(values["address"]) for values in values_list if values.get("address")]
        self.suppressed_hashes = set(
            Suppression.objects.filter(address_hash__in=hashes).values_list("address_hash", flat=True)
        )
        self.preferences = get_preferences_by_newsletter(
            {
                newsletter_id
                for row_values in values_list
                for newsletter_id in row_values.get("newsletters") or ()
            }
        )
        return super().find_records_by_key(values_list)

    def check_record(self, values, record, line_result, reader):
        reader.merge_tags(values, record)
        newsletters = values.pop("newsletters", None)
        if values.get("address") and address_hash(values["address"]) in self.suppressed_hashes:
            line_result.add_message(
                INFO, "Cette adresse est bloquée : elle ne recevra aucune newsletter.", EMAIL_HEADING
            )
        elif values.get("address") and newsletters:
            self._subscribe(newsletters, values, record, line_result, reader)

    def _subscribe(self, newsletters, values, record, line_result, reader):
        """Keep the newsletters for which the address has no recorded preference, and report its opt-outs."""
        contact = record.pk if record else None
        preferences = {
            newsletter_id: get_recorded_preference(
                self.preferences[newsletter_id], values["address"], contact
            )
            for newsletter_id in newsletters
        }
        refused = [pk for pk, is_subscribed in preferences.items() if is_subscribed is False]
        if refused:
            column = reader.columns["newsletters"]
            message = "Cette adresse s’est désinscrite de cette newsletter : elle n’est pas réabonnée."
            line_result.add_message(INFO, message, column.column_name, column.display(refused))
        new = [pk for pk, is_subscribed in preferences.items() if is_subscribed is None]
        if new:
            values["newsletters"] = new

    def get_preview_warnings(self, rows):
        """Return the preview sentences stating how many contacts will be subscribed or suppressed."""
        subscribed = rows.filter(values__newsletters__isnull=False).count()
        suppressed = rows.filter(values__status__isnull=False).count()
        sentences = []
        if subscribed:
            count_label = format_count(subscribed, "contact abonné")
            sentences.append(
                f"{count_label} à une newsletter, dès son prochain numéro : aucun e-mail n’est envoyé "
                "maintenant."
            )
        if suppressed:
            count_label = f"{format_count(suppressed, 'contact désinscrit')} ou sans adresse valable"
            sentences.append(
                f"{count_label} : aucune newsletter ne leur sera envoyée, même si l’import est annulé."
            )
        if new_tags := _get_new_tags(rows):
            examples = ", ".join(new_tags[:MAX_LISTED_TAGS])
            end = "…" if len(new_tags) > MAX_LISTED_TAGS else "."
            sentences.append(f"{format_count(len(new_tags), 'étiquette')} à créer : {examples}{end}")
        addresses = rows.exclude(values__address=None).values_list("values__address", flat=True)
        reliable_addresses = PersonEmail.objects.reliable().values_list("address", flat=True)
        known = set(addresses).intersection(reliable_addresses)
        if known:
            sentences.append(
                f"{format_count(len(known), 'adresse')} déjà dans « Personnes » : les abonnements "
                "figureront sur la fiche de la personne, sauf si l’adresse est partagée."
            )
        if refused := get_refused_opt_outs(rows.values("batch")):
            sentences.append(
                "Des lignes refusées signalent une désinscription ou une adresse invalide. Elles sont tout "
                f"de même prises en compte : {format_count(len(refused), 'adresse bloquée')}."
            )
        return sentences

    def get_confirmation_question(self, batch):
        subscribers = get_rows_to_import(batch).filter(values__newsletters__isnull=False).count()
        opt_outs = batch.rows.filter(values__status=ExclusionReason.OPTED_OUT.value)
        if subscribers < MIN_SUBSCRIBERS_TO_ASK or opt_outs.exists():
            return None
        return FileWarning(
            f"Ce fichier abonne {subscribers} contacts et ne contient aucune désinscription. Où sont les "
            "personnes qui se sont désinscrites ? Si une colonne les signale, associez-la à "
            "« Désinscrit ». Si elles sont dans un autre fichier, comme chez Mailchimp, "
            "importez-le aussi. Sinon, refaites l’export en incluant le statut d’abonnement.",
            "J’ai vérifié qu’aucun de ces contacts ne s’est désinscrit",
        )

    def find_stale_rows(self, batch: ImportBatch, rows: list[ImportRow]) -> list[ImportRow]:
        """Also return the rows whose contact's tags have changed since the preview."""
        stale_rows = super().find_stale_rows(batch, rows)
        tagged_rows = [row for row in rows if "tags" in row.changes and row not in stale_rows]
        contacts = Contact.objects.in_bulk([row.object_id for row in tagged_rows])
        definitions = CustomFieldSet(Contact)
        return stale_rows + [
            row
            for row in tagged_rows
            if definitions.get_tag_labels(contacts[row.object_id].custom_values) != row.changes["tags"][0]
        ]

    def title(self, values, record):
        return str(record or values.get("name") or values.get("address") or "")

    def prepare(self, record):
        record.prepare_for_save()

    def describe_refused_rows(self, batch):
        opt_outs = get_refused_opt_outs([batch.pk])
        return f"Bloquer {format_count(len(opt_outs), 'adresse')} des lignes refusées" if opt_outs else ""

    def apply_refused_rows(self, batch):
        suppress_all(get_refused_opt_outs([batch.pk]))

    def write_related(self, written, user):
        """Tag the imported contacts, and suppress or subscribe their addresses.

        Undoing the import does not lift a suppression, because only the owner of an address can do that.
        """
        _write_tags(written)
        suppress_all({record.address: values["status"] for record, values in written if values.get("status")})
        import_subscriptions(
            [(record, values["newsletters"]) for record, values in written if values.get("newsletters")], user
        )

    def get_related_changes(self, effects):
        new = [effect.object_id for effect in effects if effect.before is None]
        answers = SubscriptionPreference.objects.filter(contact__in=new).exclude(
            source=SubscriptionPreference.Source.IMPORT
        )
        message = "« {} » a modifié ses abonnements depuis."
        return dict.fromkeys(answers.values_list("contact", flat=True), message)

    def restore_related(self, back, effects, user):
        _write_tags(back)
        newsletters = {effect.object_id: effect.row.values.get("newsletters", ()) for effect in effects}
        delete_imported_subscriptions(
            {(contact, newsletter) for contact, chosen in newsletters.items() for newsletter in chosen}
        )

    def export_rows(self):
        contacts = list(Contact.objects.exclude(kind=Contact.Kind.READER))
        suppression_reasons = dict(Suppression.objects.values_list("address_hash", "reason"))
        answers = get_preferences_by_newsletter(Newsletter.objects.all())
        definitions = CustomFieldSet(Contact)
        for contact in contacts:
            contact.tags = definitions.get_tag_labels(contact.custom_values)
            contact.newsletters = [
                newsletter_id
                for newsletter_id, preferences in answers.items()
                if preferences.contacts.get(contact.pk)
            ]
            contact.status = suppression_reasons.get(address_hash(contact.address), "")
        data = ContactResource().export(contacts)
        return data.headers, list(data)


def _get_new_tags(rows: QuerySet[ImportRow]) -> list[str]:
    """Return the labels of the tags that importing these rows would create."""
    known = {fold_tag(tag.label) for tag in CustomFieldSet(Contact).tags}
    tag_lists = rows.filter(values__tags__isnull=False).values_list("values__tags", flat=True)
    labels = remove_repeated_tags(label for tag_list in tag_lists for label in tag_list)
    return [label for label in labels if fold_tag(label) not in known]


def _write_tags(written: list[tuple[Contact, dict]]) -> None:
    """Give each contact the tags that its values list under "tags", and no others."""
    tagged = [(contact, values["tags"]) for contact, values in written if "tags" in values]
    keys = get_or_create_tag_keys(label for _, labels in tagged for label in labels)
    for contact, labels in tagged:
        contact.custom_values = {keys[label]: YES for label in labels}
    Contact.objects.bulk_update([contact for contact, _ in tagged], ["custom_values"], batch_size=200)


def get_refused_opt_outs(batch_ids: Iterable[int] | QuerySet) -> dict[str, str]:
    """Return the reason to suppress each address whose row cannot be imported, by address.

    An opt-out counts even if its row has a wrong date, or repeats an address that an earlier row subscribes.
    """
    rows = ImportRow.objects.filter(
        batch__in=batch_ids, state__in=ImportRow.BLOCKED_STATES, values__status__isnull=False
    )
    row_values = rows.values_list("values", flat=True)
    return {values["address"]: values["status"] for values in row_values if values.get("address")}


class ContactReader(KeyedReader):
    @cached_property
    def definitions(self) -> CustomFieldSet:
        return CustomFieldSet(Contact)

    def merge_tags(self, values: dict, record: Contact | None) -> None:
        """Replace the tag columns of a line with "tags": all those of the contact, if the line changes them.

        Tags are added to those of the contact, and « (vide) » in the main column removes them first.
        """
        current = self.definitions.get_tag_labels(record.custom_values) if record else []
        is_cleared = "tags" in values and values["tags"] is None
        kept = [] if is_cleared else current
        listed: list[str] = []
        for name in TAG_COLUMNS:
            listed += values.pop(name, None) or []
        known = set(map(fold_tag, kept))
        added = [label for label in remove_repeated_tags(listed) if fold_tag(label) not in known]
        labels = kept + added
        if set(map(fold_tag, labels)) != set(map(fold_tag, current)):
            values["tags"] = labels

    def _changes(self, values, record):
        beside = {name: [None, values[name]] for name in self.format.related_fields if name in values}
        if "tags" in values:
            beside["tags"] = [self.definitions.get_tag_labels(record.custom_values), values["tags"]]
        if address_hash(record.address) in self.format.suppressed_hashes:
            beside.pop("status", None)
        return super()._changes(values, record) | beside


register(ContactsFormat())
