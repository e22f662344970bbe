"""Tests of the readers of bank statements, on files laid out as each bank writes them."""

from datetime import date
from decimal import Decimal

import pytest

from association.finance.bank.statements import read_statement
from cms.core.errors import BusinessRuleError

OFX = """OFXHEADER:100\nDATA:OFXSGML\nVERSION:102\nENCODING:USASCII\nCHARSET:1252\n
<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>EUR<BANKTRANLIST>
<STMTTRN><TRNTYPE>CREDIT<DTPOSTED>20250303<TRNAMT>+1250,50<FITID>1<NAME>VIR HÔPITAL<MEMO>F2025-0001</STMTTRN>
<STMTTRN><TRNTYPE>DEBIT<DTPOSTED>20250304<TRNAMT>-12.00<FITID>2<NAME>FRAIS<MEMO></STMTTRN>
</BANKTRANLIST></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>"""
CAMT = """<?xml version="1.0" encoding="windows-1252"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt><Stmt>
<Ntry><Amt Ccy="EUR">1250.5</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2025-03-03</Dt>
</BookgDt><NtryDtls><TxDtls><RltdPties><Dbtr><Nm>HÔPITAL</Nm></Dbtr></RltdPties>
<RmtInf><Ustrd>F2025-0001</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="EUR">12</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2025-03-04</Dt></BookgDt>
</Ntry><Ntry><Amt Ccy="EUR">99</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>PDNG</Sts></Ntry>
</Stmt></BkToCstmrStmt></Document>"""
STATEMENTS = {
    "ofx": OFX,
    "camt": CAMT,
    "credit-agricole": "Téléchargement du 05/03/2025;\n\nSolde au 04/03/2025 1 238,50 €\n\n"
    'Date;Libellé;Débit euros;Crédit euros;\n03/03/2025;"VIREMENT\nHÔPITAL F2025-0001\n";;1 250,50;\n'
    "04/03/2025;FRAIS;12,00;;\n;Total;12,00;1 250,50\n",
    "caisse-d-epargne": "Date de comptabilisation;Libelle simplifie;Libelle operation;Reference;"
    "Informations complementaires;Type operation;Debit;Credit;Date operation;Date de valeur\n"
    "03/03/2025;HÔPITAL;VIR HÔPITAL;;F2025-0001;Virement;;+1250,50;01/03/2025;01/03/2025\n"
    "04/03/2025;FRAIS;FRAIS;;;Frais;-12,00;;04/03/2025;04/03/2025\n",
    "banque-postale": "Numéro Compte ;0000000X000\nDate ;05/03/2025\nSolde (EUROS) ;1238,50\n\n"
    "Date;Libellé;Montant(EUROS);Montant(FRANCS)\n03/03/2025;HÔPITAL F2025-0001;1250,50;8202,74\n"
    "04/03/2025;FRAIS;-12,00;-78,71\n",
    "societe-generale": '="0000";01/03/2025;05/03/2025;\n\n'
    "Date de l'opération;Libellé;Détail de l'écriture;Montant de l'opération;Devise\n"
    "03/03/2025;VIR RECU;VIR RECU DE: HÔPITAL MOTIF: F2025-0001;1.250,50;EUR\n04/03/2025;FRAIS;;-12,00;EUR\n",
    "unsigned": "Date;Libellé;Montant;Sens\n03/03/2025;HÔPITAL F2025-0001;1250,50;C\n"
    "04/03/2025;FRAIS;12,00;D\n",
    "boursobank": "dateOp;dateVal;label;amount\n2025-03-03;2025-03-02;HÔPITAL F2025-0001;1250.50\n"
    "2025-03-04;2025-03-04;FRAIS;-12\n",
    "lcl": "03/03/2025;1250,5;Virement;;;VIREMENT HÔPITAL F2025-0001;;\n04/03/2025;-12;;;FRAIS;;;\n"
    "05/03/2025;1238,50;;00000 000000X\n",
}


@pytest.mark.parametrize("bank", STATEMENTS)
def test_statement_is_read(bank):
    _, (credit, debit) = read_statement(STATEMENTS[bank].encode("cp1252"))
    assert (credit.booked_on, credit.amount, debit.amount) == (date(2025, 3, 3), Decimal("1250.50"), -12)
    assert credit.label.count("HÔPITAL") == credit.label.count("F2025-0001") == 1


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ("%PDF-1.7", "pas un relevé lisible"),
        ("Nom;Prénom\nDurand;Léa", "pas un relevé lisible"),
        ("Date;Libellé;Montant\n", "aucune opération"),
        ("Date;Libellé;Montant\n03/03/2025;A;10\n31/02/2025;B;10", "Ligne 3.*date"),
        ("Date;Libellé;Montant\n;A;10", "Ligne 2.*date"),
        ("Date;Libellé;Montant\n03/03/2025;A;NaN", "Ligne 2.*montant"),
        ("Date;Libellé;Montant\n03/03/2025;A;1.000", "Ligne 2.*montant"),
        (OFX[:-80], "endommagé"),
        (OFX.replace("+1250,50", "?"), "endommagé"),
        (OFX.replace("EUR", "CHF"), "en euros"),
        (OFX.replace("</STMTRS>", "</STMTRS><STMTRS></STMTRS>"), "plusieurs comptes"),
        (CAMT[:-20], "endommagé"),
    ],
    ids=lambda value: value[-20:],
)
def test_bad_statement_is_refused(content, message):
    with pytest.raises(BusinessRuleError, match=message):
        read_statement(content.encode("cp1252"))


def test_batch_without_detailed_amounts_is_refused():
    batch = CAMT.replace("</TxDtls>", "</TxDtls><TxDtls></TxDtls>")
    with pytest.raises(BusinessRuleError, match="remise groupée"):
        read_statement(batch.encode("cp1252"))
