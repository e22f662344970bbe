"""The default kind, for messages that do not specify one."""

from cms.mail import kinds

kinds.register("outbox.other", "Autre e-mail")
