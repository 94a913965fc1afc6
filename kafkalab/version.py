"""The program's version, in a module that imports nothing, so that every layer can name it."""

__version__ = "0.2.0"
