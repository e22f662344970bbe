"""The import format for newsletter contacts, such as journalists and partners outside the network."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

from django.db.models import QuerySet

from cms.core.cleaners import normalize_line
from cms.core.french import format_count
from cms.imports.columns import normalise_label
from cms.imports.confirmation import get_rows_to_import
from cms.imports.formats import INFO, Question, register
from cms.imports.keyed_records import KeyedFormat, KeyedReader
from cms.imports.models import ImportRow
from newsletter.audiences.contact_columns import EMAIL_HEADING, ContactResource
from newsletter.audiences.models import Contact, Suppression, Wish, address_hash
from newsletter.audiences.provider_exports import STATUS_COLUMNS, Status, get_statuses
from newsletter.audiences.services.imported_subscriptions import (
    delete_imported_subscriptions,
    get_preferences_by_newsletter,
    get_recorded_preference,
    import_subscriptions,
)
from newsletter.audiences.services.suppression_list import suppress_all
from newsletter.letters.models import Letter

#: A list of this many subscribers from which nobody ever opted out has probably lost its opt-outs.
MIN_SUBSCRIBERS_TO_ASK = 50
#: A contact has one field for its whole name, and the exports of e-mail providers have two.
FIRST_NAME_HEADINGS = {"prenom", "firstname", "first name"}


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
    exportable = True
    one, many, feminine = "contact", "contacts", False
    keys = {"address": "address"}
    derived = ("search_text",)
    beside = frozenset({"aside", "letters"})
    children = (Wish,)
    kept = "Les adresses bloquées le restent."

    def reader(self, headings):
        return ContactReader(self, headings)

    def is_always_read(self, heading):
        return normalise_label(heading) in STATUS_COLUMNS.keys() | FIRST_NAME_HEADINGS

    def notes(self, found, unused):
        return super().notes(found, [heading for heading in unused if not self.is_always_read(heading)])

    def understand(self, line, cells, finding, reader):
        for name, message in (
            ("address", "Indiquez l’adresse."),
            ("source", "Indiquez la source de cette adresse."),
        ):
            if not cells.get(name):
                finding.refuse(message, reader.record_columns[name].column_name)
        self._apply_status(line, cells, finding)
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
        if cells.get("letters") and not cells.get("known_since"):
            finding.refuse("Indiquez depuis quand cette personne reçoit la newsletter.", "Date de collecte")
        return cells

    def _apply_status(self, line, cells, finding):
        """Drop a row's subscriptions if any column gives a reason to, and keep the most serious reason."""
        marks = ("left", Status.OPTED_OUT), ("gone", Status.BOUNCED)
        statuses = get_statuses(line.cells) | {cells.pop("aside", "")}
        statuses |= {status for name, status in marks if cells.pop(name, False)}
        status = next((status for status in Status if status in statuses), None)
        if status:
            cells.pop("letters", None)
        if status == Status.UNCONFIRMED:
            finding.included = False
            finding.say(INFO, "Abonnement non confirmé, ou e-mails bloqués : la personne n’est pas abonnée.")
        elif status:
            cells["aside"] = status.value

    def find_records_by_key(self, values_list):
        hashes = [address_hash(values["address"]) for values in values_list if values.get("address")]
        self.aside = set(
            Suppression.objects.filter(address_hash__in=hashes).values_list("address_hash", flat=True)
        )
        self.answers = get_preferences_by_newsletter(
            {letter_id for row_values in values_list for letter_id in row_values.get("letters") or ()}
        )
        return super().find_records_by_key(values_list)

    def check_record(self, values, record, finding, reader):
        letters = values.pop("letters", None)
        if values.get("address") and address_hash(values["address"]) in self.aside:
            finding.say(INFO, "Cette adresse est bloquée : elle ne recevra aucune newsletter.", EMAIL_HEADING)
        elif values.get("address") and letters:
            self._subscribe(letters, values, record, finding, reader)

    def _subscribe(self, letters, values, record, finding, reader):
        """Keep the newsletters for which the address has no recorded preference, and report its opt-outs."""
        contact = record and record.pk
        preferences = {
            letter_id: get_recorded_preference(self.answers[letter_id], values["address"], contact)
            for letter_id in letters
        }
        if refused := [letter_id for letter_id, wants in preferences.items() if wants is False]:
            column = reader.columns["letters"]
            message = "Cette adresse s’est désinscrite de cette newsletter : elle n’est pas réabonnée."
            finding.say(INFO, message, column.column_name, column.display(refused))
        if new := [letter_id for letter_id, wants in preferences.items() if wants is None]:
            values["letters"] = new

    def outlook(self, rows):
        """Return the preview sentences stating how many contacts will be subscribed or suppressed."""
        subscribed = rows.filter(values__letters__isnull=False).count()
        suppressed = rows.filter(values__aside__isnull=False).count()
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
        if refused := get_refused_opt_outs(rows.values("batch")):
            sentences.append(
                "Des lignes refusées signalent une désinscription ou une adresse invalide. Elles sont tout "
                f"de même prises en compte : {format_count(len(refused), 'adresse bloquée')}."
            )
        return sentences

    def get_confirmation_question(self, batch):
        subscribers = get_rows_to_import(batch).filter(values__letters__isnull=False).count()
        opt_outs = batch.rows.filter(values__aside=Status.OPTED_OUT.value)
        if subscribers < MIN_SUBSCRIBERS_TO_ASK or opt_outs.exists():
            return None
        return Question(
            f"Ce fichier abonne {subscribers} contacts et ne contient aucune désinscription. Où sont les "
            "personnes qui se sont désinscrites ? Si une colonne les signale, associez-la à "
            "« Désinscrit ». Si elles sont dans un autre fichier, comme chez Mailchimp, "
            "importez-le aussi. Sinon, refaites l’export en incluant le statut d’abonnement.",
            "J’ai vérifié qu’aucun de ces contacts ne s’est désinscrit",
        )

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
        """Suppress or subscribe the imported addresses.

        Undoing the import does not lift a suppression, because only the owner of an address can do that.
        """
        suppress_all({record.address: values["aside"] for record, values in written if values.get("aside")})
        import_subscriptions(
            [(record, values["letters"]) for record, values in written if values.get("letters")], user
        )

    def get_related_changes(self, effects):
        new = [effect.object_id for effect in effects if effect.before is None]
        answers = Wish.objects.filter(contact__in=new).exclude(source=Wish.Source.IMPORT)
        message = "« {} » a modifié ses abonnements depuis."
        return dict.fromkeys(answers.values_list("contact", flat=True), message)

    def restore_related(self, back, effects, user):
        letters = {effect.object_id: effect.row.values.get("letters", ()) for effect in effects}
        delete_imported_subscriptions(
            {(contact, letter) for contact, chosen in letters.items() for letter in chosen}
        )

    def exported(self):
        contacts = list(Contact.objects.exclude(kind=Contact.Kind.READER))
        suppression_reasons = dict(Suppression.objects.values_list("address_hash", "reason"))
        answers = get_preferences_by_newsletter(Letter.objects.all())
        for contact in contacts:
            contact.letters = [
                letter_id
                for letter_id, preferences in answers.items()
                if preferences.contacts.get(contact.pk)
            ]
            contact.aside = suppression_reasons.get(address_hash(contact.address), "")
        data = ContactResource().export(contacts)
        return data.headers, list(data)


def get_refused_opt_outs(batch_ids: Iterable[int] | QuerySet) -> dict[str, str]:
    """Return the reason to suppress each address whose row cannot be imported, by address.

    An opt-out counts even if its row has a wrong date, or repeats an address that an earlier row subscribes.
    """
    rows = ImportRow.objects.filter(
        batch__in=batch_ids, state__in=ImportRow.UNREAD, values__aside__isnull=False
    )
    row_values = rows.values_list("values", flat=True)
    return {values["address"]: values["aside"] for values in row_values if values.get("address")}


class ContactReader(KeyedReader):
    def _changes(self, values, record):
        beside = {name: [None, values[name]] for name in self.format.beside if name in values}
        if address_hash(record.address) in self.format.aside:
            beside.pop("aside", None)
        return super()._changes(values, record) | beside


register(ContactsFormat())
