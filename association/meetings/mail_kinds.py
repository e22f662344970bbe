"""The kind of e-mail that date polls send."""

from cms.mail import kinds

kinds.register("meetings.date_poll", "Sondage de dates", resend_advice="Relancez depuis la page du sondage.")
