<?xml version="1.0"?>
<Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
<Styles><Style ss:ID="old"><Font ss:StrikeThrough="1"/></Style><Style ss:ID="red" ss:Parent="old"/>
<Style ss:ID="new" ss:Parent="old"><Font ss:StrikeThrough="0"/></Style></Styles>
<Worksheet ss:Name="List"><Table><Column ss:Index="2" ss:StyleID="old"/>
<Row><Cell><Data>Title</Data></Cell><Cell ss:StyleID="new"><Data>Description</Data></Cell></Row>
<Row><Cell><Data>Ports</Data></Cell><Cell ss:StyleID="new"><ss:Data xmlns="http://www.w3.org/TR/REC-html40">Daily <S><B>Quince</B></S> calls</ss:Data></Cell></Row>
<Row><Cell ss:StyleID="red"><Data>Quince 1</Data></Cell></Row>
<Row ss:StyleID="old"><Cell><Data>Quince 2</Data></Cell></Row>
<Row ss:Hidden="1"><Cell><Data>Quince 3</Data></Cell></Row>
<Row><Cell ss:StyleID="new"><Data>Wind</Data></Cell><Cell><Data>Quince</Data></Cell></Row>
</Table></Worksheet></Workbook>
