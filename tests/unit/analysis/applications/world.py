"""A consumer and its cluster on a simulated clock."""

from kafkalab.analysis.findings.diagnoses.progress import CrashSkipsRecord
from kafkalab.analysis.findings.diagnoses.stalls import FallingBehind, NoProgress, StoppedConsuming
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.applications import LedgerUpdate
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.ledger_reports import Given, GroupOffset, LogPlace, NodeReport, WrittenRuns
from tests.support.clients.wire import fetch
from tests.unit.analysis.findings.test_consumers import MEMBER, SUBSCRIPTION
from tests.unit.analysis.requests.rows import fetched, row_of

WHO = {"application": "billing.py", "instance": "4321"}
GOOD, BAD = b'{"amount": 1, "currency": "GBP"}', b"{oops"


class Log:
    """One partition, and how far the application has read it."""

    def __init__(self, world, topic, partition):
        self.world = world
        self.place = LogPlace(7, topic, partition)
        self.values = []
        self.position = 0
        self.committed = 0
        world.logs.append(self)
        world.cluster.take_levels({lv.PartitionKey(topic, partition): lv.PartitionLevel(1, 0, 0, (1,), (1,))})
        self.write()

    def write(self, *values):
        """Add records from another application."""
        self.values += values
        end = len(self.values)
        key = lv.ReplicaKey(1, self.place.topic, self.place.partition)
        self.world.cluster.take_levels({key: lv.ReplicaLevel(True, 0, 0, end, end, 0, 1, last_stable_offset=end)})

    def arrive(self):
        self.write(GOOD, GOOD)

    def produce(self):
        """Add a record from the application itself."""
        now_ms = self.world.cluster.now_ms
        runs = (len(self.values), len(self.values) + 1, int(now_ms))
        self.world.report(written=[WrittenRuns(self.place, 0, self.world.client_id, -1, True, runs, now_ms, **WHO)])
        self.write(GOOD)

    def fetch(self, end=None, codec=Codec.NONE):
        start, end, now_ms = self.position, end or len(self.values), self.world.cluster.now_ms
        batch = build_batch([Record(offset, 0, None, self.values[offset]) for offset in range(start, end)], base_offset=start, codec=codec)
        request = fetch(self.place.topic, start)
        request[2]["topics"][0]["partitions"][0]["partition"] = self.place.partition
        response = fetched(self.place.topic, batch)
        ends = {"high_watermark": len(self.values), "last_stable_offset": len(self.values)}
        response["responses"][0]["partitions"][0] |= {"partition_index": self.place.partition, **ends}
        self.world.send(row_of(request, response))
        self.world.report(given=[Given(now_ms, (1, 1, 0), self.place, self.world.client_id, 0, start, end, start, now_ms, now_ms, **WHO)])
        self.position = end

    def commit(self, offset=None):
        world, now_ms = self.world, self.world.cluster.now_ms
        self.committed = self.position if offset is None else offset
        fact = GroupOffset(now_ms, (1, 1, 0), self.place, world.client_id, world.group_id, self.committed, True, now_ms, **WHO)
        world.report(group_offsets=[fact])

    def find_no_offset(self):
        world, now_ms = self.world, self.world.cluster.now_ms
        world.report(group_offsets=[GroupOffset(now_ms, (1, 1, 0), self.place, world.client_id, world.group_id, -1, False, now_ms, **WHO)])

    def look_up_offset(self):
        """Find that the group has no offset, and wait for records at the start of the partition."""
        world, now_ms = self.world, self.world.cluster.now_ms
        self.find_no_offset()
        world.report(given=[Given(now_ms, (1, 1, 0), self.place, world.client_id, 0, 0, 0, 0, now_ms, now_ms, **WHO)])

    def receive(self):
        self.arrive()
        self.fetch()

    def process(self):
        self.receive()
        self.commit()


class World(Log):
    """One process that consumes every partition in the group ``billing``. The world itself is the partition ``orders-0``."""

    def __init__(self):
        self.client_id = "pay-api"
        self.software = ""
        self.traits = ()
        self.is_built_in = False
        self.group_id = "billing"
        self.cluster = ClusterMirror()
        self.cluster.now_ms = 1_000_000
        self.diagnoses = [kind(self.cluster) for kind in (NoProgress, StoppedConsuming, FallingBehind, CrashSkipsRecord)]
        self.is_alive = True
        self.logs = []
        super().__init__(self, "orders", 0)

    @property
    def summary(self):
        return self.cluster.applications.summaries["billing.py"]

    @property
    def findings(self):
        return {each.kind: each for diagnosis in self.diagnoses for each in diagnosis.findings.values() if not each.is_resolved}

    def send(self, row):
        connection = row.connection._replace(client_id=self.client_id, software_name=self.software, traits=self.traits, **WHO)
        row.origin = row.origin._replace(connection=connection._replace(is_built_in=self.is_built_in))
        seen = Seen(row)
        seen.at_ms = self.cluster.now_ms
        self.cluster.take_row(seen)
        for diagnosis in self.diagnoses:
            if row.api_key in diagnosis.apis:
                diagnosis.on_request(seen)

    def report(self, **facts):
        self.cluster.applications.take_ledger(LedgerUpdate([NodeReport(1, self.cluster.now_ms, **facts)], {}))

    def group(self, state, application="billing.py"):
        who = WHO | {"application": application}
        assignment = tuple((log.place.topic, log.place.partition) for log in self.logs)
        member = lv.GroupMemberLevel(
            member_id=application, instance_id=None, client_id=self.client_id, client_host="", assignment=assignment, **who
        )
        details = {"coordinator_id": 2, "generation": 1, "protocol_type": "consumer", "protocol": "range", "leader_id": "a"}
        self.cluster.take_levels(
            {lv.GroupKey(self.group_id): lv.GroupLevel(state=state, members=() if state == "Empty" else (member,), **details)}
        )

    def send_join(self):
        protocols = [{"name": "range", "metadata": SUBSCRIPTION}]
        request = {**MEMBER, "group_id": self.group_id, "session_timeout": 10_000, "protocol_type": "consumer", "protocols": protocols}
        self.send(row_of((ApiKey.JOIN_GROUP, 3, request), {"member_id": "a", "protocol_name": "range"}))

    def join(self):
        self.send_join()
        self.group("Stable")
        if len(self.logs) > 1:
            self.run(1)

    def leave(self):
        self.send(row_of((ApiKey.LEAVE_GROUP, 2, {**MEMBER, "group_id": self.group_id}), {}))
        self.group("Empty")

    def exit(self, status=None):
        self.is_alive = False
        self.cluster.connections.clear()
        self.cluster.applications.by_name["billing.py"].latest.connections.clear()
        self.cluster.applications.mark_exited(4321, status)

    def event(self, kind, **fields):
        self.cluster.take_event(kind(at_ms=self.cluster.now_ms, **fields))

    def run(self, seconds, *steps):
        """Let time pass, and take the steps once a second. Return the statuses that the application went through."""
        statuses = []
        for _ in range(seconds):
            self.cluster.now_ms += 1_000
            self.cluster.take_levels({})
            for step in steps:
                step()
            self.cluster.applications.settle(self.cluster.now_ms)
            for diagnosis in self.diagnoses:
                diagnosis.review()
                diagnosis.expire_stale()
            causes = [cause for diagnosis in self.diagnoses for cause in diagnosis.causes()]
            self.cluster.applications.take_causes(causes, self.cluster.now_ms)
            if statuses[-1:] != [self.summary.status]:
                statuses.append(self.summary.status)
        return statuses

    def work(self, seconds):
        return self.run(seconds, self.process)
