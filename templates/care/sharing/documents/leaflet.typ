// A leaflet or a poster. data: title, about, address, qr (SVG), parts (heading, text), lines (heading, title, where, reach).
#import "/cms/documents/letterhead.typ": data, letter, lines, soft, teal

#show: letter.with(title: data.title, reference: data.about)

#block(width: 100%, inset: 8pt, radius: 4pt, fill: rgb("#F6F1E7"), grid(
columns: (auto, 1fr),
column-gutter: 12pt,
align: horizon,
box(fill: white, image(bytes(data.qr), format: "svg", width: 24mm, alt: "Code QR qui mène à " + data.address)),
[
#strong[Toutes les aides près de chez vous, tenues à jour] \
Scannez ce code avec votre téléphone, ou allez sur #link(data.address, data.address.split("?").first())
],
))

#for part in data.parts {
heading(level: 2, part.heading)
set text(size: if part.text.len() > 2000 { 8.5pt } else { 10.5pt })
lines(part.text)
}

#let addresses(scale) = {
show heading.where(level: 2): it => block(below: 5pt, text(size: scale * 11pt, weight: "bold", fill: teal, it.body))
set text(size: scale * 9pt)
set par(leading: 0.45em)
grid(
columns: (1fr, 1fr),
column-gutter: 16pt,
row-gutter: scale * 12pt,
..data.lines.map(one => [
#heading(level: 2, one.heading)
#one.title \
#if one.where != "" [#text(fill: soft, one.where) \ ]
#text(size: scale * 11.5pt, strong(one.reach))
]),
)
}

// As large as the rest of the page allows: it is read from a chair, on a wall.
#if data.lines.len() > 0 {
block(height: 1fr, inset: (top: 4pt), layout(room => {
let fits(scale) = measure(addresses(scale), width: room.width).height <= room.height
let scale = (1.5, 1.35, 1.25, 1.15, 1.05, 0.95, 0.85).find(fits)
addresses(if scale == none { 0.75 } else { scale })
}))
} else if data.parts.len() == 0 [
Aucune adresse n’est encore enregistrée. Renseignez-vous auprès de l’équipe qui vous soigne.
]
