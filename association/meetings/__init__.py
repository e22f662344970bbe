"""The code that the meetings of working groups and of governing bodies share.

It has the abstract model `BaseMeeting`, common service steps, the e-mail context and calendar file, and the
base views of the actions that e-mail the invitees. Its only tables are those of date polls.

The rest differs, because a governing body must prove that it decided lawfully. A group invites people,
overwrites their answer and ticks their attendance. A body convenes members or seats with their votes, and
keeps each answer, arrival and departure.
"""
