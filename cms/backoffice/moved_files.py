"""Logs each image or document that changes collection, by whichever screen: it says who reads them."""

from allauth.core import context
from django.db.models.signals import pre_save
from wagtail.documents import get_document_model
from wagtail.images import get_image_model
from wagtail.log_actions import log
from wagtail.models import Collection

from cms.backoffice.models import SecurityEvent
from cms.backoffice.security import journal


def watch():
    for model in (get_document_model(), get_image_model()):
        pre_save.connect(_note_if_moved, sender=model)


def _note_if_moved(sender, instance, raw, update_fields, **kwargs):
    if raw or instance._state.adding or (update_fields and "collection" not in update_fields):
        return
    former = sender.objects.filter(pk=instance.pk).values_list("collection", flat=True).first()
    if former not in (None, instance.collection_id):
        note_move(instance, Collection.objects.get(pk=former), instance.collection)


def note_move(file, former, collection):
    """Log a move. A file that loses a restriction is in the security journal too, as taken away."""
    log(file, "wagtail.edit", data={"collection": [former.pk, collection.pk]})
    user = getattr(context.request, "user", None)
    if user and set(former.get_view_restrictions()) - set(collection.get_view_restrictions()):
        path = context.request.path
        journal.record(SecurityEvent.Kind.EXPORTED, user=user, path=path, filters={"fichier": [str(file.pk)]})
