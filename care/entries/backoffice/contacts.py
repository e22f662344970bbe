"""Back-office views of 3C attachments (« Rattachements aux 3C ») and contacts (« Secrétaires de RCP »)."""

from wagtail.admin.panels import FieldPanel, FieldRowPanel
from wagtail.admin.ui.tables import Column

from care.boards.services.centres import update_board_centres
from care.entries.services.contacts import send_contact_welcome
from care.facilities.record_forms import FacilityRecordViewSet
from care.models import CentreAttachment, DirectoryContact
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.fields import LastDayPanel
from cms.backoffice.viewsets import RecordViewSet

PERIOD_PANEL = FieldRowPanel([FieldPanel("start_on"), LastDayPanel()])
PERIOD_COLUMNS = [
    AbsoluteDateColumn("start_on", label="À partir du", sort_key="start_on"),
    AbsoluteDateColumn("last_day", label="Jusqu’au", sort_key="end_on"),
]


class AttachmentViewSet(FacilityRecordViewSet):
    model = CentreAttachment
    icon = "link"
    add_label = "Rattacher un établissement"
    search_fields = ("facility__search_text", "centre__search_text")
    select_related = ("facility", "centre")
    ordering = ("centre__search_text", "facility__search_text", "pk")
    panels = [FieldPanel("facility"), FieldPanel("centre"), PERIOD_PANEL]
    list_display = ["facility", Column("centre", label="3C"), *PERIOD_COLUMNS]
    export = [
        ("Établissement", "facility"),
        ("3C", "centre"),
        ("À partir du", "start_on"),
        ("Jusqu’au", "last_day"),
    ]
    sections = [("Rattachement", ["facility", "centre", "start_on", ("Jusqu’au", "last_day")])]

    def after_save(self, attachment, user):
        update_board_centres(user)
        return attachment


class DirectoryContactViewSet(RecordViewSet):
    model = DirectoryContact
    icon = "user"
    add_label = "Donner un accès"
    search_fields = ("person__search_text", "organisation__search_text")
    select_related = ("person", "organisation")
    panels = [
        FieldPanel("person", help_text="Un e-mail lui indique comment gérer les RCP dans Mon espace."),
        FieldPanel("organisation"),
        PERIOD_PANEL,
    ]
    list_display = ["person", Column("organisation", label="3C ou établissement"), *PERIOD_COLUMNS]
    export = [
        ("Personne", "person"),
        ("3C ou établissement", "organisation"),
        ("À partir du", "start_on"),
        ("Jusqu’au", "last_day"),
    ]
    sections = [("Accès", ["person", "organisation", "start_on", ("Jusqu’au", "last_day")])]

    def after_save(self, contact, user):
        send_contact_welcome(contact)
        return contact


attachments = AttachmentViewSet()
directory_contacts = DirectoryContactViewSet()
