// A report or a dashboard. data: as observatory/reports/content.py writes it, with reference and definitions.
#import "letterhead.typ": data, letter, lines, soft, teal

#show: letter.with(title: data.title)
#show heading.where(level: 2): it => block(above: 26pt, below: 10pt, sticky: true, text(size: 15pt, weight: "bold", fill: teal, it.body))
#show heading.where(level: 3): it => block(above: 14pt, below: 6pt, sticky: true, text(size: 11pt, weight: "bold", it.body))
#set list(indent: 2pt, spacing: 0.8em)

#let note(body) = if body != "" [ \ #text(size: 8pt, fill: soft, body)]

#text(fill: soft)[#data.reference. Chiffres au #data.read_on#if data.basis != "" [. #data.basis]]

#if data.headlines.len() > 0 {
heading(level: 2)[L’année en #data.headlines.len() chiffres]
grid(
columns: (1fr, 1fr),
gutter: 7pt,
fill: rgb("#F6F1E7"),
inset: 9pt,
..data.headlines.map(one => [
#text(size: 18pt, weight: "bold", fill: teal, one.value) #h(4pt)
#text(size: 9pt, fill: soft, (one.limit, if one.provisional { "provisoire" }).filter(part => part not in (none, "")).join(", ")) \
#one.label
#if one.compared != "" { note(one.change + "\u{a0}: " + one.compared) }
]),
)
}

#if data.chapters.len() > 4 {
heading(level: 2, outlined: false)[Sommaire]
set text(size: 9.5pt)
columns(1, outline(title: none, target: heading.where(level: 2, outlined: true), indent: 0pt))
}

#let is-number(cell) = cell.match(regex("^[−+]?[\d\s\u{202f}\u{a0},]+(%|€)?$|^–$|^masqué$")) != none

#let plain(one) = {
heading(level: 3, one.title)
set text(size: 9pt)
let numeric = range(one.headings.len()).map(rank => rank > 0 and one.rows.all(row => is-number(row.at(rank))))
// A short table stays whole, with its title.
block(breakable: one.rows.len() > 12, table(
columns: range(one.headings.len()).map(rank => if numeric.at(rank) { 30mm } else if rank == 0 or one.rows.any(row => row.at(rank).len() > 30) { 2fr } else { 1fr }),
align: (column, _) => top + if numeric.at(column) { right } else { left },
table.header(..one.headings.map(strong)),
..one.rows.flatten(),
))
}

#for chapter in data.chapters {
heading(level: 2, chapter.title)
lines(chapter.text)
if chapter.figures.len() > 0 {
set text(size: 9pt)
set table.cell(breakable: false)
block(breakable: chapter.figures.len() > 6, table(
columns: (1fr, 28mm, 25mm, 50mm),
align: (left + top, right + top, right + top, right + top),
table.header(strong[Indicateur], strong(str(data.year)), strong(str(data.year - 1)), strong[Évolution]),
..chapter.figures.map(one => (
[#one.label \ #text(size: 8pt, fill: soft, one.source)],
[#strong(one.value)#note(one.terms)#if one.provisional [ \ #text(size: 8pt, fill: soft)[provisoire]]#if one.target != "" [ \ #text(size: 8pt, fill: soft)[cible : #one.target]]],
[#one.before#if one.before != "" { note(one.limit_before) }],
[#one.change#if not one.totals_comparable { note(one.compared) }],
)).flatten(),
))
}
if chapter.highlights.len() > 0 {
heading(level: 3)[Faits marquants]
list(..chapter.highlights.map(one => [#text(fill: soft, one.on) : #if one.url == "" { one.title } else { link(one.url, one.title) }]))
}
chapter.tables.map(plain).join()
}

#if data.annexes.len() > 0 {
heading(level: 2)[Documents joints]
[Ces documents sont téléchargeables sur le site du réseau, avec ce rapport.]
list(..data.annexes.map(one => one.title))
}

#if data.definitions.len() > 0 {
heading(level: 2)[Définitions]
set text(size: 8.5pt)
[« Masqué » : moins de cinq patients, ou un nombre qui permettrait de les retrouver.]
table(
columns: (2fr, 3fr),
table.header(strong[Indicateur], strong[Définition]),
..data.definitions.map(one => (one.label, one.definition + if one.version > 1 { " (version " + str(one.version) + ")" })).flatten(),
)
}
