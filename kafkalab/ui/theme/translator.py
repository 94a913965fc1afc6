"""Sets the UI language. It applies both to the app's own text and to Qt's standard buttons, file dialogs and text field menus."""

import os

from PySide6.QtCore import QCoreApplication, QLibraryInfo, QLocale, QTranslator

from kafkalab.ui.language import ENGLISH, chosen_language, use_language


def apply_language(app: QCoreApplication, preference: str) -> None:
    """Apply the preferred language, or the system language, to widgets created from now on."""
    # Users and tests set LANGUAGE to override the language for one run. Read that variable explicitly, because Qt ignores it on Windows and
    # macOS.
    code = chosen_language(preference, [*os.environ.get("LANGUAGE", "").split(":"), *QLocale.system().uiLanguages()])
    use_language(code)
    translator = app.findChild(QTranslator) or QTranslator(app)
    app.removeTranslator(translator)
    if code != ENGLISH and translator.load(f"qtbase_{code}", QLibraryInfo.path(QLibraryInfo.LibraryPath.TranslationsPath)):
        app.installTranslator(translator)
