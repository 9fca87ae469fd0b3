"""No text of a random shift goes astray. SHIFT_SEED and SHIFT_TEXTS choose another run."""

import os

import pytest
from engine_desk import Desk
from random_shift import Shift
from tabs import ChromiumTab

SEED = os.environ.get("SHIFT_SEED", "1")
IS_LONG = os.environ.get("ROUNDHOUSE_LONG") == "1"
TEXTS = int(os.environ.get("SHIFT_TEXTS", "700" if IS_LONG else "19"))


@pytest.fixture
def office(new_office):
    return new_office(3)


def test_a_shift_in_chromium(office):
    Shift(Desk(office, ChromiumTab(office.blank_page())), SEED).work(TEXTS)


def test_a_shift_in_another_engine(engine, office):
    tab, _ = engine
    try:
        Shift(Desk(office, tab), SEED).work(TEXTS)
    finally:
        errors = tab.reset()
    assert errors == []
