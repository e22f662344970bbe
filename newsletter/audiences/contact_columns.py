"""The columns of the contact import file, with the headings and values used by other e-mailing tools."""

from typing import Any

from import_export import resources

from cms.core.cleaners import clean_email
from cms.imports.columns import Column, FileLabels
from cms.imports.widgets import (
    NO_WORDS,
    AmbiguousCellError,
    CellWidget,
    ChoiceCellWidget,
    MultipleLookupCellWidget,
    StartDateCellWidget,
    TextCellWidget,
    ValidatedCellWidget,
)
from newsletter.audiences.models import Contact
from newsletter.audiences.provider_exports import ExclusionReason, get_file_status, is_flagged
from newsletter.audiences.tags import parse_tags
from newsletter.issues.models import Newsletter

EMAIL_HEADING = "Adresse e-mail"


class ContactStatusChoices:
    """The choices of the status column, and their synonyms in the exports of other tools."""

    choices = [
        ("", "Actif"),
        (ExclusionReason.OPTED_OUT.value, "Désinscrit"),
        (ExclusionReason.BOUNCED.value, "NPAI"),
        (ExclusionReason.COMPLAINED.value, "Plainte"),
        (ExclusionReason.UNCONFIRMED.value, "Non confirmé"),
    ]
    synonyms = {
        **dict.fromkeys(("abonné", "inscrit", "valide", "ok", "oui", "vrai", "subscribed", "active"), ""),
        **dict.fromkeys(
            ("désabonné", "désinscription", "désabonnement", "non abonné", "non inscrit", *NO_WORDS,
             "refus", "refusé", "opposition", "opposé", "stop", "ne plus contacter", "ne pas contacter",
             "liste noire", "unsubscribed", "opt out", "blacklisted", "blocklisted", "blacklisté",
             "blocklisté", "exclu", "excluded"),
            ExclusionReason.OPTED_OUT.value,
        ),
        **dict.fromkeys(
            ("invalide", "adresse invalide", "adresse inconnue", "inconnu", "erreur", "rejeté", "retour",
             "bounce", "bounced", "hard bounce", "rebond", "cleaned", "nettoyé", "blocked", "bloqué"),
            ExclusionReason.BOUNCED.value,
        ),
        **dict.fromkeys(("spam", "indésirable", "complaint"), ExclusionReason.COMPLAINED.value),
        **dict.fromkeys(
            ("en attente", "à confirmer", "pending", "nonsubscribed", "non-subscribed", "transactional"),
            ExclusionReason.UNCONFIRMED.value,
        ),
    }  # fmt: skip


class StatusChoice(ChoiceCellWidget):
    """A widget that suggests no answer for an unknown status, because « Inactif » resembles « Actif »."""

    def clean(self, value, row=None, **kwargs):
        try:
            return super().clean(value)
        except AmbiguousCellError as question:
            question.is_likely = False
            raise


def suggest_status(labels: FileLabels) -> str:
    """Return the label of the status that the name of a Mailchimp file gives to all its rows, or ""."""
    return dict(ContactStatusChoices.choices).get(get_file_status(labels.file_name), "")


class FlagWidget(CellWidget):
    """A widget for an opt-out or bounce column, where a cross, a date or any word but a "no" means yes."""

    def clean(self, value, row=None, **kwargs):
        return is_flagged(value)


class TagListWidget(CellWidget):
    """A widget for a list of tags, cleaned to their labels."""

    def clean(self, value: str, row: object = None, **kwargs: Any) -> list[str]:
        return parse_tags(value)

    def render(self, value: list[str] | None, obj: object = None, **kwargs: object) -> str:
        return ", ".join(value or ())


def clean_lowercase_email(text: str) -> str:
    return clean_email(text).lower()


