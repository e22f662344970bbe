"""The kind of e-mail that goes to the server's administrators through the outbox. Error reports do not."""

from cms.mail import kinds

kinds.register("monitoring.new_version", "Nouvelle version de Maillage", permission="jobs.view_periodicjob")
