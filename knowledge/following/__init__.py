"""« Suivre ce référentiel », « Suivre cette fiche »: readers who are e-mailed what changes."""
