// A short document of the library. `data`: title, reference, warning, and sections: (heading, text, items).
#import "/cms/documents/letterhead.typ": data, letter, lines

#show: letter.with(title: data.title, reference: data.reference)

#block(width: 100%, inset: 8pt, stroke: 1pt + rgb("#8F2F1E"), text(fill: rgb("#8F2F1E"), weight: "bold", data.warning))

#for one in data.sections [
  == #one.heading
  #lines(one.text)
  #if one.items.len() > 0 { list(..one.items) }
]
