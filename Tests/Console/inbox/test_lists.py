"""Which sessions the lists show, and of which projects: as long as the agent may see them."""

import re

import mock_actions
import pytest
from playwright.sync_api import expect
from steps import hold, open_session

COMPLETED = re.compile(r"/sessions\?list=completed")


def had(node, project, agent, name):
    """A session that an agent completed before their page was loaded."""
    def work(state):
        session = state.customer_writes(project, int(state.next_id()), name, "Hello")
        state.own(session, agent)
        mock_actions.complete(state, session, agent, {"version": session["version"]})
    node.do(work)


def join(office, project, *agents):
    """These alone are in a project's list."""
    office.admin.put(f"/api/v1/projects/{project}/members", [
        {"agent": agent, "permissions": ["reply"], "inScope": True} for agent in agents])


def answer_emptily(page, node, pages):
    """The first pages of the completed sessions have none that the agent sees."""
    asked = []

    def answer(route):
        asked.append(route.request.url)
        if len(asked) > pages:
            route.continue_(url=route.request.url.replace("&cursor=1", ""))
        else:
            route.fulfill(json={"index": str(node.desk.index), "items": [], "next": "1"})
    page.route(COMPLETED, answer)


@pytest.mark.mock
def test_a_list_is_read_on_while_its_pages_show_nothing(office, node):
    agent = office.add_agent("Ana")
    had(node, office.project, agent, "Marta Kowalska")
    page = office.desk_of("Ana")
    answer_emptily(page, node, 3)
    page.get_by_role("link", name="Completed").click()
    expect(page.locator(".session")).to_contain_text("Marta Kowalska")


@pytest.mark.mock
def test_after_many_empty_pages_the_agent_decides_whether_it_goes_on(office, node):
    agent = office.add_agent("Ana")
    had(node, office.project, agent, "Marta Kowalska")
    page = office.desk_of("Ana")
    answer_emptily(page, node, 20)
    page.get_by_role("link", name="Completed").click()
    expect(page.get_by_text("The list goes on further back.")).to_be_visible()
    page.get_by_role("button", name="Load more").click()
    expect(page.locator(".session")).to_contain_text("Marta Kowalska")


@pytest.mark.mock
def test_who_waits_in_the_chosen_project_is_found_behind_longer_waits(office, node):
    agent = office.add_agent("Ana")
    other = office.add_project(f"Other {office.run}")
    join(office, other, agent)

    def wait(state):
        for number in range(51):
            state.customer_writes(office.project, 100 + number, f"Customer {number}", "Hello")
        state.customer_writes(other, 99, "Zoe Maar", "Hello")
        for session in state.sessions.values():
            session["excluded"].add(agent)
    node.do(wait)
    page = office.desk_of("Ana")
    page.get_by_role("link", name="Waiting").click()
    expect(page.locator(".session")).to_have_count(50)
    page.get_by_label("Project").select_option(f"Other {office.run}")
    expect(page.locator(".session")).to_contain_text(["Zoe Maar"])


@pytest.mark.mock
def test_the_project_that_was_chosen_last_is_shown(office, node):
    agent = office.add_agent("Ana")
    other = office.add_project(f"Other {office.run}")
    join(office, other, agent)
    had(node, office.project, agent, "Marta Kowalska")
    had(node, other, agent, "Zoe Maar")
    page = office.desk_of("Ana")
    page.get_by_label("Project").select_option(f"Other {office.run}")
    let_go = hold(page, COMPLETED)
    with page.expect_request(COMPLETED):
        page.get_by_role("link", name="Completed").click()
    page.get_by_label("Project").select_option(f"Desk {office.run}")
    let_go()
    expect(page.locator(".session")).to_contain_text(["Marta Kowalska"])


def test_who_joins_a_project_or_leaves_it_sees_that_without_a_reload(office):
    agent = office.add_agent("Ana")
    page = office.desk_of("Ana")
    projects = page.locator("select.project")
    expect(projects).to_be_hidden()
    other = office.add_project(f"Other {office.run}")
    join(office, other, agent)
    expect(projects).to_be_visible()
    expect(projects).to_contain_text(f"Other {office.run}")
    join(office, other)
    expect(projects).to_be_hidden()


def test_who_leaves_a_project_keeps_none_of_its_sessions(office):
    agent = office.add_agent("Ana")
    office.add_agent("Mia", permissions=("view", "reply"))
    office.desk_of("Ana")
    page = office.desk_of("Mia")
    office.customer_writes("Marta Kowalska", "Hello")
    page.get_by_role("link", name="All").click()
    open_session(page, "Marta Kowalska")
    join(office, office.project, agent)
    expect(page.get_by_text("No longer yours to see")).to_be_visible()
    expect(page.locator(".session")).to_have_count(0)
