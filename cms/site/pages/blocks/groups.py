"""The group headings of the block chooser."""

TEXT_BLOCK_GROUP = "Texte"
MEDIA_BLOCK_GROUP = "Images et fichiers"
FIGURES_BLOCK_GROUP = "Chiffres"
LINKS_BLOCK_GROUP = "Liens, personnes et lieux"
