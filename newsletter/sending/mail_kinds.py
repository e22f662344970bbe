"""The kinds of e-mail that this app sends."""

from cms.mail import kinds

kinds.register("sending.letter", "Newsletter")
kinds.register("sending.trial", "Test d’une newsletter")
kinds.register("sending.held", "Envoi d’une newsletter suspendu")
