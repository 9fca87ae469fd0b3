"""Reuses browser contexts, because a page loads faster in a renderer that has run before."""

import functools
import inspect

# The methods of a context whose effects `give_back` undoes. Any other call ends its reuse.
UNDONE = {"add_cookies", "clear_cookies", "cookies", "new_page"}
MAX_IDLE = 2
# A context keeps the cached files of every node that it has visited.
MAX_USES = 25


class ContextPool:
    """Gives out new pages, each in a context without cookies, other pages or changed settings.

    Storage and cached files stay behind, but they belong to an origin. Nodes never get the same
    port twice, so the pool suits only tests that have nodes of their own.
    """

    def __init__(self, chromium, **options):
        self._chromium, self._options = chromium, options
        self._idle_pages = []
        # How often each reusable context has been given out.
        self._uses = {}

    def new_page(self):
        page = self._idle_pages.pop() if self._idle_pages else self._new_context().new_page()
        self._uses[page.context] += 1
        return page

    def give_back(self, context):
        """Closes the context's pages, and the context too unless it can be used again."""
        if (self._uses.get(context, MAX_USES) >= MAX_USES or context.service_workers
                or len(self._idle_pages) >= MAX_IDLE):
            context.close()
            return
        used = context.pages
        # The renderer would end with its last page.
        blank = context.new_page()
        for page in used:
            page.close()
        context.clear_cookies()
        self._idle_pages.append(blank)

    def _new_context(self):
        context = self._chromium.new_context(**self._options)
        self._uses[context] = 0

        def retire_and_call(method, *arguments, **options):
            self._uses.pop(context, None)
            return method(*arguments, **options)

        for owner in (context, context.clock):
            for name, _ in inspect.getmembers(type(owner), inspect.isfunction):
                if not name.startswith("_") and name not in UNDONE:
                    setattr(owner, name, functools.partial(retire_and_call, getattr(owner, name)))
        return context
