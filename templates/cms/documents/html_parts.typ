// Draws what cms/documents/html_parts.py made of the text of a page.
#import "/cms/documents/letterhead.typ": line-colour, madder, soft

#let drawn(parts) = for part in parts {
  if type(part) == str {
    part
  } else if part.tag == "table" {
    let rows = part.children.map(row => row.map(drawn))
    let columns = rows.first().len()
    let cells = table(columns: columns, table.header(..rows.first().map(strong)), ..rows.slice(1).flatten())
    // Smaller as it gets wider, and a word longer than its cell may break anywhere: none runs over its neighbour.
    show regex("\\p{L}{9,}"): word => if columns > 5 { word.text.clusters().join(sym.zws) } else { word }
    text(size: calc.min(1, 7 / columns) * 0.5em + 0.4em, cells)
  } else if part.tag == "list" {
    list(..part.children.map(drawn))
  } else if part.tag == "enum" {
    enum(..part.children.map(drawn))
  } else if part.tag == "heading" {
    heading(level: part.level, drawn(part.children))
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
  } else {
    parbreak()
    drawn(part.children)
    parbreak()
  }
}
