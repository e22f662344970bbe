"""The clinical trials of the region: read from ClinicalTrials.gov, completed by staff, and listed by organ.

The site lists trials and shows their criteria. It never says whether a patient is eligible.
"""
