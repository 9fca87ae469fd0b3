"""Conversations with the menu's bot, for the checker's tests: sound ones, and ones that lose a
request."""

from storm.checks import Evidence
from storm.history import Operation
from storm.menu_bot import EMAIL, ENDINGS, NAME, ORDER, PERSON

USER, SESSION = 8, "800"
STATES = {"handover": "unassigned", "botEnded": "completed", "completed": "completed",
          "returnedToBot": "bot", "menu": "bot"}


class Conversation:
    """Adds one chat to the evidence. Every event takes a log index."""

    def __init__(self, evidence):
        self.evidence = evidence
        self.session = {"id": SESSION, "project": "menu", "user": str(USER), "state": "completed",
                        "messages": [], "decisions": [], "events": []}
        self.last_id = 0
        evidence.menu_project, evidence.listed = "menu", [SESSION]
        for export in evidence.exports:
            export.append(self.session)

    @property
    def index(self):
        return len(self.session["events"])

    def call(self, op, result="ok", **what):
        self.evidence.operations.append(Operation(0, op, what, 0, self.index, 0, result))

    def event(self, *kinds, **more):
        for kind in kinds:
            self.session["events"].append(
                {"index": self.index + 1, "kind": kind, "from": "system", **more})
            self.session["state"] = STATES.get(kind, self.session["state"])

    def writes(self, text, reply_to=None, is_stored=True):
        self.last_id += 1
        self.call("wrote", user=USER, message=self.last_id, text=text, reply_to=reply_to)
        if is_stored:
            opens = self.session["state"] == "completed"
            self.event("message", message=self.last_id, opening="bot" if opens else None)
            if opens:
                self.event("menu")

    def receives(self, text, forces_reply=False):
        self.last_id += 1
        self.call("received", user=USER, message=self.last_id, text=text, forces_reply=forces_reply)
        return self.last_id

    def presses(self, label):
        self.call("pressed", user=USER, data=label, label=label)

    def agent_reads(self, result="ok"):
        """The agent's call that completes the session after reading what is there now."""
        self.call("finished", result, session=SESSION, seen=self.index, read_through=self.index - 1)


def served(evidence):
    chat = Conversation(evidence)
    chat.writes("I need help")
    chat.event("handover")
    chat.agent_reads()
    chat.event("completed", agent="1")
    return chat


def rated(evidence):
    """Gives the conversation and the ID of its prompt for a comment."""
    chat = served(evidence)
    return chat, chat.receives("Any comment?", forces_reply=True)


def answers_in_order(evidence):
    chat = Conversation(evidence)
    chat.writes("/order")
    for question, answer in ((ORDER, "4512"), (NAME, "Ada")):
        chat.receives(question)
        chat.writes(answer)
    chat.event("botEnded")


def comments(evidence):
    chat, prompt = rated(evidence)
    chat.writes("Thanks", reply_to=prompt, is_stored=False)
    chat.writes("/start")


def asks_at_night(evidence):
    chat = Conversation(evidence)
    chat.writes("/start")
    chat.presses(PERSON)
    chat.receives(EMAIL)
    chat.writes("ada@example.com")
    chat.event("handover")


def taps_twice_while_the_agent_completes(evidence):
    chat = Conversation(evidence)
    chat.writes("/start")
    chat.presses(PERSON)
    chat.event("handover")
    chat.agent_reads("unknown")
    chat.event("completed", agent="1")
    chat.presses(PERSON)


def second_message_answers_an_unsent_question(evidence):
    chat = Conversation(evidence)
    chat.writes("/order")
    chat.receives(ORDER)
    chat.writes("4512")
    chat.writes("Please hurry")
    chat.receives(NAME)
    chat.event("botEnded")


def photo_ends_with_the_menu(evidence):
    chat = Conversation(evidence)
    chat.writes("/order")
    chat.receives(NAME)
    chat.writes("")
    chat.event("botEnded")


