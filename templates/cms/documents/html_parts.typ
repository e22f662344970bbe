// Draws what cms/documents/html_parts.py made of the text of a page.
#import "/cms/documents/letterhead.typ": line-colour, madder, soft
#import "/cms/documents/decision_tree.typ": branches, question, step, tree

#let is-figure(part) = type(part) == dictionary and (
  part.tag in ("table", "picture") or part.tag == "par" and is-figure(part.children.at(0, default: none))
)
#let opening(part) = if type(part) == str { part } else if type(part) == dictionary {
  opening(part.children.at(0, default: ""))
} else { "" }

// A caption that is typed as a paragraph, above its figure. Between two figures, it could belong to either.
#let is-caption-above(parts, rank) = (
  parts.at(rank).tag == "par"
    and is-figure(parts.at(rank + 1, default: none))
    and not is-figure(parts.at(rank))
    and not (rank > 0 and is-figure(parts.at(rank - 1)))
    and opening(parts.at(rank)).contains(regex("(?i)^\\s*(table|fig|image|schéma)\\S*\\s*[0-9IVXn]"))
)

// The paragraphs of a block of text become the neighbours of the blocks around it.
#let unwrap(part) = {
  let is-par(part) = type(part) == dictionary and part.tag == "par" and "label" not in part
  if is-par(part) and part.children.any(is-par) and not is-figure(part) { part.children.map(unwrap) } else { part }
}

#let find-captions(nested) = {
  let parts = nested.map(unwrap).flatten()
  parts.enumerate().map(((rank, part)) => (part, type(part) == dictionary and is-caption-above(parts, rank)))
}

#let drawn(parts) = for (part, is-caption) in find-captions(parts) {
  if type(part) == str {
    part
  } else if part.tag == "table" {
    let columns = part.children.first().map(cell => cell.colspan).sum()
    let cells(rows, ..style) = rows.flatten().map(cell => table.cell(
      colspan: cell.colspan,
      rowspan: cell.rowspan,
      ..style,
      if cell.is_title { strong[#drawn(cell.children)] } else [#drawn(cell.children)],
    ))
    let head = cells(part.children.slice(0, part.header_rows), fill: line-colour.lighten(60%))
    for caption in part.caption { block(sticky: true, above: 14pt, strong[#drawn(caption)]) }
    // Smaller as it gets wider, and a word longer than its cell may break anywhere: none runs over its neighbour.
    show regex("\\p{L}{9,}"): word => if columns > 7 { word.text.clusters().join(sym.zws) } else { word }
    set text(size: calc.min(1, 7 / columns) * 0.5em + 0.4em, hyphenate: columns > 4)
    let whole = table(
      columns: columns,
      stroke: 0.5pt + line-colour,
      ..if head.len() > 0 { (table.header(..head),) },
      ..cells(part.children.slice(part.header_rows)),
    )
    // A short table stays in one piece. A long one needs room for more than its header, declared or not.
    context if part.children.len() < 16 and measure(whole, width: 166mm).height < 8cm {
      block(breakable: false, whole)
    } else {
      block(breakable: false, height: 4cm, below: 0pt)
      v(-4cm)
      block(above: 0pt, whole)
    }
  } else if part.tag == "picture" {
    // At most the size it has on a screen, and never more than a page.
    layout(room => {
      let wide = image(part.file, alt: part.alt, width: calc.min(room.width, part.width * 0.75pt))
      block(sticky: true, if measure(wide).height > 20cm { image(part.file, alt: part.alt, height: 20cm) } else { wide })
    })
  } else if part.tag == "contents" {
    context if query(heading).len() > 12 {
      block(sticky: true, above: 18pt, text(size: 13pt, weight: "bold")[Sommaire])
      show outline.entry.where(level: 2): set text(weight: "bold")
      outline(title: none, indent: level => calc.max(level - 1, 0) * 1em, target: heading.where(level: 2).or(..(3, 4, 5).map(level => heading.where(level: level))))
    }
  } else if part.tag == "link" {
    link(label(part.to), drawn(part.children))
  } else if part.tag == "list" {
    list(..part.children.map(drawn))
  } else if part.tag == "enum" {
    enum(..part.children.map(drawn))
  } else if part.tag == "tree" {
    tree(drawn(part.children))
  } else if part.tag == "question" {
    question(drawn(part.children))
  } else if part.tag in ("step", "conclusion") {
    step(drawn(part.children), is-last: part.tag == "conclusion")
  } else if part.tag == "part-name" {
    block(above: 16pt, below: 8pt, sticky: true, drawn(part.children))
  } else if part.tag == "branches" {
    branches(part, drawn)
  } else if part.tag == "heading" {
    [#heading(level: part.level, drawn(part.children))#if part.label != none { label(part.label) }]
  } else if part.tag == "box" {
    block(width: 100%, inset: 8pt, stroke: 1pt + if part.warns { madder } else { line-colour }, radius: 3pt, {
      if part.warns { par(text(fill: madder, weight: "bold")[Attention]) }
      drawn(part.children)
    })
  } else if part.tag == "strong" {
    strong(drawn(part.children))
  } else if part.tag == "emph" {
    emph(drawn(part.children))
  } else if part.tag == "sup" {
    super(typographic: false, drawn(part.children))
  } else if part.tag == "sub" {
    sub(typographic: false, drawn(part.children))
  } else if part.tag == "line" {
    drawn(part.children)
  } else if part.tag == "aside" {
    text(fill: soft)[– #drawn(part.children)]
  } else if part.tag == "break" {
    linebreak()
  } else if is-caption and "label" not in part {
    block(sticky: true, drawn(part.children) + parbreak())
  } else {
    parbreak()
    if "label" in part [#metadata(none)#label(part.label)]
    drawn(part.children)
    parbreak()
  }
}
