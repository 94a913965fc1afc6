"""The scripts in ``packaging`` import each other by their plain names."""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).parents[2] / "packaging"))
