from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [('traffic', '0001_initial')]
    operations = [
        migrations.RenameModel('Buffer', 'BufferFile'),
        migrations.RenameModel('EarlierFigure', 'HistoricalFigure'),
        migrations.RenameField('bufferfile', 'counted', 'read_offset'),
        migrations.RenameField('monthlyvisitors', 'closed', 'is_closed'),
    ]
