"""« Poser des questions »: a questionnaire for the people or the organisations of a list.

A `Questionnaire` is a campaign of `cms.requests`, and each recipient has a `Response`, which is a request.
Its questions are those of the site's form builder. A draft holds only the keys of the rows that were chosen.
Sending creates the responses and freezes the questions, so that a stored answer keeps its meaning.

To offer it on another list, add that list to `LISTS` (models.py), and grant the role that may write to it.
"""