def message_stays_in_the_menu(evidence):
    Conversation(evidence).writes("I need help")


def message_is_stored_twice(evidence):
    chat = served(evidence)
    chat.event("message", message=1)
    chat.event("handover")


def agent_completes_over_a_message(evidence, ending="completed"):
    chat = Conversation(evidence)
    chat.writes("I need help")
    chat.event("handover")
    chat.agent_reads()
    chat.writes("One more thing")
    chat.agent_reads("fail")
    chat.event(ending, agent="1")
    chat.agent_reads("unknown")


def agent_returns_a_message_to_the_bot(evidence):
    agent_completes_over_a_message(evidence, "returnedToBot")


def answer_becomes_a_comment(evidence):
    chat, prompt = rated(evidence)
    chat.writes("/order")
    chat.receives(ORDER)
    chat.writes("4512", reply_to=prompt, is_stored=False)


def second_reply_becomes_a_comment(evidence):
    chat, prompt = rated(evidence)
    for text in ("Thanks", "My refund never arrived"):
        chat.writes(text, reply_to=prompt, is_stored=False)


def reply_to_another_message_becomes_a_comment(evidence):
    chat, prompt = rated(evidence)
    chat.writes("My refund never arrived", reply_to=prompt - 1, is_stored=False)


def night_ends_without_a_person(evidence):
    chat = Conversation(evidence)
    chat.writes("/start")
    chat.presses(PERSON)
    chat.receives(EMAIL)
    chat.writes("ada@example.com")
    chat.event("botEnded")


def old_button_does_nothing(evidence):
    served(evidence).presses(PERSON)


def waiting_session_is_in_no_list(evidence):
    asks_at_night(evidence)
    evidence.listed = []


def question_is_lost(evidence: Evidence, delivery: str = "uncertain") -> Conversation:
    chat = Conversation(evidence)
    chat.writes("/order")
    chat.event("message", text=ORDER, delivery=delivery)
    return chat


def question_stays_queued(evidence: Evidence) -> None:
    question_is_lost(evidence, "queued")


def menu_expires_after_a_lost_question(evidence: Evidence) -> None:
    question_is_lost(evidence).event("botEnded")


def second_question_is_lost(evidence: Evidence) -> None:
    chat = question_is_lost(evidence, "sent")
    chat.receives(ORDER)
    chat.writes("4512")
    chat.event("message", text=NAME, delivery="failed")


def ending_is_lost(evidence: Evidence) -> None:
    chat = Conversation(evidence)
    chat.writes("/start")
    chat.event("message", text=ENDINGS["faq"], delivery="uncertain")
    chat.event("botEnded")


def uncertain_question_arrives(evidence: Evidence) -> None:
    question_is_lost(evidence).receives(ORDER)


def person_follows_a_lost_question(evidence: Evidence) -> None:
    question_is_lost(evidence).event("handover")


def old_button_ends_the_menu_after_a_lost_question(evidence: Evidence) -> None:
    chat = question_is_lost(evidence)
    chat.event("message", text=ENDINGS["faq"], delivery="sent")
    chat.event("botEnded")


SOUND = [served, answers_in_order, comments, asks_at_night, taps_twice_while_the_agent_completes,
         uncertain_question_arrives, person_follows_a_lost_question,
         old_button_ends_the_menu_after_a_lost_question]
FALSIFIED = {
    "question_or_person": [
        question_is_lost, question_stays_queued, menu_expires_after_a_lost_question,
        second_question_is_lost, ending_is_lost],
    "messages_reach": [
        second_message_answers_an_unsent_question, photo_ends_with_the_menu,
        message_stays_in_the_menu, message_is_stored_twice, agent_completes_over_a_message,
        agent_returns_a_message_to_the_bot, answer_becomes_a_comment,
        second_reply_becomes_a_comment, reply_to_another_message_becomes_a_comment],
    "requests_listed": [
        night_ends_without_a_person, old_button_does_nothing, waiting_session_is_in_no_list]}
