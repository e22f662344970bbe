// A document made of blocks, such as minutes and their extracts: cms/documents/blocks.py.
#import "letterhead.typ": data, letter, line-colour, lines, soft

// A date in the title is not split between two lines.
#show heading: title => {
  show regex("du \d+(er)? \S+ \d{4}"): box
  title
}
#show: letter.with(title: data.title, reference: data.reference)
#show heading.where(level: 3): it => block(above: 16pt, below: 9pt, sticky: true, text(size: 11pt, it.body))

#let signature(role, name, note) = block(width: 100%, height: 28mm, inset: 8pt, radius: 3pt, stroke: 0.5pt + line-colour)[
  *#role* \
  #name
  #v(1fr)
  #text(size: 9pt, fill: soft, note)
]

#for (index, part) in data.blocks.enumerate() {
  let next = data.blocks.at(index + 1, default: (kind: "")).kind
  if part.kind == "heading" {
    heading(level: 2, part.text)
  } else if part.kind == "subheading" {
    heading(level: 3, part.text)
  } else if part.kind == "text" {
    // A sentence stays on the page of what it introduces, so that signatures are never alone on a page.
    block(sticky: next in ("table", "signatures"), if part.lead == "" { lines(part.text) } else { par[*#part.lead* #part.text] })
  } else if part.kind == "quote" {
    block(sticky: true, inset: (left: 8pt, y: 2pt), stroke: (left: 1.5pt + line-colour), {
      par(strong(part.lead))
      lines(part.text)
    })
  } else if part.kind == "list" {
    enum(..part.text.split("\n"))
  } else if part.kind == "table" {
    let (headings, ..rows) = part.rows
    let numeric = rows.first().map(value => type(value) == int)
    block(breakable: rows.len() > 8, table(
      columns: numeric.map(is-number => if is-number { auto } else { 1fr }),
      align: numeric.map(is-number => if is-number { right } else { left }),
      inset: (x: 6pt, y: 5pt),
      table.header(..headings.map(strong)),
      ..rows.flatten().map(str),
    ))
  } else if part.kind == "signatures" {
    block(above: 14pt, breakable: false, grid(
      columns: (1fr, 1fr),
      gutter: 8mm,
      ..part.rows.map(row => signature(..row)),
    ))
  }
}
