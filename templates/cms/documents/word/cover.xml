{# The cover, then the contents. Each line has its own field: LibreOffice leaves the page numbers of a TOC field empty. #}
<w:body xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  {% if not logo_has_name %}<w:p><w:pPr><w:pStyle w:val="Subtitle"/></w:pPr><w:r><w:t xml:space="preserve">{{ network }}</w:t></w:r></w:p>{% endif %}
  <w:p><w:pPr><w:pStyle w:val="Title"/><w:pBdr><w:bottom w:val="single" w:sz="24" w:space="12" w:color="{{ colour }}"/></w:pBdr><w:spacing w:before="3000" w:after="400"/></w:pPr><w:r><w:t xml:space="preserve">{{ title }}</w:t></w:r></w:p>
  <w:p><w:r><w:rPr><w:color w:val="45606A"/></w:rPr><w:t xml:space="preserve">{{ note }}</w:t></w:r></w:p>
  <w:p><w:pPr><w:pStyle w:val="TOCHeading"/></w:pPr><w:r><w:t xml:space="preserve">Sommaire</w:t></w:r></w:p>
  {% for heading in headings %}
    <w:p>
      <w:pPr><w:pStyle w:val="TOC1"/></w:pPr>
      <w:hyperlink w:anchor="_Toc{{ forloop.counter0 }}"><w:r><w:t xml:space="preserve">{{ heading }}</w:t></w:r></w:hyperlink>
      <w:r><w:tab/></w:r>
      <w:fldSimple w:instr="PAGEREF _Toc{{ forloop.counter0 }} \h" w:dirty="true"><w:r><w:t>…</w:t></w:r></w:fldSimple>
    </w:p>
  {% endfor %}
</w:body>
