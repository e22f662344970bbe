"""Read acknowledgements of procedures and founding texts by the people they apply to.

An AcknowledgementRound asks an audience to read one version of a text. Each person gets an Acknowledgement,
which is a request (`cms.requests`).
"""
