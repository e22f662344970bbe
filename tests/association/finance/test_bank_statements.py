"""Tests of the readers of bank statements, on files laid out as each bank writes them."""

from datetime import date
from decimal import Decimal
from io import BytesIO
from zipfile import ZIP_BZIP2, ZIP_DEFLATED

import pytest
from openpyxl import Workbook

from association.finance.bank.rules import Kind
from association.finance.bank.statement_import import examine_statement
from association.finance.bank.statements.reading import read_statements
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from tests.association.finance.factories import make_archive
from tests.cms.imports.helpers import xlsx_bytes
from tests.files import DOCX, make_zip, make_zip_bomb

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


def make_cfonb_record(code, text="", amount="", day="030325", operation="", qualifier=""):
    return f"{code}30006    00001EUR2 12345678901{operation:2}{day}     {qualifier:3}{text:42}{amount}".ljust(
        120
    )


CFONB = [
    make_cfonb_record("01", amount="0000000000000{"),
    make_cfonb_record("04", "VIR HÔPITAL", "0000000012505{", operation="05"),
    make_cfonb_record("05", "COTISATION F2025".rjust(70), qualifier="LCC"),
    make_cfonb_record("05", "-0001", qualifier="LC2"),
    make_cfonb_record("04", "CHEQUE 12", "0000000000120}", day="040325", operation="03"),
    make_cfonb_record("07", amount="0000000012385{"),
]
STATEMENTS = {
    "cfonb": "\r\n".join(record.rstrip() for record in CFONB),
    "cfonb-without-line-breaks": "".join(CFONB),
    "camt-052": CAMT.replace("camt.053", "camt.052").replace("Stmt>", "Rpt>"),
    "camt-054": CAMT.replace("camt.053", "camt.054")
    .replace("Stmt>", "Ntfctn>")
    .replace("1250.5", "1250.500"),
    "qonto": "Status,Settlement date (UTC),Total amount,Counterparty name,Reference\n"
    "settled,2025-03-03 09:12:45,1250.50,HÔPITAL,F2025-0001\nsettled,2025-03-04,-12,A,\nprocessing,,9,B,\n",
    "no-headings": "03/03/2025;HÔPITAL F2025-0001;1250,50\n04/03/2025;FRAIS;-12,00\n5/3/25;Solde au 5;9\n",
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


def read(content):
    [statement] = read_statements(content.encode("cp1252"))
    return statement


@pytest.mark.parametrize("bank", STATEMENTS)
def test_statement_is_read(bank):
    statement = read(STATEMENTS[bank])
    credit, debit = statement.transactions
    assert not statement.problems and not statement.gaps
    assert (credit.booked_on, credit.amount, debit.amount) == (date(2025, 3, 3), Decimal("1250.50"), -12)
    assert credit.label.count("HÔPITAL") == credit.label.count("F2025-0001") == 1


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ("%PDF-1.7", "pas un relevé lisible"),
        ("Nom;Prénom\nDurand;Léa", "pas un relevé lisible"),
        (OFX[:-80], "endommagé"),
        (CAMT[:-20], "endommagé"),
    ],
    ids=lambda value: value[-20:],
)
def test_bad_statement_is_refused(content, message):
    with pytest.raises(BusinessRuleError, match=message):
        read(content)


CSV = "Date;Libellé;Montant;Statut\n03/03/2025;A;10\n"


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        (f"{CSV}31/02/2025;B;10", "Ligne 3. La date"),
        (f"{CSV};B;10", "Ligne 3. La date manque"),
        (f"{CSV}03/03/2025;B;NaN", "Ligne 3. Le montant"),
        (f"{CSV}03/03/2025;B;1.000", "Ligne 3. Le montant"),
        (f"{CSV}03/03/2025;B;10;Gelé", "Ligne 3. Le statut"),
        (OFX.replace("+1250,50", "?"), "Opération 1"),
        (OFX.replace("<FITID>2", "<CURRENCY><CURSYM>CHF</CURRENCY>"), "CHF"),
        (CAMT.replace("1250.5", "1250.505"), "1250.505"),
        (CAMT.replace('"EUR">12<', '"CHF">12<'), "CHF"),
        ("".join(CFONB[:4]), "solde final"),
    ],
    ids=lambda value: value[-20:],
)
def test_odd_line_is_named_and_the_others_are_read(content, problem):
    statement = read(content)
    assert len(statement.transactions) == len(statement.problems) == 1
    assert problem in statement.problems[0]


