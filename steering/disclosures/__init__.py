"""The log of data given to others."""
