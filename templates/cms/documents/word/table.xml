{# rows: the (lines, column) of each cell, the header first. The first kept_row_count rows stay with the next one. #}
<w:body xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:tbl>
    <w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="9411" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr>
    <w:tblGrid>{% for column in columns %}<w:gridCol w:w="{{ column.width }}"/>{% endfor %}</w:tblGrid>
    {% for row in rows %}
      <w:tr>
        <w:trPr><w:cantSplit/>{% if forloop.first %}<w:tblHeader/>{% endif %}</w:trPr>
        {% for lines, column in row %}
          <w:tc>
            <w:tcPr><w:tcW w:w="{{ column.width }}" w:type="dxa"/>{% if forloop.parentloop.first %}<w:shd w:val="clear" w:color="auto" w:fill="EEF2F2"/>{% endif %}</w:tcPr>
            <w:p>
              <w:pPr><w:pStyle w:val="NoSpacing"/>{% if forloop.parentloop.counter <= kept_row_count %}<w:keepNext/>{% endif %}{% if column.is_numeric and not forloop.first %}<w:jc w:val="right"/>{% endif %}</w:pPr>
              {% for line in lines %}
                <w:r>
                  <w:rPr>{% if not forloop.first %}<w:rStyle w:val="SubtleEmphasis"/>{% endif %}{% if forloop.parentloop.parentloop.first %}<w:b/>{% endif %}</w:rPr>
                  {% if not forloop.first %}<w:br/>{% endif %}<w:t xml:space="preserve">{{ line }}</w:t>
                </w:r>
              {% endfor %}
            </w:p>
          </w:tc>
        {% endfor %}
      </w:tr>
    {% endfor %}
  </w:tbl>
  <w:p><w:pPr><w:pStyle w:val="NoSpacing"/><w:spacing w:line="120" w:lineRule="exact"/></w:pPr></w:p>
</w:body>
