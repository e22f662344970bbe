// The sheet of a drug. `data`: title, reference, warning, validated_on, review_due (days), and
// sections: (heading, html), whose HTML is of paragraphs, lists and headings of level three only.
#import "/cms/documents/letterhead.typ": data, day, letter, soft

#show: letter.with(title: data.title, reference: data.reference)

#if data.warning != "" [
  #block(width: 100%, inset: 8pt, stroke: 1pt + rgb("#8F2F1E"), text(fill: rgb("#8F2F1E"), weight: "bold", data.warning))
]

#let plain(node) = if type(node) == str { node } else { node.children.map(plain).join() }

#let part(node) = if type(node) == str {
  if node.trim() != "" [#node]
} else if node.tag == "h3" {
  heading(level: 3, plain(node))
} else if node.tag in ("ul", "ol") {
  list(..node.children.filter(child => type(child) != str).map(plain))
} else {
  par(plain(node))
}

#for one in data.sections [
  == #one.heading
  #for node in xml(bytes("<s>" + one.html + "</s>")).first().children { part(node) }
]

#v(16pt)
#text(fill: soft, size: 9pt)[Fiche validée le #day(data.validated_on), à relire avant le #day(data.review_due).]