class ContactResource(resources.ModelResource):
    address = Column(
        EMAIL_HEADING,
        "address",
        widget=ValidatedCellWidget(clean_lowercase_email),
        required=True,
        example="camille.exemple@presse.example",
        aliases=("e-mail", "email", "courriel", "mail", "adresse", "email address"),
    )
    name = Column("Nom", "name", widget=TextCellWidget(160), example="Camille Exemple")
    organisation = Column(
        "Organisation", "organisation", widget=TextCellWidget(160), example="Le Journal d’exemple"
    )
    kind = Column(
        "Nature",
        "kind",
        widget=ChoiceCellWidget(Contact.Kind, exclude=[Contact.Kind.READER]),
        essential=False,
        help="Presse, Partenaire ou Autre.",
        example="Presse",
    )
    tags = Column(
        "Étiquettes",
        "tags",
        widget=TagListWidget(),
        exact_heading_only=True,
        help="Séparées par des virgules. Elles s’ajoutent à celles du contact, et sont créées au besoin.",
        example="Presse régionale, Congrès 2026",
        aliases=("étiquette", "tags", "tag"),
    )
    other_tags = Column(
        "Autres étiquettes",
        widget=TagListWidget(),
        exact_heading_only=True,
        help="Une seconde colonne à lire comme des étiquettes, par exemple la profession.",
        aliases=("profession",),
    )
    file_tags = Column(
        "Étiquette pour tout le fichier",
        widget=TagListWidget(),
        ask_if_missing=True,
        exact_heading_only=True,
        help="Facultative. Par exemple le nom de la liste dans votre ancien outil.",
    )
    source = Column(
        "Source",
        "source",
        widget=TextCellWidget(200),
        required=True,
        help="Comment la personne a donné son adresse ou accepté la newsletter. Elle a le droit de le "
        "savoir.",
        example="Carte remise au congrès de mars 2026",
        aliases=("d’où vient cette adresse", "origine", "consentement"),
    )
    known_since = Column(
        "Date de collecte",
        "known_since",
        widget=StartDateCellWidget(),
        ask_if_missing=True,
        required_with="Abonné à",
        help="Obligatoire avec « Abonné à » : elle sert de date d’abonnement. Date complète ou année seule.",
        example="12/03/2026",
        aliases=(
            "connue depuis le",
            "inscrit le",
            "abonné le",
            "date d’inscription",
            "optin time",
            "added time",
            "subscribedat",
        ),
    )
    newsletters = Column(
        "Abonné à",
        "newsletters",
        widget=MultipleLookupCellWidget(
            Newsletter,
            by=("name",),
            missing="Aucune newsletter ne s’appelle « {} » : créez-la, ou ignorez cette colonne.",
            ask_if_unknown=True,
        ),
        ask_if_missing=True,
        help="La newsletter que ces personnes recevaient déjà, si elles l’ont acceptée. Sinon, laissez vide.",
        aliases=("lettre", "lettres", "liste", "listes", "liste de diffusion", "newsletter", "lists"),
    )
    status = Column(
        "Statut",
        "status",
        widget=StatusChoice(
            ContactStatusChoices, synonyms=ContactStatusChoices.synonyms, ask_if_unknown=True
        ),
        suggest_value=suggest_status,
        help="Actif, Désinscrit, NPAI, Plainte ou Non confirmé. Seuls les contacts actifs sont abonnés.",
        example="Actif",
        aliases=("état", "statut abonnement", "status", "actif", "abonné", "abonnement", "inscrit"),
    )
    unsubscribed = Column(
        "Désinscrit",
        widget=FlagWidget(),
        essential=True,
        help="oui, non ou la date.",
        aliases=("désabonné", "désinscrit le", "désabonné le", "désinscription", "désabonnement", "stop"),
    )
    bounced = Column(
        "NPAI",
        widget=FlagWidget(),
        essential=True,
        exact_heading_only=True,  # A soft_bounce column must not suppress an address.
        help="oui ou non.",
        aliases=("adresse invalide", "bounce"),
    )

    class Meta:
        model = Contact
        fields = (
            "address", "name", "organisation", "kind", "tags", "other_tags", "file_tags", "source",
            "known_since", "newsletters", "status", "unsubscribed", "bounced",
        )  # fmt: skip
        import_order = export_order = fields
