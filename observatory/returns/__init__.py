"""The returns of the 3Cs and of the facilities: one form each, by a link, which staff validate.

What is typed stays in the Return; only its validation writes values of indicators.
"""
