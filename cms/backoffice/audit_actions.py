"""Audit log actions for record edits, imports, the trash and outgoing e-mails."""

from cms.core import audit

audit.register(
    {
        "backoffice.edit": "Modification",
        "backoffice.edit_import": "Aperçu d’un import modifié",
        "backoffice.abandon_import": "Import abandonné",
        "backoffice.restore": "Restauration depuis la corbeille",
        "backoffice.revert": "Anciennes valeurs rétablies",
        "backoffice.forget": "Suppression définitive",
        "backoffice.other": "Autre action",
    }
)
for app_label in ("core", "imports", "outbox", "security"):
    audit.register_app(app_label)
