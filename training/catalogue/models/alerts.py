"""Requests to be notified when registration opens for a course (« Prévenez-moi »)."""

from django.db import models

from training.catalogue.models.courses import Course


class SessionAlert(models.Model):
    """An e-mail address to notify once. It is confirmed by an e-mailed link, and deleted once notified."""

    course = models.ForeignKey(Course, models.CASCADE, related_name="alerts", verbose_name="formation")
    address = models.EmailField("adresse e-mail")
    asked_at = models.DateTimeField("demandée le", auto_now_add=True)
    confirmed_at = models.DateTimeField("confirmée le", null=True, blank=True)

    class Meta:
        verbose_name = "alerte de nouvelles dates"
        verbose_name_plural = "alertes de nouvelles dates"
        ordering = ["asked_at"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["course", "address"], name="session_alert_once")]

    def __str__(self):
        return f"{self.course}, le {self.asked_at:%d/%m/%Y}"
