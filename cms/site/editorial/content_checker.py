"""Wagtail's accessibility checker, with every axe rule enabled instead of ten, and French messages.

The browser tests ensure that the site's templates pass every rule, so any error comes from the content.
"""

from wagtail.admin.userbar import ContentCheckerItem

#: French messages for the rules that an editor's text or image can break. Other rules keep the message of
#: axe.
MESSAGES_BY_RULE = {
    "image-alt": ("Image sans description", "Ajoutez une description dans la fiche de l’image."),
    "image-redundant-alt": (
        "Description qui répète le texte",
        "Décrivez l’image sans répéter le texte voisin.",
    ),
    "page-has-heading-one": ("Page sans titre", "Donnez un titre à la page."),
    "identical-links-same-purpose": (
        "Même texte pour des liens différents",
        "Donnez à chaque lien un texte qui indique sa destination.",
    ),
    "link-in-text-block": ("Lien peu visible", "Un lien doit se distinguer du texte qui l’entoure."),
    "color-contrast": (
        "Texte trop pâle",
        "Le contraste entre le texte et son fond doit être d’au moins 4,5 pour 1.",
    ),
    "list": ("Liste mal formée", "Une liste ne doit contenir que des éléments de liste."),
    "empty-table-header": ("En-tête de tableau vide", "Nommez chaque colonne."),
    "td-has-header": ("Tableau sans en-tête", "Nommez les colonnes dans la première ligne."),
    "duplicate-id": ("Ancre en double", "Deux éléments portent le même nom."),
    "valid-lang": ("Langue inconnue", "Corrigez le code de la langue."),
    "video-caption": ("Vidéo sans sous-titres", "Ajoutez des sous-titres ou une transcription."),
}


class FullCheckerItem(ContentCheckerItem):
    axe_run_only = None
    axe_messages = ContentCheckerItem.axe_messages | {
        rule: {"error_name": name, "help_text": advice} for rule, (name, advice) in MESSAGES_BY_RULE.items()
    }


def replace_content_checker(items: list) -> list:
    """Return the userbar items, with Wagtail's content checker replaced by FullCheckerItem."""
    return [
        FullCheckerItem(in_editor=item.in_editor) if isinstance(item, ContentCheckerItem) else item
        for item in items
    ]
