"""Fixtures of the company sign-in tests."""

import pytest
from company import Company
from openid_provider import Faults


@pytest.fixture(scope="module")
def module_company(module_cluster):
    with Company(module_cluster) as company:
        yield company


@pytest.fixture
def company(module_company):
    """The module's company, with a healthy provider."""
    module_company.provider.faults = Faults()
    return module_company


@pytest.fixture
def own(new_cluster):
    """A company for a test that changes its settings or moves its clock."""
    with Company(new_cluster) as company:
        yield company
