// The top left of a document's first page. A network can replace this file (docs/customisation.md).
#let brand(network, colour) = text(fill: colour, weight: "bold", size: 12pt, network.name)
