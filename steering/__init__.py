"""Management tools for the network's leadership (« Pilotage » in the back office).

The subpackages cover agreements (Agreement), projects and calls for projects (Project, Call), read
acknowledgements (AcknowledgementRound), and the editorial calendar and news monitoring (PublicationSchedule,
WatchItem). ProjectsPage and FundersPage are public. tasks.py sends the reminders.
"""
