from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("billing", "0002_signed_copies")]
    operations = [
        migrations.RemoveConstraint("Paper", "paper_number_once_a_year"),
        migrations.RenameField("Paper", "book", "sequence"),
        migrations.RenameModel("Paper", "BillingDocument"),
        migrations.RenameModel("PaperLine", "BillingDocumentLine"),
        migrations.RenameModel("PaperBook", "NumberSequence"),
        migrations.RenameModel("PaperPayment", "InvoicePayment"),
    ]
