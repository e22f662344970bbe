"""The code that the meetings of working groups and of governing bodies share.

It has the abstract model `BaseMeeting`, common service steps, the e-mail context and calendar file, and the
base views of the actions that e-mail the invitees. Its only tables are those of date polls.
"""
