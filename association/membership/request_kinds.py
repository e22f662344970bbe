"""The requests of the membership app, each declared beside its subject."""

from association.membership.confirmations import request_kinds as confirmations  # noqa: F401
from association.membership.joining import request_kinds as signatures  # noqa: F401
