"""The e-mail to the owner of a scheduled drug sheet that could not be published."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse

from cms.mail.services import queue_email

if TYPE_CHECKING:
    from knowledge.drugs.models.drug_sheets import DrugSheetPage


#: The log action that Wagtail's publish_scheduled command passes to Page.publish().
SCHEDULED_PUBLISH_ACTION = "wagtail.publish.scheduled"


def notify_owner(sheet: DrugSheetPage) -> None:
    """E-mail the owner of a sheet that stayed a draft, if they still have back-office access."""
    owner = sheet.owner
    if owner is None or not owner.works_in_back_office:
        return
    queue_email(
        kind="knowledge.drug_sheet_not_published",
        to=owner.email,
        template="knowledge/drugs/emails/drug_sheet_not_published.html",
        context={
            "name": owner.get_full_name(),
            "page": sheet,
            "address": settings.SITE_URL + reverse("wagtailadmin_pages:edit", args=[sheet.pk]),
        },
    )
