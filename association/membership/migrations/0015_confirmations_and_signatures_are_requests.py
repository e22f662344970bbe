from django.conf import settings
from django.db import migrations, models
from django.db.models import Exists, F, OuterRef, Q, Subquery
from django.db.models.functions import TruncDate

from cms.ops.full_export.removed_data import save_rows
from cms.requests.migration_steps import add_request_fields, copy_days

LINK = "membership.signinglink"
SAVE_LINKS = save_rows(
    "membership.SigningLink",
    "Anciens liens de signature",
    {
        "Adhérent": "membership__organisation__name",
        "Texte": "campaign__text__kind",
        "Version": "campaign__text__version",
        "Adresse": "email",
        "Créé le": "created_at",
        "Dernier e-mail le": "sent_at",
        "E-mails envoyés": "email_count",
        "Annulé le": "revoked_at",
    },
)


def convert_confirmations(apps):
    """Who closed a campaign, and at what time, stays in its entry of the audit log."""
    campaigns = apps.get_model("membership", "ConfirmationCampaign").objects
    campaigns.update(closed_on=TruncDate("closed_at"))
    rows = apps.get_model("membership", "Confirmation").objects.all()
    copy_days(rows, "asked_on", "sent_at")
    copy_days(rows, "reminded_on", "sent_at")
    opening = campaigns.filter(pk=OuterRef("campaign")).values(day=TruncDate("opened_at"))
    rows.filter(asked_on=None).update(asked_on=Subquery(opening))


def convert_merge_journals(apps):
    """Keep it possible to undo a merge that moved or dropped a confirmation."""
    for merge in apps.get_model("merging", "Merge").objects.filter(journal__has_key="row_hashes"):
        hashes = [row[2] for row in merge.journal["row_hashes"] if row[0] == "membership.confirmation"]
        for columns in hashes:
            columns.pop("asked_on", None)
        entries = [entry for entry in merge.journal["entries"] if entry["model"] == "membership.confirmation"]
        for before in (entry.get("before", {}) for entry in entries):
            if day := before.get("reminded_on") or before.get("asked_on"):
                before["sent_at"] = f"{day}T12:00:00+00:00"
            else:
                before.pop("asked_on", None)
        if hashes or entries:
            merge.save(update_fields=["journal"])


def forget_links(apps, keys):
    """Keep it possible to undo a merge that moved one of the links that go."""
    for merge in apps.get_model("merging", "Merge").objects.filter(journal__has_key="row_hashes"):
        hashes = [row for row in merge.journal["row_hashes"] if row[0] != LINK or row[1] not in keys]
        if hashes != merge.journal["row_hashes"]:
            entries = [row for row in merge.journal["entries"] if row["model"] != LINK or row["pk"] not in keys]
            merge.journal |= {"row_hashes": hashes, "entries": entries}
            merge.save(update_fields=["journal"])


def convert_signatures(apps):
    campaigns = apps.get_model("membership", "SignatureCampaign").objects
    campaigns.update(closed_on=TruncDate("closed_at"))
    links = apps.get_model("membership", "SigningLink").objects
    links.update(asked_on=TruncDate("created_at"))
    links.filter(sent_at__lt=F("created_at")).update(asked_on=TruncDate("sent_at"))

    # A member keeps one row in a campaign: the link that signed, else the one that works, else the last.
    proofs = apps.get_model("membership", "OnlineSignature").objects.filter(link=OuterRef("pk"))
    in_campaigns = links.exclude(campaign=None)
    best_first = in_campaigns.order_by(Exists(proofs).desc(), F("revoked_at").desc(nulls_first=True), "-pk")
    kept = {}
    replaced = []
    for link in best_first:
        if kept.setdefault((link.membership_id, link.campaign_id), link) != link:
            replaced.append(link.pk)
    if replaced or links.filter(email_count__gt=1).exists():
        SAVE_LINKS.code(apps, None)
    forget_links(apps, replaced)
    links.filter(pk__in=replaced).delete()

    signatures = apps.get_model("membership", "Signature").objects
    members = apps.get_model("membership", "Membership").objects.filter(status="active")
    for campaign in campaigns.exclude(opened_at=None):
        signed = signatures.filter(text=campaign.text_id, membership=OuterRef("membership"))
        rows = links.filter(campaign=campaign).annotate(signed_on=Subquery(signed.values("signed_on")))
        copy_days(rows, "signed_on", "answered_at")
        if campaign.closed_on is None:
            unasked = members.exclude(signatures__text=campaign.text_id).exclude(signing_links__campaign=campaign)
            links.bulk_create(
                links.model(campaign=campaign, membership=member, asked_on=campaign.opened_at.date())
                for member in unasked
            )


def convert(apps, schema_editor):
    convert_confirmations(apps)
    convert_merge_journals(apps)
    convert_signatures(apps)
    schema_editor.connection.check_constraints()  # PostgreSQL alters no table that has pending checks.


def convert_campaign(model_name):
    return [
        migrations.RenameField(model_name, "deadline", "due_on"),
        migrations.AlterField(model_name, "due_on", models.DateField("date limite")),
        migrations.AddField(model_name, "closed_on", models.DateField("close le", null=True, editable=False)),
    ]


def get_request_field(name):
    return next(operation.field for operation in add_request_fields("") if operation.name == name)


class Migration(migrations.Migration):
    dependencies = [
        ("membership", "0014_one_list_of_organisations"),
        ("merging", "0001_initial"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        *convert_campaign("confirmationcampaign"),
        *convert_campaign("signaturecampaign"),
        *add_request_fields("confirmation", existing=["asked_on", "answered_at"]),
        *add_request_fields("signinglink", existing=["sent_at"]),
        migrations.AlterField("signinglink", "sent_at", get_request_field("sent_at")),
        migrations.AlterField("signinglink", "expires_on", models.DateField("valable jusqu’au", null=True)),
        migrations.RemoveConstraint("signinglink", "signing_link_one_per_member_and_campaign"),
        migrations.RemoveConstraint("signaturecampaign", "signature_campaign_one_running_per_text"),
        migrations.RunPython(convert),
        migrations.AlterField("confirmation", "asked_on", get_request_field("asked_on")),
        migrations.AlterField("confirmation", "answered_at", get_request_field("answered_at")),
        migrations.RemoveField("confirmation", "reminded_on"),
        migrations.RemoveField("confirmationcampaign", "closed_at"),
        migrations.RemoveField("confirmationcampaign", "closed_by"),
        migrations.RemoveField("signaturecampaign", "closed_at"),
        migrations.RemoveField("signaturecampaign", "state"),
        migrations.RemoveField("signinglink", "email_count"),
        migrations.AlterModelOptions(
            "signinglink",
            {
                "default_permissions": (),
                "ordering": ["-id"],
                "verbose_name": "lien de signature",
                "verbose_name_plural": "liens de signature",
            },
        ),
        migrations.AddConstraint(
            "signinglink",
            models.UniqueConstraint(
                fields=("membership", "campaign"), name="signing_link_one_per_member_and_campaign"
            ),
        ),
        migrations.AddConstraint(
            "signaturecampaign",
            models.UniqueConstraint(
                condition=Q(closed_on=None),
                fields=("text",),
                name="signature_campaign_one_running_per_text",
                violation_error_message="Une campagne est déjà en cours pour cette version.",
            ),
        ),
    ]
