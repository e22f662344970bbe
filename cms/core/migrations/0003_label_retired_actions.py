"""Store in each log entry of an action that nothing records its French labels, beside the action's name."""

from django.db import migrations

ACTION_LABELS = {
    "charter.review": "Dossier de financement relu",
    "governance.print_voting_codes": "Codes de vote imprimés",
    "groups.add_deliverable": "Livrable prévu",
    "groups.ask_coordination": "Demande à la coordination",
    "groups.deliver": "Livrable livré",
    "membership.absent": "Adhérent absent à l’audition",
    "membership.copy_rates": "Montant repris de l’année précédente",
    "membership.drop_exclusion": "Procédure de radiation abandonnée",
    "membership.heard": "Adhérent entendu",
    "membership.open_exclusion": "Procédure de radiation ouverte",
    "membership.strike_off": "Radiation décidée",
    "membership.summon": "Convocation à une audition",
    "people.leave_psc": "Pro Santé Connect retiré par la personne",
    "people.load_rpps": "Fichier RPPS importé",
    "steering.add_to_letter": "Reprise dans une newsletter",
}
#: The fields that no model has. The log shows the name of such a field as it is stored.
EXCLUSION_FIELD_LABELS = {
    "closing_reason": "motif de l’abandon",
    "decision": "décision",
    "hearing_at": "audition le",
    "hearing_place": "lieu de l’audition",
    "hearing_report": "compte rendu de l’audition",
    "on": "le",
    "reason": "motif",
}
DELIVERABLE_FIELD_LABELS = {"delivered_on": "livré le", "kind": "livrable"}
DELIVERABLE_KIND_LABELS = {
    "guideline": "Référentiel",
    "tool": "Outil pratique",
    "survey": "Enquête",
    "training": "Formation",
    "publication": "Publication",
    "other": "Autre",
}


def label_entries(apps, schema_editor):
    entries = apps.get_model("core", "AuditEntry")._base_manager
    for entry in entries.filter(action__in=ACTION_LABELS):
        data = (entry.data or {}) | {"action": entry.action, "action_label": ACTION_LABELS[entry.action]}
        labels = EXCLUSION_FIELD_LABELS if entry.action.startswith("membership.") else DELIVERABLE_FIELD_LABELS
        if "fields" in data:
            data["fields"] = [labels.get(name, name) for name in data["fields"]]
        changes = {"action": "backoffice.other", "data": data}
        if values := entry.values:
            if "kind" in values:
                values["kind"] = [DELIVERABLE_KIND_LABELS.get(kind, kind) for kind in values["kind"]]
            changes["values"] = {labels.get(name, name): pair for name, pair in values.items()}
        entries.filter(pk=entry.pk).update(**changes)


class Migration(migrations.Migration):
    dependencies = [("core", "0002_remove_two_registers")]

    operations = [migrations.RunPython(label_entries, migrations.RunPython.noop)]
