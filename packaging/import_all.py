"""Imports every KafkaLab module. This script is run with a bundle's Python to detect missing dependencies, because views and record formats
import their libraries lazily.
"""

import importlib
import pkgutil
import sys

import kafkalab
from kafkalab.engine.record import compression
from kafkalab.records.formats import protobuf

LEFT_OUT = ("kafkalab.__main__", "kafkalab.testing.plugin", "kafkalab.testing.failed_tests")
"""The modules to skip: the pytest plugin, and the module that saves recordings of failed tests. Both require pytest, which is not
bundled.
"""
POSIX_ONLY = ("kafkalab.runner.descriptors", "kafkalab.runner.terminal")
WINDOWS_ONLY = ("kafkalab.runner.ctrl_c_sender",)

skipped = LEFT_OUT + (POSIX_ONLY if sys.platform == "win32" else WINDOWS_ONLY)
names = [module.name for module in pkgutil.walk_packages(kafkalab.__path__, "kafkalab.") if not module.name.startswith(skipped)]
for name in names:
    importlib.import_module(name)
# The Protobuf compiler runs in a separate process, and loads a schema's imports from the bundle.
protobuf.from_registry(
    'import "google/type/date.proto"; import "google/protobuf/any.proto"; message M { optional google.type.Date d = 1; }', {}
)
# Large batches are compressed with the standard library's zstd module, which needs a library of its own.
pieces = [b"first piece", b"second piece"]
compressed = compression.compress_pieces(compression.Codec.ZSTD, pieces, bytes_max=1_000)
if compressed is None or compression.decompress(compression.Codec.ZSTD, compressed) != b"".join(pieces):
    sys.exit("zstd changed the data")
print(f"{len(names)} modules were imported")
