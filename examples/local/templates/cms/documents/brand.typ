#let brand(network, colour) = {
  text(fill: colour, weight: "bold", size: 12pt, network.name)
  linebreak()
  text(size: 9pt)[Avec le soutien de la Région Exemple]
}
