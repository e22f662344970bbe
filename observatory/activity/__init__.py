"""The activity of the tumour boards, fortnight by fortnight.

The public reads bulletins, which never change. Staff read the counts as they stand, with the gap to what
was expected; a large one is an alert, which somebody explains before it is passed on.
"""
