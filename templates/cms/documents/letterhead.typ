// The paper of the network. A document is:
//
//   #import "/cms/documents/letterhead.typ": data, letter, day
//   #show: letter.with(title: data.title, reference: "Compte rendu")
//   = A heading …
//
// `data` holds values only: texts are shown as they are, never read as Typst code.

#import "/cms/documents/brand.typ": brand

#let data = json(bytes(sys.inputs.data))

#let ink = rgb("#12303B")
// The colour of the network.
#let teal = rgb(data.at("network", default: (:)).at("colour", default: "#0B6E6E"))
#let madder = rgb("#8F2F1E")
#let line-colour = rgb("#D9D3C7")
#let soft = rgb("#45606A")

#let months = (
"janvier", "février", "mars", "avril", "mai", "juin", "juillet", "août", "septembre", "octobre",
"novembre", "décembre",
)

// "2026-03-12" → "12 mars 2026"
#let day(iso) = {
let (year, month, number) = iso.slice(0, 10).split("-").map(int)
let first = if number == 1 { "1er" } else { str(number) }
first + "\u{a0}" + months.at(month - 1) + "\u{a0}" + str(year)
}

// A text of several lines, each line of its own; empty ones part paragraphs.
#let lines(text) = text.split("\n").filter(line => line.trim() != "").map(line => par(line.trim())).join()

#let mark = if data.demo {
block(width: 100%, inset: (x: 8pt, y: 5pt), fill: rgb("#FBECE7"), text(fill: madder, weight: "bold")[
Démonstration~: ce document est inventé.
])
}

#let page-of-total = context [Page #counter(page).display() sur #counter(page).final().first()]

#let foot(network, footnote: "", page-number: page-of-total) = {
set text(size: 8pt, fill: soft)
set par(spacing: 0.6em) if footnote != ""
if footnote != "" { par(footnote) }
line(length: 100%, stroke: 0.5pt + line-colour)
let parts = (
network.name,
network.postal.split("\n").map(part => part.trim()).filter(part => part != "").join(", "),
if network.phone != none { network.phone.replace(" ", "\u{a0}") },
network.email,
network.legal,
).filter(part => part not in (none, ""))
grid(
columns: (1fr, auto),
column-gutter: 12pt,
parts.join(" · "),
page-number,
)
}

// The frame: the network's name, the title as the one heading of level one, numbered pages.
// `cover` replaces the name and the title, and must hold that heading.
#let letter(title: "", reference: "", cover: none, footnote: "", page-number: page-of-total, body) = {
// A document read aloud has a title (PDF/UA-1 wants one too).
let title = if title.trim() == "" { data.network.name } else { title }
set document(title: title, author: data.network.name)
set text(font: ("Atkinson Hyperlegible Next", "Libertinus Serif"), size: 10.5pt, fill: ink, lang: "fr", region: "FR")
set par(leading: 0.65em, spacing: 0.9em, justify: false)
set page(
paper: "a4",
margin: (x: 22mm, top: 22mm, bottom: 26mm),
footer: foot(data.network, footnote: footnote, page-number: page-number),
header: if data.demo {
align(right, text(size: 8pt, fill: madder)[Démonstration~: document inventé])
},
)
show heading.where(level: 1): it => block(below: 12pt, text(size: 19pt, weight: "bold", it.body))
show heading.where(level: 2): it => block(above: 18pt, below: 8pt, text(size: 13pt, weight: "bold", fill: teal, it.body))
show heading.where(level: 3): it => block(above: 12pt, below: 6pt, text(size: 11pt, weight: "bold", it.body))
set table(stroke: (_, row) => (bottom: 0.5pt + line-colour), inset: (x: 4pt, y: 5pt))
// Our font has only ¹, ² and ³, and the other exponents of Libertinus are too small to tell 10⁶ from 10⁹.
show regex("[¹²³]*[⁰-₎][¹²³⁰-₎]*"): set text(font: "DejaVu Sans Mono", tracking: -0.2em)
show link: it => text(fill: teal, underline(it))

if cover != none { cover } else {
grid(
columns: (1fr, auto),
brand(data.network, teal),
text(fill: soft, size: 9pt, reference),
)
v(4pt)
mark
v(10pt)
heading(level: 1, title)
}
// A correction names the version that it replaces: see describe_replacement() in services.py.
if data.at("replacement", default: "") != "" { par(strong(data.replacement)) }
body
}
