"""The kinds of e-mail that requests send."""

from cms.mail import kinds

RESEND_ADVICE = "Utilisez « Relancer » sur le suivi de la demande."

kinds.register("requests.request", "Demande de réponse", resend_advice=RESEND_ADVICE)
kinds.register("requests.reminder", "Rappel d’une demande", resend_advice=RESEND_ADVICE)
