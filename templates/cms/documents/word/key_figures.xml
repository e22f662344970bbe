{# figures: (value, label, note), two to a row. #}
<w:body xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:tbl>
    <w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="9411" w:type="dxa"/><w:tblBorders><w:top w:val="nil"/><w:bottom w:val="nil"/><w:insideH w:val="single" w:sz="48" w:color="FFFFFF"/><w:insideV w:val="single" w:sz="48" w:color="FFFFFF"/></w:tblBorders><w:tblLayout w:type="fixed"/></w:tblPr>
    <w:tblGrid><w:gridCol w:w="4705"/><w:gridCol w:w="4705"/></w:tblGrid>
    {% for value, label, note in figures %}
      {% if forloop.counter0|divisibleby:2 %}<w:tr><w:trPr><w:cantSplit/></w:trPr>{% endif %}
      <w:tc>
        <w:tcPr><w:tcW w:w="4705" w:type="dxa"/><w:shd w:val="clear" w:color="auto" w:fill="EEF2F2"/></w:tcPr>
        <w:p><w:pPr><w:pStyle w:val="NoSpacing"/></w:pPr><w:r><w:rPr><w:b/><w:color w:val="{{ colour }}"/><w:sz w:val="40"/></w:rPr><w:t xml:space="preserve">{{ value }}</w:t></w:r></w:p>
        <w:p><w:pPr><w:pStyle w:val="NoSpacing"/></w:pPr><w:r><w:rPr><w:b/></w:rPr><w:t xml:space="preserve">{{ label }}</w:t></w:r></w:p>
        <w:p><w:pPr><w:pStyle w:val="NoSpacing"/></w:pPr><w:r><w:t xml:space="preserve">{{ note }}</w:t></w:r></w:p>
      </w:tc>
      {% if forloop.last or forloop.counter|divisibleby:2 %}</w:tr>{% endif %}
    {% endfor %}
  </w:tbl>
  <w:p><w:pPr><w:pStyle w:val="NoSpacing"/><w:spacing w:line="120" w:lineRule="exact"/></w:pPr></w:p>
</w:body>
