"""Prints the public classes, members and parameters of the Python client in the given directory."""

import dis
import importlib
import inspect
import sys

sys.path.insert(0, sys.argv[1])
rumor = importlib.import_module("rumor")


def members(cls):
    for base in cls.__mro__:
        if base.__module__.startswith("rumor"):
            yield from vars(base)
            yield from inspect.get_annotations(base)
            if inspect.isfunction(base.__init__):
                yield from (each.argval for each in dis.get_instructions(base.__init__) if each.opname == "STORE_ATTR")


def show(name, function):
    print("python", name)
    if inspect.isfunction(function):
        for parameter in list(inspect.signature(function).parameters)[1:]:
            print(f"python {name}({parameter})")


for name in rumor.__all__:
    cls = getattr(rumor, name)
    show(name, cls.__init__)
    for member in set(members(cls)):
        if not member.startswith("_"):
            show(f"{name}.{member}", getattr(cls, member, None))
