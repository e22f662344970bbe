"""The files that visitors send with a public form."""

from django.db import models
from django.db.models.signals import post_delete
from django.urls import reverse
from wagtail.contrib.forms.models import FormSubmission

from cms.backoffice.soft_deletion import delete_file_on_commit
from cms.storage.private_storage import private_storage


class FormAttachment(models.Model):
    """The file that answers one question of a submission. It is private, and goes with its submission."""

    submission = models.ForeignKey(
        FormSubmission, models.CASCADE, related_name="attachments", verbose_name="réponse"
    )
    #: The key of the answer in the submission's `form_data`.
    question = models.TextField("question")
    name = models.CharField("nom du fichier", max_length=255)
    file = models.FileField("fichier", upload_to="forms/", storage=private_storage)

    class Meta:
        verbose_name = "fichier joint à un formulaire"
        verbose_name_plural = "fichiers joints aux formulaires"
        default_permissions = ()

    def __str__(self) -> str:
        return self.name

    @property
    def download_path(self) -> str:
        return reverse("form_attachment", args=[self.pk])


post_delete.connect(delete_file_on_commit, sender=FormAttachment)
