"""Projects that are tracked step by step, and the calls for projects (Call) that fund them.

The Project model also covers joint action plans, studies, external evaluations, national reviews and
follow-up care shared with community doctors. Its child rows are Phase, Partner and Step.

Practice audits and lessons learned share its menu but are not kinds of Project: their measures would be empty
for every other kind, and the yearly report needs them while projects are off.
"""
