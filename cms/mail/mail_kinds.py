"""The kinds of the outbox itself. The first is for messages that do not specify one."""

from cms.mail import kinds

kinds.register("outbox.other", "Autre e-mail")
kinds.register("outbox.invitation_reply", "Réponse à une invitation, transmise à l’organisateur")
kinds.register("outbox.correction", "Rectificatif")
