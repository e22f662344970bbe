"""A loan, an inventory, and two page types: one with Maillage's additions, and a plain Wagtail one."""

from django.db import models
from wagtail.fields import RichTextField
from wagtail.models import Page

from cms.requests.models import Campaign, Request
from cms.site.pages.models import BasePage


class Loan(models.Model):
    equipment = models.CharField("matériel", max_length=200)
    borrower = models.ForeignKey("people.Person", models.PROTECT, verbose_name="prêté à")
    due_on = models.DateField("à rendre le")

    class Meta:
        verbose_name = "prêt"

    def __str__(self) -> str:
        return self.equipment


class Inventory(Campaign):
    class Meta:
        verbose_name = "inventaire"

    def __str__(self) -> str:
        return f"Inventaire n° {self.pk}"


class InventoryAnswer(Request):
    inventory = models.ForeignKey(Inventory, models.CASCADE)
    person = models.ForeignKey("people.Person", models.CASCADE, related_name="+")
    condition = models.CharField("état du matériel", max_length=200)


class EquipmentPage(BasePage):
    """A page that is in the site search and the page cache, and has breadcrumbs and a link preview."""

    description = RichTextField("description")

    content_panels = [*BasePage.content_panels, "description"]
    searched_fields = ("description",)

    class Meta:
        verbose_name = "matériel à emprunter"


class LoanTermsPage(Page):
    """A page that depends on Wagtail alone."""

    terms = RichTextField("conditions")

    content_panels = [*Page.content_panels, "terms"]

    class Meta:
        verbose_name = "conditions de prêt"
