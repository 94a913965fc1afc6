"""An import-linter contract: every module of a package is needed, directly or not, by one of its entry points."""

from grimp import ImportGraph
from importlinter import Contract, ContractCheck, fields, output
from importlinter.domain.helpers import module_expressions_to_modules


class OnlyWhatIsUsed(Contract):
    package = fields.StringField()
    entry_points = fields.SetField(subfield=fields.ModuleExpressionField())

    def check(self, graph: ImportGraph, verbose: bool) -> ContractCheck:
        used = set()
        for entry_point in module_expressions_to_modules(graph, self.entry_points):
            used.add(entry_point.name)
            used |= graph.find_upstream_modules(entry_point.name)
        modules = {module for module in graph.find_descendants(self.package) if not graph.find_children(module)}
        unused = sorted(modules - used)
        return ContractCheck(kept=not unused, metadata={"unused": unused})

    def render_broken_contract(self, check: ContractCheck) -> None:
        for module in check.metadata["unused"]:
            output.print_error(f"No entry point needs {module}. Move it to the package that uses it.")
