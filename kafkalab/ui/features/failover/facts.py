"""Lists which broker was the leader during each period in the failover view. The table can be sorted and exported."""

from typing import Final, NamedTuple

from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.failover import Band
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.theme.formats import format_date


class BandRow(NamedTuple):
    """A table row for one period during which a node was the leader."""

    row: str
    link: Link
    band: Band
    now_ms: float


BANDS: Final[tuple[Column[BandRow], ...]] = (
    Column(translatable("Row"), lambda entry: entry.row),
    Column(translatable("Leader"), lambda entry: tr("none") if entry.band.is_gap else str(entry.band.leader)),
    Column(translatable("Epoch"), lambda entry: str(entry.band.epoch)),
    Column(translatable("From"), lambda entry: format_date(entry.band.start_ms)),
    Column(translatable("To"), lambda entry: format_date(entry.band.end_ms) if entry.band.end_ms >= 0 else ""),
    Column(translatable("Duration (ms)"), lambda entry: f"{entry.band.length_ms(entry.now_ms):.1f}"),
)


def band_table(cluster: ClusterModel) -> TableModel[BandRow]:
    """Build a table with one row per leadership period. Rows for the KRaft quorum or ZooKeeper ensemble come before the partition rows."""
    rows = [BandRow(office.name, office.link, band, cluster.now_ms) for office in cluster.failover.offices() for band in office.bands]
    for tp, bands in sorted(cluster.failover.bands.items()):
        rows += [BandRow(str(tp), Link.of_partition(*tp), band, cluster.now_ms) for band in bands]
    model: TableModel[BandRow] = TableModel(
        BANDS,
        lambda entry: (entry.row, entry.band.start_ms, entry.band.leader),
        lambda entry: entry.link,
    )
    model.set_rows(rows)
    return model
