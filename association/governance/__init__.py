"""Governance of the association: governing bodies, their statutes, meetings, votes and register of decisions.

Each subpackage has its own rules, services and views: `bodies` (Body, Seat, Mandate, RuleSet), `meetings`
(Meeting, Participant, Proxy), `votes` (Resolution, Ballot) and `register`. Quorums, majorities and elections
are computed by pure functions, in the `rules` of each subpackage.
"""
