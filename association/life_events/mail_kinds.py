"""The kind of e-mail that corrects those of an event that was taken back."""

from cms.mail import kinds

kinds.register("life_events.correction", "Rectificatif")
