"""Requests to join a working group."""

from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.groups.models.groups import WorkingGroup
from association.groups.querysets import JoinRequestQuerySet


class JoinRequest(models.Model):
    """What a visitor typed to join a group. No person is created or changed until it is accepted."""

    class State(models.TextChoices):
        UNCONFIRMED = "unconfirmed", "À confirmer"
        PENDING = "pending", "En attente de réponse"
        ACCEPTED = "accepted", "Acceptée"
        DECLINED = "declined", "Refusée"

    group = models.ForeignKey(
        WorkingGroup, models.CASCADE, related_name="join_requests", verbose_name="groupe"
    )
    first_name = models.CharField("prénom", max_length=80, blank=True)
    last_name = models.CharField("nom", max_length=80)
    email = models.EmailField("adresse e-mail")
    introduction = models.TextField("présentation", max_length=1000, blank=True)
    state = models.CharField("statut", max_length=12, choices=State, default=State.UNCONFIRMED)
    created_at = models.DateTimeField("demandée le", auto_now_add=True)

    objects = JoinRequestQuerySet.as_manager()

    class Meta:
        verbose_name = "demande pour rejoindre un groupe"
        verbose_name_plural = "demandes pour rejoindre un groupe"
        ordering = ["created_at", "id"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["group", "email"], condition=Q(state="pending"), name="join_request_pending_once"
            )
        ]

    def __str__(self) -> str:
        return f"{self.full_name} – {self.group}"

    @property
    def full_name(self) -> str:
        return f"{self.first_name} {self.last_name}".strip()

    def get_backoffice_url(self) -> str:
        return reverse("group:join_request", args=[self.pk])
