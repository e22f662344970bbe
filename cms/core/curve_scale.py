"""The vertical scale of a curve over the years, which is the same on screen and on paper."""

#: A curve whose lowest value is under this share of its highest is drawn from zero.
FROM_ZERO_UNDER = 0.7
#: Otherwise the axis is below the lowest value, by this share of the spread of the values.
BOTTOM_MARGIN = 0.45
#: The scale spans at least this share of the highest value, so that a slight change stays slight.
MIN_SPAN = 0.08


def get_curve_scale(curve: dict) -> tuple[float, float]:
    """Return the numbers at the bottom and at the top of a curve, between which are its points and target."""
    marks = [*curve["points"], curve["target"]]
    numbers = [float(mark["number"]) for mark in marks if mark]
    lowest = min(numbers)
    highest = max(numbers) or 1
    if lowest < FROM_ZERO_UNDER * highest:
        return 0, highest
    return min(lowest - BOTTOM_MARGIN * (highest - lowest), (1 - MIN_SPAN) * highest), highest