@pytest.mark.parametrize(
    ("second", "amounts"), [("250.5", ["1000", "250.5"]), ("", ["1250.5"]), ("9", ["1250.5"])]
)
def test_batch_is_split_only_if_its_details_add_up(second, amounts):
    batch = CAMT.replace("</TxDtls>", f"<Amt>1000</Amt></TxDtls><TxDtls><Amt>{second}</Amt></TxDtls>")
    assert [line.amount for line in read(batch).transactions[:-1]] == list(map(Decimal, amounts))


@pytest.mark.parametrize(
    "content", [CAMT.replace("DBIT</CdtDbtInd>", "DBIT</CdtDbtInd><RvslInd>true</RvslInd>"), "".join(CFONB)]
)
def test_reversal_is_known_by_its_code(content):
    assert [line.kind for line in read(content).transactions] == [Kind.ORDINARY, Kind.RETURN]


def test_xml_entity_cannot_read_a_file(tmp_path):
    (secret := tmp_path / "secret").write_text("CANARY")
    doctype = f'<!DOCTYPE Document [<!ENTITY x SYSTEM "{secret.as_uri()}">]><Document'
    assert "CANARY" not in repr(read(CAMT.replace("<Document", doctype).replace("HÔPITAL", "&x;")))


def summarise(statements):
    return [(line.account, str(line.amount)) for statement in statements for line in statement.transactions]


def test_workbook_with_a_summary_and_a_worksheet_for_each_account_is_read():
    """The Crédit Mutuel and the CIC write this layout."""
    workbook = Workbook()
    workbook.active.append(["Compte", "R.I.B.", "Solde", "Dev"])
    workbook.active.append(["Courant", "30006 00001 12345678901", 12.5, "EUR"])
    day = date(2025, 3, 3)
    for account, debit, credit in [("12345678901", None, 0.1 + 0.2), ("98765432100", -12, None)]:
        worksheet = workbook.create_sheet(f"Cpt {account}")
        worksheet.append([f"R.I.B. : 30006 00001 {account}"])
        worksheet.append(["Date", "Valeur", "Libellé", "Débit", "Crédit", "Solde", "Dev"])
        worksheet.append([day, day, "VIR", debit, credit, None, "EUR"])
        worksheet.append([None, None, None, "Solde au 04/03/2025 :", None, 12.5, "EUR"])
    workbook.save(file := BytesIO())
    statements = read_statements(file.getvalue())
    assert summarise(statements) == [("12345678901", "0.30"), ("98765432100", "-12.00")]
    assert [(part.transactions[0].booked_on, part.problems) for part in statements] == [(day, [])] * 2


def test_accounts_listed_one_below_the_other_are_told_apart():
    """The Crédit Agricole writes this layout."""
    rows = []
    for title, debit, credit in [("Compte n° 12345678901", 12, None), ("Livret A n° 98765432100", None, 7.5)]:
        rows += [[title], [None, "Solde au 04/03/2025", "1 238,50 €"], []]
        rows += [["Date", "Libellé", "Débit euros", "Crédit euros"], [date(2025, 3, 3), "VIR", debit, credit]]
    [statement] = read_statements(xlsx_bytes(rows))
    assert summarise([statement]) == [("12345678901", "-12.00"), ("98765432100", "7.50")]
    assert not statement.problems


def test_chosen_columns_apply_only_to_the_tables_laid_out_like_the_one_shown():
    content = make_archive({"a.csv": CSV.encode(), "b.csv": b"03/03/2025;5,00;7,00;B"})
    assert summarise(read_statements(content, {"amount": 2, "labels": [3]})) == [("", "10.00"), ("", "7.00")]
    assert read_statements(content, {"labels": [3]})[0].transactions[0].label == "A"


