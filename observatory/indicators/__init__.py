"""Indicators: what each means from which year, its values, its targets.

A figure of the region is, in this order: what staff typed for it; what the apps count (`sources/`); what the
3Cs or facilities returned, pooled. `figures.py` alone decides, for the screens and for the reports.
"""
