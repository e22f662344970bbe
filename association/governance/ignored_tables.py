"""Tables of governance that no public page shows: writing to them does not empty the page cache."""

from association.governance.models import (
    Answer,
    Elector,
    EmailBatch,
    Officer,
    Participant,
    Presence,
    Proxy,
    QuorumRecord,
    SecretVote,
    VotingCode,
)
from cms.site.page_cache.sql_statements import register_ignored_tables

# A general assembly writes hundreds of answers, arrivals, votes and departures.
tables = (
    Answer,
    Elector,
    EmailBatch,
    Officer,
    Participant,
    Presence,
    Proxy,
    QuorumRecord,
    SecretVote,
    VotingCode,
)
register_ignored_tables(*(model._meta.db_table for model in tables))
