// A leaflet or a poster. data: title, about, address, qr (SVG), parts (heading, text), lines (heading, title, where, reach).
#import "letterhead.typ": data, letter, lines, soft, teal

#show: letter.with(title: data.title, reference: data.about)

#block(width: 100%, inset: 8pt, radius: 4pt, fill: rgb("#F6F1E7"), grid(
columns: (auto, 1fr),
column-gutter: 12pt,
align: horizon,
box(fill: white, image(bytes(data.qr), format: "svg", width: 24mm, alt: "Code QR qui mène à " + data.address)),
[
#strong[Toutes les aides près de chez vous, tenues à jour] \
Visez ce code avec votre téléphone, ou allez sur #link(data.address, data.address.split("?").first())
],
))

#for part in data.parts {
heading(level: 2, part.heading)
set text(size: if part.text.len() > 2000 { 8.5pt } else { 10.5pt })
lines(part.text)
}

#if data.lines.len() > 0 {
// Fewer lines are read from farther away.
let scale = if data.lines.len() <= 8 { 1.15 } else { 1 }
show heading.where(level: 2): it => block(below: 5pt, text(size: scale * 11.5pt, weight: "bold", fill: teal, it.body))
set text(size: scale * 9pt)
set par(leading: 0.45em)
v(4pt)
grid(
columns: (1fr, 1fr),
column-gutter: 16pt,
row-gutter: scale * 12pt,
..data.lines.map(one => [
#heading(level: 2, one.heading)
#one.title \
#if one.where != "" [#text(fill: soft, one.where) \ ]
#text(size: scale * 12pt, strong(one.reach))
]),
)
} else if data.parts.len() == 0 [
L’annuaire ne connaît encore rien ici. Demandez à l’équipe qui vous soigne.
]
