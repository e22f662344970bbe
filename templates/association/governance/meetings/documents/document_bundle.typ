// All the papers of a meeting: a page that lists them, then each. data.papers: cms/documents/pdf_bundle.py.
#import "/cms/documents/letterhead.typ": data, letter, soft

#show: letter.with(title: data.title, reference: "Documents de la séance")

#strong(data.body), #data.when \
#data.place

== Documents
#for paper in data.papers [
  - #if paper.pages > 0 [
      #link(label(paper.file), paper.title), page #context counter(page).at(label(paper.file)).first()
    ] else [
      #paper.title #text(fill: soft)[– à télécharger à part]
    ]
    #text(fill: soft)[\ #paper.item]
]

#for paper in data.papers {
  for number in range(1, paper.pages + 1) {
    // Its own size, and nothing of ours on it.
    page(width: auto, height: auto, margin: 0pt, header: none, footer: none)[
      #if number == 1 { place(hide[#heading(level: 2, paper.title) #label(paper.file)]) }
      #if paper.file.ends-with(".pdf") { image("/" + paper.file, page: number) } else { image("/" + paper.file, width: 210mm) }
    ]
  }
}
