"""Imports aiogram without building the validators of its several hundred models.

aiogram builds them all at once, which takes many seconds. After this import, pydantic builds each
on first use, from the same definitions. Import this module before aiogram.
"""

import sys

from pydantic import BaseModel

# The names in which aiogram would resolve the forward references of its models.
names = {}
rebuild = BaseModel.__dict__["model_rebuild"]
BaseModel.model_rebuild = classmethod(lambda _, _types_namespace: names.update(_types_namespace))
BaseModel.model_config["defer_build"] = True
try:
    from aiogram import methods, types  # noqa: F401
finally:
    BaseModel.model_rebuild = rebuild
    del BaseModel.model_config["defer_build"]

# pydantic looks for a forward reference in the module of its model.
for name, module in list(sys.modules.items()):
    if name.startswith(("aiogram.types.", "aiogram.methods.")):
        vars(module).update(names | vars(module))
