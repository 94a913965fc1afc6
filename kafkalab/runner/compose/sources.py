"""Finds the project's source file for a path inside a container."""

from collections.abc import Iterator, Mapping
from pathlib import PurePosixPath
from typing import Any, Final

from kafkalab.analysis.telemetry.evidence import CodeLocation, PrintedException
from kafkalab.cluster.runs.sources import Sources, with_source

_DEPTH_MAX: Final = 20


class ServiceSources:
    """Looks in a service's mounted directories, or else in its build context.

    :param definition: the service in the output of ``docker compose config``.
    """

    def __init__(self, definition: Mapping[str, Any]) -> None:
        self.directory: str = definition.get("build", {}).get("context", "")
        self._context = Sources(self.directory)
        self._mounts = {each["target"]: Sources(each["source"]) for each in definition.get("volumes", ()) if each["type"] == "bind"}

    def complete(self, exception: PrintedException) -> PrintedException:
        """Add the source lines, if the file is found."""
        return with_source(exception, self._complete_location)

    def _complete_location(self, location: CodeLocation) -> CodeLocation:
        for sources, path in self._candidates(PurePosixPath(location.path)):
            found = sources.complete(location._replace(path=str(path)))
            if found.source_path:
                return found._replace(path=location.path)
        return location

    def _candidates(self, path: PurePosixPath) -> Iterator[tuple[Sources, PurePosixPath]]:
        if target := max(filter(path.is_relative_to, self._mounts), key=len, default=""):
            yield self._mounts[target], path.relative_to(target)
        elif path.is_absolute():
            # The directory to which the image has copied the context is unknown.
            parts = path.parts[1:][-_DEPTH_MAX:]
            for start in range(len(parts)):
                yield self._context, PurePosixPath(*parts[start:])
        else:
            yield self._context, path
