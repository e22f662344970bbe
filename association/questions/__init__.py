"""The questions that the lists of people and organisations answer.

`question.py` reads one from the address of a list, `criteria.py` says what it may be about, `answers.py`
turns it into a filter, and `lists.py` shows it. This package names no module: it reads their declarations.
"""
