"""Each figure that is shown in two places is the same in both, and a closed year reads as it did.

These checks take every figure from a screen, an export or a download. The database only tells them which
records to open. They know no rule of the product, so they run on an earlier version too.
"""
