"""Projects that are tracked step by step, and the calls for projects (Call) that fund them.

The Project model also covers joint action plans, studies, external evaluations, national reviews and
follow-up care shared with community doctors. Its child rows are Phase, Partner and Step.
"""
