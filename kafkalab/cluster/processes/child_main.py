"""The entry point of child processes. It runs the module named by the first argument, like ``python -m``.

The garbage collector is tuned first. With the default thresholds, a tenth of the time spent importing the engine would go to garbage
collection.
"""

import runpy
import sys

from kafkalab.common.blocked_imports import block_hypothesis
from kafkalab.common.processes.app_nap import opt_out_of_app_nap
from kafkalab.common.processes.collector import collect_rarely
from kafkalab.common.terminal_output import escape_output

if __name__ == "__main__":
    collect_rarely()
    block_hypothesis()
    escape_output(only_on_terminal=True)
    opt_out_of_app_nap()
    runpy.run_module(sys.argv.pop(1), run_name="__main__", alter_sys=True)
