"""Votes in meetings: resolutions and elections (`Resolution`), their rounds (`Ballot`), counts and results.

Opening a ballot freezes its voters (`Elector`) and assigns each to a ballot box, in which all votes
have the same weight. Votes by phone, by show of hands and on paper go into the same boxes. A secret ballot
stores who voted separately from what was voted, and deletes the votes once they are counted. Until then,
somebody watching the database as votes arrive could link a vote to its voter.

An open vote can be changed until closing, and a secret one cannot. Its receipt omits the choice, so that it
cannot be used to sell the vote. Staff could state a teller's signature that was not given, so the room and
the minutes are told who counted and how. A voting code cannot confirm a count, because staff issue it.

Hundreds of phones poll the voting page, so it keeps who may vote in `cms.core.shared_cache`. A vote still
reads its ballot and its presence under a lock. A site on several machines keeps nothing: one that is cut off
from the shared cache could not tell the others of a revocation.
"""
