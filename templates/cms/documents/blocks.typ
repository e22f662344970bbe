// A document made of blocks, such as minutes or the activity report: cms/documents/blocks.py.
#import "/cms/documents/letterhead.typ": data, letter, line-colour, lines, soft, teal
#import "/cms/documents/drawings.typ": cover-page, drawing
#import "/cms/documents/html_parts.typ": drawn

#let is-long = data.cover != none

// A date in the title is not split between two lines.
#show heading: title => {
  show regex("du \d+(er)? \S+ \d{4}"): box
  title
}
#show: letter.with(title: data.title, reference: data.reference, cover: if is-long { cover-page(data.cover) }, footnote: if is-long { data.cover.footnote } else { "" })
#show heading.where(level: 3): it => block(above: 16pt, below: 9pt, sticky: true, text(size: 11pt, it.body))

#show heading.where(level: 2): it => if is-long {
  block(above: 32pt, below: 14pt, sticky: true, width: 100%, inset: (bottom: 8pt), stroke: (bottom: 1.5pt + teal), text(size: 18pt, fill: teal, it.body))
} else { it }

#if is-long {
  heading(level: 2, outlined: false)[Sommaire]
  show outline.entry: set block(above: 9pt)
  outline(title: none, target: heading.where(level: 2, outlined: true), indent: 0pt)
}

#let is-number(cell) = type(cell) == int or cell.match(regex("^[−+]?\d[\d\s,]*(%|€|jours?|points?|sur\s\d+)?\*?$|^(–|masqué|stable|rupture de série)$")) != none

// The lines of a cell after the first are a note.
#let cell(value) = {
  let (first, ..notes) = str(value).split("\n")
  first
  for note in notes { if is-long [\ #text(size: 7.5pt, fill: soft, note)] else [\ #note] }
}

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
  } else if part.kind == "rich_text" {
    set par(spacing: 1.3em, leading: 0.72em)
    set list(indent: 4pt, spacing: 0.75em)
    drawn(part.parts)
  } else if part.kind == "note" {
    set align(center) if index > 0 and data.blocks.at(index - 1).kind == "picture"
    block(above: 8pt, width: 100%, text(size: 8.5pt, fill: soft, part.text))
  } else if part.kind == "page_break" {
    pagebreak(weak: true)
  } else if part.kind == "key_figures" {
    set text(size: 9.5pt)
    block(above: 14pt, below: 14pt, breakable: false, grid(
      columns: (1fr,) * if calc.rem(part.rows.len(), 3) == 0 { 3 } else { 2 },
      gutter: 7pt,
      inset: 11pt,
      ..part.rows.map(((value, label, note)) => grid.cell(fill: teal.lighten(93%), {
        block(below: 7pt, text(size: 21pt, weight: "bold", fill: teal, value))
        block(below: 6pt, strong(label))
        text(size: 9pt, note)
      })),
    ))
  } else if part.kind == "named_items" {
    set text(size: 9.5pt)
    let items(rows) = list(spacing: 0.75em, marker: text(fill: teal)[•], ..rows.map(((name, details)) => [*#name*#if details != "" { text(fill: soft)[ – #details] }]))
    // A long list of short names takes two columns.
    if part.rows.len() > 6 and part.rows.all(row => row.join().len() < 70) {
      block(breakable: part.rows.len() > 30, grid(columns: (1fr, 1fr), gutter: 6mm, ..part.rows.chunks(calc.ceil(part.rows.len() / 2)).map(items)))
    } else { items(part.rows) }
  } else if part.kind in ("bars", "map", "curves") {
    block(breakable: false, sticky: next == "note", drawing(part))
  } else if part.kind == "picture" {
    let (file, width) = part.parts.first()
    block(above: 14pt, width: 100%, sticky: next == "note", align(center, image(bytes(file), width: width * 1mm, alt: part.text)))
  } else if part.kind == "facts" {
    set text(size: 9.5pt)
    block(breakable: part.rows.flatten().join().len() > 2000, grid(
      columns: (36mm, 1fr),
      inset: (x: 8pt, y: 6pt),
      fill: (column, _) => if column == 0 { teal.lighten(93%) },
      stroke: (y: 0.5pt + line-colour),
      ..part.rows.map(((name, details)) => (strong(name), lines(details))).flatten(),
    ))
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
    if is-long { numeric = range(headings.len()).map(rank => rank > 0 and rows.all(row => row.at(rank) == "" or is-number(row.at(rank).split("\n").first()))) }
    set text(size: 8.5pt) if is-long
    set table.cell(breakable: false) if is-long
    set table(fill: (_, row) => if row == 0 { teal.lighten(90%) }) if is-long
    // In a long document, a column of text is as wide as its longest cell asks for, within limits.
    let share(rank) = calc.clamp(calc.max(..part.rows.map(row => str(row.at(rank)).len())) + 6, 14, 60) * 1fr
    let number-width = if headings.len() > 5 { auto } else if headings.len() > 4 { 26mm } else { 35mm }
    block(breakable: rows.len() > if is-long { 14 } else { 8 } or (is-long and rows.flatten().map(str).join().len() > 1500), sticky: is-long and next == "note" and rows.len() <= 14, table(
      columns: numeric.enumerate().map(((rank, is-number)) => if is-long {
        if is-number { number-width } else { share(rank) }
      } else if is-number { auto } else { 1fr }),
      align: numeric.map(is-number => if is-number { right } else { left }),
      inset: (x: 6pt, y: 5pt),
      table.header(..headings.map(strong)),
      ..rows.flatten().map(cell),
    ))
  } else if part.kind == "signatures" {
    block(above: 14pt, breakable: false, grid(
      columns: (1fr, 1fr),
      gutter: 8mm,
      ..part.rows.map(row => signature(..row)),
    ))
  }
}