@pytest.mark.parametrize(
    ("make", "message"),
    [
        (lambda: make_archive({"a.csv": bytes(11_000_000)}), "trop volumineuse"),
        (lambda: make_zip(*map(str, range(401))), "trop volumineuse"),
        (lambda: make_zip_bomb("a.csv", ZIP_DEFLATED), "endommagé"),
        (lambda: make_zip_bomb("a.csv", ZIP_BZIP2), "endommagé"),
        (lambda: make_zip("a.csv")[:-30], "endommagé"),
        (lambda: make_zip(".DS_Store"), "pas un relevé lisible"),
        (lambda: DOCX, "pas un relevé lisible"),
        (lambda: xlsx_bytes([["Nom", "Prénom"], ["Durand", "Léa"]]), "pas un relevé lisible"),
        (lambda: xlsx_bytes([range(201)]), "201 colonnes"),
    ],
)
def test_bad_archive_or_workbook_is_refused(make, message):
    with pytest.raises(BusinessRuleError, match=message):
        read_statements(make())


def add_camt_balances(closing):
    balance = "<Bal><Tp><CdOrPrtry><Cd>{}</Cd></CdOrPrtry></Tp><Amt>{}</Amt><CdtDbtInd>{}</CdtDbtInd></Bal>"
    balances = balance.format("PRCD", 100, "DBIT") + balance.format("CLBD", closing, "CRDT")
    return CAMT.replace("<Stmt>", f"<Stmt>{balances}")


@pytest.mark.parametrize(
    ("content", "gap_count"),
    [
        ("".join(CFONB * 2), 0),
        ("".join(CFONB + CFONB[:4] + CFONB[5:]), 1),
        (add_camt_balances("1138.50"), 0),
        (add_camt_balances("1438.50"), 1),
    ],
    ids=["cfonb", "cfonb-without-a-line", "camt", "camt-without-a-line"],
)
def test_balances_that_do_not_add_up_raise_a_doubt(db, content, gap_count):
    doubts = examine_statement(content.encode("cp1252")).doubts
    assert sum("il manque peut-être une opération" in doubt for doubt in doubts) == gap_count


RUNNING = ["03/03/2025;A;;100,00;1 100,00", "04/03/2025;B;30,00;;1 070,00", "05/03/2025;C;;5,00;1 075,00"]
MOVES = [row.rpartition(";")[0] for row in RUNNING]
FRAMED = ["01/03/2025;Ancien solde;20,00;", *MOVES, "31/03/2025;Solde;;55,00"]


def read_table(rows, title=""):
    return read("\n".join([title, "Date;Libellé;Débit;Crédit;Solde", *rows]))


@pytest.mark.parametrize(
    ("title", "rows"),
    [
        ("", RUNNING),
        ("", RUNNING[::-1]),
        ("", [RUNNING[0], MOVES[1], RUNNING[2], ";Solde au 09/04/2025;;;9,00"]),
        ("", FRAMED),
        ("Solde en fin de période;;55,00;", [*MOVES[::-1], "Solde en début de période;;;-20,00"]),
    ],
    ids=["running", "newest-first", "some-rows", "own-rows", "above-the-headings"],
)
def test_balances_of_a_table_reveal_a_missing_line(title, rows):
    whole = read_table(rows, title)
    assert (len(whole.transactions), whole.gaps, whole.problems) == (3, [], [])
    [gap] = read_table([row for row in rows if ";B;" not in row], title).gaps
    assert "il manque peut-être une opération" in gap


def test_gap_names_its_line_and_both_amounts():
    [gap] = read_table([RUNNING[2], RUNNING[0]]).gaps
    assert all(text in gap for text in ("Ligne 3.", euros(1075), euros(1105)))


@pytest.mark.parametrize(
    "rows",
    [[RUNNING[1], RUNNING[0], RUNNING[2]], [f"{row};370,00" for row in MOVES]],
    ids=["sorted", "constant"],
)
def test_balances_that_do_not_follow_the_rows_raise_no_doubt(rows):
    assert read_table(rows).gaps == []
