"""Import of the newsletter back-office views, which registers their hooks."""

from newsletter.issues import backoffice as backoffice
