"""What an agent meant to write, and its comparison with what arrived."""

import collections
import itertools

# Each kind of text has letters of its own, so that even one stray key is noticed.
LETTERS = {
    "reply": "abcd", "team note": "efgh", "private note": "ilmn", "search": "opqr",
    "profile": "stuv", "dialog": "wxyz"}


class TextRecord:
    """A marker is a unique word. Its place is a kind of text and a customer."""

    def __init__(self):
        self.words = {kind: itertools.product(each, repeat=6) for kind, each in LETTERS.items()}
        self.places, self.required = {}, set()

    def new_marker(self, kind, customer):
        marker = "".join(next(self.words[kind]))
        self.places[marker] = (kind, customer)
        return marker

    def check_place(self, kind, customer, text):
        assert set(text) <= {*LETTERS[kind], " ", "\n"}, f"stray keys in a {kind}: {text!r}"
        for word in text.split():
            meant = self.places.get(word, (kind, customer))
            assert meant == (kind, customer), f"{word} was for {meant}, but went to {customer}"

    def check_arrivals(self, arrivals):
        """`arrivals` are (kind, customer, text). Each required marker must be in them once."""
        counts = collections.Counter()
        for kind, customer, text in arrivals:
            self.check_place(kind, customer, text)
            counts.update(text.split())
        wrong = {each: counts[each] for each in self.required if counts[each] != 1}
        assert not wrong, f"lost or repeated: {wrong}"
        self.required.clear()
