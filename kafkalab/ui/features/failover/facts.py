"""The bands of leadership as a table, to be read, sorted and exported."""

from __future__ import annotations

from typing import Final, NamedTuple

from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.failover import Band
from kafkalab.ui.model.links import Link
from kafkalab.ui.theme.formats import format_date


class BandRow(NamedTuple):
    """A leadership band of one row of the failover view."""

    row: str
    link: Link
    band: Band
    now_ms: float


BANDS: Final[tuple[Column[BandRow], ...]] = (
    Column(translatable("Row"), lambda one: one.row),
    Column(translatable("Leader"), lambda one: tr("none") if one.band.is_gap else str(one.band.leader)),
    Column(translatable("Epoch"), lambda one: str(one.band.epoch)),
    Column(translatable("From"), lambda one: format_date(one.band.start_ms)),
    Column(translatable("To"), lambda one: format_date(one.band.end_ms) if one.band.end_ms >= 0 else ""),
    Column(translatable("Length ms"), lambda one: f"{one.band.length_ms(one.now_ms):.1f}"),
)


def band_table(cluster: ClusterModel) -> TableModel[BandRow]:
    """Leadership over time, the quorum or the ensemble first."""
    rows = [BandRow(office.name, office.link, band, cluster.now_ms) for office in cluster.failover.offices() for band in office.bands]
    for tp, bands in sorted(cluster.failover.bands.items()):
        rows += [BandRow(str(tp), Link.of_partition(*tp), band, cluster.now_ms) for band in bands]
    model: TableModel[BandRow] = TableModel(
        BANDS,
        lambda one: (one.row, one.band.start_ms, one.band.leader),
        lambda one: one.link,
    )
    model.set_rows(rows)
    return model
