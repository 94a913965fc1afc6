"""Keeps macOS from throttling this process. App Nap delays the timers and I/O of an app whose windows are covered, for example by an IDE,
which can make broker sessions expire.
"""

import logging
import sys

_log = logging.getLogger(__name__)


def opt_out_of_app_nap() -> None:
    """Opt out until the process exits. The Mac can still go to sleep. Does nothing on other systems."""
    if sys.platform == "darwin":
        try:
            import appnope

            appnope.beginActivityWithOptions(appnope.NSActivityUserInitiatedAllowingIdleSystemSleep, "Running a Kafka cluster")
        except Exception as error:  # kafkalab-headless does not install appnope, and the cluster works without it.
            _log.debug("App Nap stays enabled: %r", error)
