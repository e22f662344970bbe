"""Move the PDF files of quotes and agreements to the issued documents, and give their content one shape.

The wording stays that of the day of issue: an agreement of version 1.0 gains no clause.
"""

from django.db import migrations

from cms.documents.moved_files import move_files


def move_document_files(apps, schema_editor):
    documents = apps.get_model("billing", "BillingDocument").objects.exclude(file="")
    rows = (
        {"object_id": pk, "file": name, "issued_on": day}
        for pk, name, day in documents.values_list("pk", "file", "issued_on")
    )
    move_files(apps, "billing.BillingDocument", "billing.document", rows)


def count_trainees(count):
    return f"{count} stagiaires" if count > 1 else f"{count} stagiaire"


def get_clauses(conditions):
    if conditions is None:
        return {"course_clauses": [], "payment_clauses": []}
    if conditions["capacity"]:
        size = f"Effectif : {count_trainees(conditions['capacity'])} au plus."
    else:
        size = f"Effectif : {count_trainees(conditions['registered'])} à ce jour, sans limite de places."
    if percent := conditions["remote_percent"]:
        size += f" Les enseignements à distance, en visioconférence, représentent {percent} % de la durée."
    methods = f"Méthodes et moyens pédagogiques et techniques : {conditions['methods'].rstrip('.')}."
    options = ", et les options en entier" if conditions["has_options"] else ""
    payment = [
        f"La facture se règle sous {conditions['payment_days']} jours, par l’un des moyens qu’elle indique.",
        "En cas de cessation anticipée de la formation ou d’abandon, le prix est dû au prorata des heures "
        f"suivies{options}.",
    ]
    return {"course_clauses": [size, methods], "payment_clauses": payment}


def convert_content(apps, schema_editor):
    documents = apps.get_model("billing", "BillingDocument").objects
    for pk, content in list(documents.values_list("pk", "content")):
        if number := content["seller"].pop("activity_number", ""):
            content["seller"]["declaration"] = f"Déclaration d’activité n° {number}"
        clauses = get_clauses(content.pop("conditions", None))
        documents.filter(pk=pk).update(content={"replaces": [], "is_flat": False} | clauses | content)


class Migration(migrations.Migration):
    dependencies = [("documents", "0001_initial"), ("billing", "0010_baseline")]

    operations = [migrations.RunPython(move_document_files), migrations.RunPython(convert_content)]
