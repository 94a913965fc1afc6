"""Deletes the app's clusters. If the user chooses to remove their data, the Windows uninstaller runs this module before removing the app's
files.
"""

import sys
from typing import Final

from kafkalab.lab.control.discovery import remove_unused_directory
from kafkalab.ui.app.places import library_beside, settings_path

CONSENT: Final = "--delete-clusters"
"""The command-line argument that confirms the deletion. Nothing is deleted without it."""


def main(arguments: list[str]) -> int:
    """Delete the clusters and return the exit status, which is 1 if a cluster could not be deleted and 2 for invalid arguments."""
    if arguments != [CONSENT]:
        sys.stderr.write(f"This permanently deletes the KafkaLab app's clusters. To continue, pass {CONSENT}.\n")
        return 2
    remove_unused_directory()
    problems = library_beside(settings_path()).delete_all()
    sys.stderr.writelines(f"{problem}\n" for problem in problems)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
