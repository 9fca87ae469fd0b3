openapi: 3.1.0
info:
  title: Roundhouse API
  version: 0.7.0
  summary: Routes Telegram conversations to support agents.
  description: |
    Every node serves the same API. IDs are strings of digits. Times are RFC 3339 timestamps in UTC with milliseconds.
    Reports use the offsets of their `zone` parameter instead. Times in requests may have any offset and fraction.
    Later releases may add fields to responses, so clients must ignore unknown fields. An unknown field in a request
    body fails with 422, but the read-only fields of a response can be sent back. To keep personal data out of proxies'
    logs, query parameters can also be sent in the header `Roundhouse-Query`, encoded like a query string.

    A *manager* is a project member with the `manage` permission. Administrators have the `view` and `manage`
    permissions in every project.

    In addition to the listed responses, any request can fail with 405 `method_not_allowed`. An invalid, oversized or
    unsupported HTTP request fails with 400 `malformed`, 413 `too_large`, 414 `target_too_long`, 431 `head_too_large`,
    or `not_supported` with status 417, 501 or 505.

    See docs/reference/api.md for authentication, pagination, idempotency keys, ETags and consistency. See
    docs/reference/error-codes.md for all error codes, and docs/concepts/routing.md for the routing rules.
  license: {name: Apache 2.0, identifier: Apache-2.0}
servers:
  - url: /
    description: The public listener of any node.
security:
  - cookie: []
  - secureCookie: []
  - token: []
tags:
  - {name: signing in, description: 'Sign in, sign out and move a sign-in to another node.'}
  - {name: sessions, description: 'Read, reply to, transfer and complete sessions.'}
  - {name: administration, description: 'Manage projects, agents, magic links and integrations, and read reports.'}
  - {name: live, description: Receive real-time updates over a WebSocket.}

paths:
  /api/v1/sign-in:
    post:
      operationId: signIn
      tags: [signing in]
      summary: Sign in
      description: >-
        Checks the password and sets the sign-in cookie. The sign-in is valid on every node. It expires after 12 hours
        without an open console that uses it, and after 7 days at the latest. A push device's sign-in is also in use
        while the agent has any console open or is available on their phone. If the password is correct and the account
        uses two-factor sign-in, a request without `code` fails with 403 `code_required`. While passwords are off, only
        emergency administrators can sign in here, and every failed sign-in gets 401 `sso_required`.
      security: []
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SignIn'}}}
      responses:
        '200':
          description: The agent is signed in.
          headers:
            Set-Cookie:
              schema: {type: string}
          content:
            application/json:
              schema:
                type: object
                required: [agent]
                properties:
                  agent: {$ref: '#/components/schemas/Named'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sign-in/move:
    post:
      operationId: moveSignIn
      tags: [signing in]
      summary: Move a sign-in to this node
      description: >-
        Redeems a ticket from `POST /api/v1/me/move`. The console uses this operation to fail over to a node with a
        different host name. The node issues a new cookie with the same expiry and invalidates the old cookie, so a
        ticket works only once. Nothing changes if the request already has a valid cookie for the same agent.
      security: []
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Move'}}}
      responses:
        '200':
          description: The agent is signed in.
          headers:
            Set-Cookie:
              schema: {type: string}
          content:
            application/json:
              schema:
                type: object
                required: [agent]
                properties:
                  agent: {$ref: '#/components/schemas/Named'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sign-in/link/check:
    post:
      operationId: checkPasswordLink
      tags: [signing in]
      summary: Check a one-time link
      description: >-
        Returns the account whose password a welcome or invitation link sets, without using up the link. Invalid tokens
        count as failed sign-ins of the client's address.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token]
              properties:
                token: {type: string, description: The part of the link after the last slash.}
      responses:
        '200':
          description: The link is valid.
          content:
            application/json:
              schema:
                type: object
                required: [login, name]
                properties:
                  login: {type: string}
                  name: {type: string}
                  hasTwoFactor: {type: boolean, description: Present and true if using the link needs a `code`.}
                  ssoOnly:
                    type: boolean
                    description: Present and true if the account may not use a password. Use `POST /api/v1/sign-in/sso`.
                  passwordOnly:
                    type: boolean
                    description: Present and true for an emergency administrator, who must choose a password.
        '400': {$ref: '#/components/responses/Malformed'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/InvalidLink'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sign-in/link:
    post:
      operationId: redeemPasswordLink
      tags: [signing in]
      summary: Choose a password with a one-time link
      description: >-
        Sets the account's password, ends its other sign-ins and sets the sign-in cookie. Only one request succeeds for
        a link. Invalid tokens count as failed sign-ins of the client's address.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token, password]
              properties:
                token: {type: string, description: The part of the link after the last slash.}
                password: {type: string, description: '8 to 1,024 bytes.'}
                code: {$ref: '#/components/schemas/Code'}
      responses:
        '200':
          description: The password is set and the agent is signed in.
          headers:
            Set-Cookie:
              schema: {type: string}
          content:
            application/json:
              schema:
                type: object
                required: [agent]
                properties:
                  agent: {$ref: '#/components/schemas/Named'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '410': {$ref: '#/components/responses/InvalidLink'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sign-in/methods:
    get:
      operationId: signInMethods
      tags: [signing in]
      summary: List the ways to sign in
      description: >-
        Returns what the sign-in page should offer.
      security: []
      responses:
        '200':
          description: The methods.
          content: {application/json: {schema: {$ref: '#/components/schemas/SignInMethods'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sign-in/sso:
    post:
      operationId: startSSO
      tags: [signing in]
      summary: Start a company sign-in
      description: >-
        Returns the OpenID Connect provider's sign-in page, and sets a cookie that ties the attempt to this browser for
        15 minutes. The redirect URI is `/api/v1/sign-in/sso/callback` at the request's `Origin`, which must be a node's
        public URL. Without that header, it is at this node's public URL.
      security: []
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SSOStart'}}}
      responses:
        '200':
          description: The attempt has started.
          headers: {Set-Cookie: {schema: {type: string}}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SSORedirect'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '410': {$ref: '#/components/responses/InvalidLink'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '502': {$ref: '#/components/responses/SSOProvider'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sign-in/sso/callback:
    get:
      operationId: ssoCallback
      tags: [signing in]
      summary: Return from the provider
      description: >-
        The redirect URI to register with the provider. It changes nothing, and passes the query to the console, which
        calls `POST /api/v1/sign-in/sso/finish`.
      security: []
      parameters:
        - {name: state, in: query, schema: {type: string}}
        - {name: code, in: query, schema: {type: string}}
        - {name: error, in: query, schema: {type: string}}
        - {name: error_description, in: query, schema: {type: string}}
        - {name: iss, in: query, schema: {type: string}}
      responses:
        '303':
          description: A redirect to `/#/sso` with the same query.
          headers: {Location: {schema: {type: string}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sign-in/sso/finish:
    post:
      operationId: finishSSO
      tags: [signing in]
      summary: Finish a company sign-in
      description: >-
        Exchanges the provider's code, verifies the ID token and sets the sign-in cookie. An attempt from an invitation
        or from `POST /api/v1/me/sso` also links the account, unless it has `confirm`. One from `POST /api/v1/sso/test`
        only returns its result. Any node accepts the request, which needs the attempt's cookie. Repeat it after a 503
        or a network error.
      security: []
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SSOReturn'}}}
      responses:
        '200':
          description: The agent is signed in, a link awaits confirmation, or the test has passed.
          headers: {Set-Cookie: {schema: {type: string}}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SSOResult'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '410': {$ref: '#/components/responses/SSOExpired'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '502': {$ref: '#/components/responses/SSOProvider'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sign-in/sso/confirm:
    post:
      operationId: confirmSSO
      tags: [signing in]
      summary: Confirm the link to a company account
      description: >-
        Links the account and signs in, after an attempt with `confirm` has returned `link`. Any node accepts the
        request, which needs the attempt's cookie. The sign-in or invitation that began the attempt must still be valid.
        Repeat it after a 503 or a network error.
      security: []
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SSOConfirmation'}}}
      responses:
        '200':
          description: The account is linked and signed in.
          headers: {Set-Cookie: {schema: {type: string}}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SSOResult'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '410': {$ref: '#/components/responses/SSOExpired'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sign-out:
    post:
      operationId: signOut
      tags: [signing in]
      summary: Sign out
      description: Ends the current sign-in on every node. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The agent is signed out.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/sign-ins:
    get:
      operationId: listSignIns
      tags: [signing in]
      summary: List the current agent's sign-ins
      description: >-
        An account has at most 32 sign-ins. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of sign-ins, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SignIns'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: endOtherSignIns
      tags: [signing in]
      summary: End all other sign-ins
      description: >-
        Ends the account's sign-ins except the one that makes the request, and closes their consoles. Not available to
        API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The other sign-ins have ended.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/sign-ins/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    delete:
      operationId: endSignIn
      tags: [signing in]
      summary: End a sign-in
      description: >-
        Ends one of the account's sign-ins and closes its consoles on every node. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The sign-in has ended.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/telegram-account:
    get:
      operationId: ownTelegramAccount
      tags: [signing in]
      summary: Retrieve the current agent's Telegram account
      description: >-
        Returns the Telegram account that the agent has linked, and the projects through whose bots they can link one.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The account and the projects.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OwnTelegramAccount'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: unlinkOwnTelegramAccount
      tags: [signing in]
      summary: Unlink the current agent's Telegram account
      description: >-
        Also cancels an unused link. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: No account is linked.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/telegram-account/link:
    post:
      operationId: issueTelegramLink
      tags: [signing in]
      summary: Create a one-time link that identifies the agent's Telegram account
      description: >-
        The Telegram account that opens the link and presses Start becomes the agent's, in every project in which the
        agent has a permission. Its messages in client groups then count as the agent's answers. The link works once,
        for 10 minutes, and replaces the agent's previous link. Its `/start` opens no session and reaches no bot
        program. Fails with 422 `invalid` unless one of the agent's projects has the setting `chats` on. Not available
        to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/TelegramLinkRequest'}}}
      responses:
        '201':
          description: The link, which cannot be retrieved again.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TelegramLink'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/agents/{id}/telegram-account:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    delete:
      operationId: unlinkTelegramAccount
      tags: [administration]
      summary: Unlink an agent's Telegram account
      description: >-
        Also cancels an unused link. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: No account is linked.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/colleagues:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listColleagues
      tags: [administration]
      summary: List the team's Telegram accounts
      description: >-
        Returns the accounts that the project's agents have linked, and then the colleagues that its managers have
        listed. Their messages in client groups count as answers and open no session. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: All accounts.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Colleagues'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/colleagues/{user}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: user
        in: path
        required: true
        description: The person's Telegram user ID.
        schema: {$ref: '#/components/schemas/ID'}
    put:
      operationId: setColleague
      tags: [administration]
      summary: List a person as a colleague
      description: >-
        Adds the colleague, or replaces their details. Earlier messages stay as they are. A project can list 500
        colleagues. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ColleagueChange'}}}
      responses:
        '200':
          description: The colleague.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Colleague'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeColleague
      tags: [administration]
      summary: Remove a listed colleague
      description: >-
        The person counts as a client again, unless an agent has linked the account. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The colleague is removed.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/chats/{chat}/tags:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: chat
        in: path
        required: true
        description: The ID of the Business account or group.
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: getChatTags
      tags: [administration]
      summary: Retrieve the tags of an account or group
      description: >-
        Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The tags.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ChatTags'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setChatTags
      tags: [administration]
      summary: Replace the tags of an account or group
      description: >-
        The tags choose the pool or preferred agents for every customer of the chat whose own profile has no tag that
        does. They can be set before the chat is approved. Open sessions keep their pool and agent. Requires the
        `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ChatTags'}}}
      responses:
        '200':
          description: The tags.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ChatTags'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/push:
    get:
      operationId: ownPush
      tags: [signing in]
      summary: Retrieve the current agent's push devices
      description: >-
        Returns the key with which a browser subscribes to Web Push, and the agent's devices. The cluster creates the key
        when an agent first needs it, so that request needs a quorum. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The key and the devices.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Push'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/me/push/devices:
    post:
      operationId: registerPushDevice
      tags: [signing in]
      summary: Add or renew a push device
      description: |
        Registers a browser's push subscription. A known endpoint renews its device, and one that another account
        registered moves to the caller. Not available to API tokens.

        A new device fails with 422 `invalid` if the agent already has 10 (rule `limit`), or if none of their projects
        has `pushNotifications` on (rule `state`). A loopback or private endpoint fails with 422 `private_address`
        unless the node sets `hooks.allowPrivate`.

        A device outlives the expiry of its sign-in. It ends 30 days after its last registration, when the sign-in that
        last registered it signs out or is revoked, when the account's sign-ins are ended together, and when the push
        service answers 404 or 410.

        The leader sends each notification as an encrypted `PushPayload` (RFC 8030, 8291 and 8292), unless the agent has
        a visible, up-to-date console page. It sends the notifications that such a page has not confirmed with `shown`
        once the agent has no such page left. At most 20 wait for a device, one per session and for up to an hour. A
        timeout or a 406, 408, 429 or 5xx response is retried after 2 seconds to 5 minutes, or after `Retry-After`. A
        new leader can repeat a notification.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PushRegistration'}}}
      responses:
        '200':
          description: The renewed device.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PushDevice'}}}
        '201':
          description: The new device.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PushDevice'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/push/devices/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    delete:
      operationId: removePushDevice
      tags: [signing in]
      summary: Remove a push device
      description: >-
        Ends one of the agent's devices and discards its waiting notifications. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The device has ended.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/push/devices/{id}/test:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: testPushDevice
      tags: [signing in]
      summary: Send a test notification
      description: >-
        Queues a notification that is sent even while the agent is at a console. The device's `lastResult` then shows the
        push service's response. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '202':
          description: The notification is queued.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/two-factor:
    get:
      operationId: ownTwoFactor
      tags: [signing in]
      summary: Retrieve the current agent's two-factor status
      description: >-
        Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The status.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TwoFactorStatus'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: enableTwoFactor
      tags: [signing in]
      summary: Turn on two-factor sign-in
      description: >-
        Enrols an authenticator app, or replaces the current one, and ends the account's other sign-ins. Not available
        to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Enrolment'}}}
      responses:
        '200':
          description: Two-factor sign-in is on.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/RecoveryCodes'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/two-factor/secret:
    post:
      operationId: newTwoFactorSecret
      tags: [signing in]
      summary: Generate a two-factor secret
      description: >-
        Returns a random secret for `POST /api/v1/me/two-factor`. Nothing is stored. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The secret.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TwoFactorSecret'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/two-factor/disable:
    post:
      operationId: disableTwoFactor
      tags: [signing in]
      summary: Turn off two-factor sign-in
      description: >-
        Fails with `two_factor_required` while it is required. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Confirmation'}}}
      responses:
        '204':
          description: Two-factor sign-in is off.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/recovery-codes:
    post:
      operationId: newRecoveryCodes
      tags: [signing in]
      summary: Replace the recovery codes
      description: >-
        The earlier codes stop working. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Confirmation'}}}
      responses:
        '200':
          description: The new codes.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/RecoveryCodes'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/time-zone:
    get:
      operationId: timeZone
      tags: [administration]
      summary: Retrieve a time zone's offsets
      description: >-
        The offsets from UTC in the last ten and the next two years, by this node's time zone data.
      parameters:
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The offsets.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [periods, until]
                properties:
                  periods:
                    type: array
                    description: In order of time. Each period lasts until the next one starts.
                    items:
                      type: object
                      required: [from, offsetSeconds]
                      properties:
                        from: {type: string, format: date-time}
                        offsetSeconds: {type: integer}
                  until: {type: string, format: date-time, description: The end of the last period.}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/two-factor:
    get:
      operationId: twoFactorPolicy
      tags: [administration]
      summary: Retrieve the two-factor policy
      description: >-
        Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The policy.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TwoFactorPolicy'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setTwoFactorPolicy
      tags: [administration]
      summary: Require two-factor sign-in, or make it optional
      description: >-
        While it is required, a sign-in of an account without it gets `enrolment_required`, except from the operations
        that enrol and sign out, and its WebSockets are closed with code 4403. API tokens and company sign-ins are not
        affected. Requires an administrator. To require it, the caller's account must have it. An API token or a
        token-managed account cannot make it optional.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TwoFactorPolicyChange'}}}
      responses:
        '200':
          description: The policy.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TwoFactorPolicy'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/agents/{id}/two-factor:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    delete:
      operationId: resetTwoFactor
      tags: [administration]
      summary: Reset another account's second factor
      description: >-
        Removes the account's second factor, if it has one, and then ends its sign-ins. Requires an administrator. Not
        available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The account has no second factor.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/sso:
    post:
      operationId: linkSSO
      tags: [signing in]
      summary: Link the current agent's company account
      description: >-
        Starts an attempt like `POST /api/v1/sign-in/sso`. Finishing it links the caller's account to the person who
        signed in at the provider. It is allowed before a required two-factor enrolment. Only an administrator can
        unlink the account. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SSOLink'}}}
      responses:
        '200':
          description: The attempt has started.
          headers: {Set-Cookie: {schema: {type: string}}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SSORedirect'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '502': {$ref: '#/components/responses/SSOProvider'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sso:
    get:
      operationId: ssoSettings
      tags: [administration]
      summary: Retrieve the company sign-in settings
      description: >-
        Requires an administrator. The client secret is never returned.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The settings.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SSOSettings'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateSSO
      tags: [administration]
      summary: Turn on or update company sign-in
      description: >-
        Omitted fields keep their values. The provider changes only with a `proof` from a test, which the first request
        needs. Another issuer or client ID ends all company sign-ins. Requires an administrator. Not available to API
        tokens or token-managed accounts.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SSOChange'}}}
      responses:
        '200':
          description: The updated settings.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SSOSettings'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '410': {$ref: '#/components/responses/SSOExpired'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: disableSSO
      tags: [administration]
      summary: Turn off company sign-in
      description: >-
        Ends all company sign-ins and turns passwords on. Links and rules are kept, and apply again if the same issuer
        is set up. Requires an administrator. Not available to API tokens or token-managed accounts.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: Company sign-in is off.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sso/test:
    post:
      operationId: testSSO
      tags: [administration]
      summary: Test an OpenID Connect provider
      description: >-
        Starts an attempt like `POST /api/v1/sign-in/sso`, with the given provider. Finishing it changes nothing, and
        returns the person's claims, any warnings and a `proof` for `PUT /api/v1/sso`. Requires an administrator. Not
        available to API tokens or token-managed accounts.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SSOTest'}}}
      responses:
        '200':
          description: The attempt has started.
          headers: {Set-Cookie: {schema: {type: string}}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SSORedirect'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TooManySignIns'}
        '502': {$ref: '#/components/responses/SSOProvider'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/agents/{id}/sso:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    delete:
      operationId: unlinkSSO
      tags: [administration]
      summary: Unlink an agent's company account
      description: >-
        Removes the link and signs the account out. Requires an administrator. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The account is not linked.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/live:
    get:
      operationId: live
      tags: [live]
      summary: Open the live event stream
      description: |
        Opens a WebSocket that reports changes visible to the caller. The `Origin` header must be this site. Not
        available to API tokens. An agent is online while at least one such connection is open. The node sends a ping
        every 10 seconds and closes a connection that has been silent for 35 seconds.

        Each message is a JSON object with a `type` field. The node sends these types:

        - `hello` (`index`, `node`): The first message on a connection.
        - `session` (`index`, `session`): A session was created or changed. `session` is a `Session` object.
        - `gone` (`index`, `session`): The session was deleted or is no longer visible to the caller. Ignore unknown IDs.
        - `erased` (`session`): The customer of the session with this ID was erased, so delete what you hold of it. Every
          member of the project gets this, even one who cannot see the session. It is repeated for a session that a
          `watch` newly lists, and after `refresh` for all listed ones. Ignore unknown IDs.
        - `item` (`index`, `session`, `item`): A `HistoryItem` was added to the session with this ID, or its delivery
          state changed.
        - `agent` (`agent`): An agent's presence changed. `agent` has `id`, `name`, `presence` and `away`, and may
          have `phoneUntil`. The caller's own also has `mentions`, as in `GET /api/v1/me`, and is sent when one is
          added or read.
        - `project` (`index`, `project`): A project's name, members, tags or reply target changed. `project` is an `OwnProject`
          object.
        - `refresh`: The client must reload `/api/v1/me` and its lists. The node sends `refresh` when the caller's
          permissions change, when it cannot replay the changes since `after`, when the client reads too slowly, or when
          more than 20,000 changes are waiting for this connection.
        - `signedOut`: The sign-in has ended. The node then closes the connection.
        - `draining`: The node is about to stop, or has a fault. Connect again, through the load balancer or to another
          node. If the node stops, the agent stays online meanwhile.
        - `watching` (`all`): The latest `watch` is in force, and the earlier changes that it asks for have been sent.
        - `pong`: The response to a `ping`.

        The client can send these types:

        - `page` (`visible`, `notifications`, `shown`): Reports the state of the browser tab. `visible` is a boolean.
          `notifications` is `granted` if the browser allows notifications. `shown` is the `index` of the last message
          displayed; omit it or send `"0"` to opt out. A client that reports `shown` must send it every 5 seconds while
          the value grows. A visible tab that has not displayed an assignment for 60 seconds is stale and no longer
          makes its agent eligible for new sessions. Events after `shown` are pushed to the agent's devices when their
          last visible tab is gone. For a client that opts out, that happens only if its connection ends without a
          closing handshake, and covers the last 35 to 45 seconds.
        - `watch` (`sessions`, `all`, optional `after` and `bot`): Limits the stream to what the client displays, until
          the next `watch`. Without it, a connection gets every change. An invalid `watch` closes the connection with
          code 1008.
          - `sessions` lists up to 200 session IDs. Only these get `item` messages.
          - With `all: false`, changes of an unlisted session that is assigned to a colleague are withheld, unless
            they change its state or owner, or it is or was alerted or overdue. A later `watch` that lists the session
            or has `all: true` brings it up to date. A new connection does not, so reload the lists in that case.
          - A session that is with a bot, or was completed without a person, is sent only with `bot: true` or if it is
            listed or has `undelivered`. Otherwise, and without any `watch`, returning a session to the bot sends `gone`.
          - `after` is the highest `index` received. The node replays recent items after it for newly listed sessions,
            so the client can request their history at once, with that index as `Roundhouse-At-Least`, and miss no item.
        - `away` (`away`): Sets the caller's away status.
        - `active`: Reports that the agent used the pointer, keyboard or touch screen, which keeps them from becoming
          `idle`. Send it at most once every 3 seconds. Connecting without `after` and showing the tab also count.
        - `ping`: Asks for a `pong`. Browsers cannot send the WebSocket protocol's own ping.
      parameters:
        - name: after
          in: query
          description: >-
            The log index up to which the client has every change. The node first sends the sessions, projects and
            agents that have changed since then. Several messages can share an index, so use an index here only after a
            message with a higher one has arrived, and ignore the index in `hello`.
          schema: {type: string, pattern: '^[0-9]{1,20}$'}
        - name: hidden
          in: query
          description: >-
            The number of seconds for which the tab has been hidden. Omit this parameter if the tab is visible.
            Reconnecting does not restart the project's `hiddenGraceSeconds`.
          schema: {type: string, pattern: '^[0-9]{1,10}$'}
      responses:
        '101': {description: The connection was upgraded to a WebSocket.}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '426': {$ref: '#/components/responses/UpgradeRequired'}
        '429': {$ref: '#/components/responses/AccountLimit'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/me:
    get:
      operationId: me
      tags: [sessions]
      summary: Retrieve the current agent
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The caller's account and projects.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Me'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/me/move:
    post:
      operationId: moveTicket
      tags: [signing in]
      summary: Create a failover ticket
      description: >-
        Returns a ticket that lets the console continue the current sign-in on another node. The ticket is valid for 15
        minutes, and only for the origin that requested it. The `Origin` header must be the public URL of a node. Not
        available to API tokens. A page of that origin may also call the other nodes with
        `Authorization: Ticket <ticket>`, and renew the ticket that way while its own node is not ready.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The ticket.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MoveTicket'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/me/requests/cancel:
    post:
      operationId: cancelRequest
      tags: [sessions]
      summary: Cancel a request by its idempotency key
      description: >-
        Settles a request of the caller's account that got status 504 or no response. If it has not taken effect, every
        request with its key fails from now on with `cancelled`, for as long as keys are kept. Safe to repeat.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [key]
              properties:
                key: {type: string, minLength: 1, maxLength: 128, description: The request's `Idempotency-Key`.}
      responses:
        '200':
          description: The request's final outcome.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Cancellation'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/preferences:
    put:
      operationId: setPreferences
      tags: [sessions]
      summary: Change the current agent's console preferences
      description: >-
        Sets the given preferences and keeps the others. An empty value removes a preference. Not available to API
        tokens, and not recorded in the audit log.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Preferences'}}}
      responses:
        '200':
          description: All preferences of the account.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Preferences'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/canned-replies:
    get:
      operationId: listPersonalReplies
      tags: [sessions]
      summary: List the current agent's own canned replies
      description: >-
        Oldest first, with their placeholders unfilled. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: All of them.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonalReplies'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createPersonalReply
      tags: [sessions]
      summary: Add a personal canned reply
      description: >-
        An account can have 50, which are offered to it alone in all its projects. Not available to API tokens, and not
        recorded in the audit log.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PersonalReplyBody'}}}
      responses:
        '201':
          description: The new reply.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonalReply'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/canned-replies/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    put:
      operationId: updatePersonalReply
      tags: [sessions]
      summary: Edit a personal canned reply
      description: >-
        Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PersonalReplyBody'}}}
      responses:
        '200':
          description: The changed reply.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonalReply'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: deletePersonalReply
      tags: [sessions]
      summary: Delete a personal canned reply
      description: >-
        Also succeeds if the caller has no such reply. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The reply no longer exists.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/status:
    get:
      operationId: ownStatus
      tags: [sessions]
      summary: Retrieve the current agent's routing status
      description: Returns whether each of the caller's projects would assign a new session to the caller now.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The caller's load, and the status in each project that the caller is a member of.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OwnStatus'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/me/presence:
    put:
      operationId: setAway
      tags: [sessions]
      summary: Set the current agent's away status
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Presence'}}}
      responses:
        '200':
          description: The caller's account and projects.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Me'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/me/phone-availability:
    put:
      operationId: setPhoneAvailability
      tags: [sessions]
      summary: Make the current agent available on their phone
      description: |
        For `seconds` from now, the caller is assigned sessions that no colleague at a console can take, even with the
        console closed. This also ends the status away. Each project ends the period after its own
        `phoneAvailabilitySeconds` at the latest.

        The period ends early when the caller sends 0, sets themselves away, loses their last push device, or does not
        open two sessions in a row. It outlives the expiry of the sign-in. Its end is pushed to the caller's devices as
        `phoneEnded`.

        Fails with 422 and the rule `state` if the caller has no push device or no project that allows this.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [seconds]
              properties:
                seconds:
                  type: integer
                  minimum: 0
                  maximum: 86400
                  description: At most `phone.maxSeconds` of `GET /api/v1/me/status`. 0 ends the period.
      responses:
        '200':
          description: The caller's account and projects.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Me'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions:
    get:
      operationId: listSessions
      tags: [sessions]
      summary: List sessions
      description: Returns only sessions that are visible to the caller.
      parameters:
        - name: list
          in: query
          description: |
            The list to return. Without `list` and `state`, it is `mine`. With `customer` or `updatedSince`, it must be
            `all`, which is then the default, or `completed`.

            - `mine`: Open sessions assigned to the caller, most recent message first.
            - `snoozed`: The caller's snoozed sessions, the next to wake first. They are not in `mine`.
            - `waiting`: Unassigned sessions, in queue order.
            - `completed`: Completed sessions, newest first.
            - `all`: Sessions in any state, newest first.
            - `alerted`: Open sessions with `isAlerted` or `isOverdue` set in projects that the caller manages, newest
              first.
            - `undelivered`: Sessions with `undelivered` whose `agent` is the caller, or whose project the caller
              manages, newest first.
          schema: {type: string, enum: [mine, snoozed, waiting, completed, all, alerted, undelivered]}
        - name: state
          in: query
          description: >-
            No `list` has the sessions that are with a bot or were completed without a person. `bot` returns the open
            ones instead, newest first, or with `list=completed` the completed ones, which need `view` or `manage`.
          schema: {type: string, enum: [bot]}
        - name: customer
          in: query
          description: >-
            Only return the sessions with this `customer.id`, newest first. They include the bot's sessions, and
            `state=bot` keeps only those.
          schema: {$ref: '#/components/schemas/ID'}
        - name: updatedSince
          in: query
          description: |
            Only return sessions whose `updatedAt` is this time or later. They include the bot's sessions, and
            `state=bot` keeps only those.

            Without `customer`, the oldest change comes first, and a page can be short or empty although `next` is set.
            Only projects in which the caller has `view` or `manage` are then listed, and the request fails with 403 if
            they have neither in any of the selected projects.
          schema: {$ref: '#/components/schemas/Time'}
        - name: project
          in: query
          description: Only return sessions of this project.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of sessions.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Sessions'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/session-counts:
    get:
      operationId: countSessions
      tags: [sessions]
      summary: Count sessions
      description: >-
        Returns the length of each list of `GET /api/v1/sessions` for every project of the caller. Only sessions that
        are visible to the caller are counted.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The counts of all projects, in one page.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [index, items, next]
                properties:
                  index: {$ref: '#/components/schemas/Index'}
                  next: {$ref: '#/components/schemas/Next'}
                  items:
                    type: array
                    items:
                      type: object
                      required: [project, mine, waiting, completed, all, alerted]
                      properties:
                        project: {$ref: '#/components/schemas/ID'}
                        mine: {type: integer, minimum: 0}
                        snoozed: {type: integer, minimum: 0}
                        waiting: {type: integer, minimum: 0}
                        completed: {type: integer, minimum: 0}
                        all: {type: integer, minimum: 0}
                        alerted: {type: integer, minimum: 0}
                        bot: {type: integer, minimum: 1, description: Absent if the bot has no open session.}
                        undelivered: {type: integer, minimum: 1, description: Absent if that list is empty.}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: session
      tags: [sessions]
      summary: Retrieve a session
      description: >-
        Includes the latest routing decision. For an unassigned session, `blockers` and `releases` explain why the
        session is waiting.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/history:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: history
      tags: [sessions]
      summary: List a session's history
      description: The first page contains the newest items. Within a page, items are ordered oldest first.
      parameters:
        - name: before
          in: query
          description: Only return items whose ordinal is less than this value.
          schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
        - name: from
          in: query
          description: >-
            The ID of a later session of the same customer. A caller who can see that session may read this earlier
            session too, regardless of who was assigned to it.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of history items. Pass `next` as `before` to get older items.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/History'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/messages/{ordinal}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/Ordinal'}
    put:
      operationId: changeMessage
      tags: [sessions]
      summary: Edit a message
      description: |
        Replaces the text of a message or the caption of a file. Only the author can edit a message. The new text is
        limited to 4,096 characters, or 1,024 for a caption. Moderation rules apply as they do to a reply.

        A `queued` message is edited in place, and its old text is discarded. A `sent` message keeps its old text in the
        history, and a new `revised` item tracks the delivery of the edit. Search finds the text that the customer
        currently sees. Editing a message in any other state fails with 409 `wrong_state`.

        If Telegram's response to an edit or deletion is lost, Roundhouse tries again, up to five attempts in total. Use
        `POST /api/v1/outbox/{id}/resend` to retry an edit or deletion that failed.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Reply'}}}
      responses: &revised
        '202':
          description: The change was accepted. The session's history shows its delivery state.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Outbox'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: deleteMessage
      tags: [sessions]
      summary: Delete a message
      description: >-
        Only the author can delete a message. A `queued` or `failed` message becomes `withdrawn`. A `sent` message is
        deleted in Telegram, and a new `deleted` item tracks the delivery of the deletion. The original text stays in
        the history. Deleting a sent message that is more than 48 hours old fails with 422 `invalid`.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses: *revised

  /api/v1/sessions/{id}/translations:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: translateMessages
      tags: [sessions]
      summary: Translate a session's messages
      description: |
        Translates messages, captions, edits and rating comments, for anyone who can read the session's history. The
        request can take 45 seconds. Each new result is added to the history as a `translation` item, so a message is
        translated and charged once per language, and repeating the request needs no idempotency key. A message that a
        moderation rule hides or that the bot program has deleted is translated only if `revealed` lists it. The request
        also updates the session's `replyLanguage.detected`.

        The budget is spent in the order of `ordinals`, and a failed call is refunded. If a node fails during a call, its
        messages stay charged and are `pending` for 90 seconds. Fails with 409 `translation_off` unless the project has
        `translation`.
      parameters:
        - name: from
          in: query
          description: The ID of a later session of the same customer, as for the history.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TranslationsRequest'}}}
      responses:
        '200':
          description: One result for each distinct ordinal, in the order of the request.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Translations'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '502': {$ref: '#/components/responses/TranslationFailed'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/translations/draft:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: translateDraft
      tags: [sessions]
      summary: Translate a draft
      description: >-
        Translates an agent's text without storing or sending it. Send the result as a reply, with the draft in
        `original`. Every successful request is charged, unless the text has no words and is returned as it is. Requires
        the `reply` or `manage` permission. Fails with 409 `translation_off` unless the project has `translation`. Links,
        numbers, text in backticks and the values that a canned reply filled in are not translated.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Draft'}}}
      responses:
        '200':
          description: The translation.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DraftTranslation'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/TranslationBudget'}
        '502': {$ref: '#/components/responses/TranslationFailed'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/translations/language:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getReplyLanguage
      tags: [sessions]
      summary: Retrieve a session's reply language
      description: >-
        Derives the customer's language from the stored translations, without calling the service. Unlike the session's
        `replyLanguage`, this also covers translations that were stored before release 0.4.0.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The detected and the chosen language.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ReplyLanguage'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: chooseReplyLanguage
      tags: [sessions]
      summary: Choose a session's reply language
      description: >-
        Sets the language into which the console translates every agent's replies in the session. It does not affect
        routing or replies that are sent through the API. Requires the `reply` or `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ReplyLanguageChange'}}}
      responses:
        '200':
          description: The updated session.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/typing:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: tellTyping
      tags: [sessions]
      summary: Send a typing indicator
      description: >-
        Shows the customer a typing indicator for 5 seconds. Only the assigned agent can send one. A node forwards at
        most one indicator per session every 4 seconds. Indicators are not stored or retried.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '204':
          description: The request was accepted. This does not confirm that Telegram received the indicator.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/read:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: markSessionRead
      tags: [sessions]
      summary: Mark a Business chat as read
      description: >-
        Marks the customer's messages as read in the Business account, if the session's last message is the customer's
        and `sending.marksRead` is true. Otherwise it does nothing. Only the assigned agent can call it. A node forwards
        one mark per message. Marks are not stored or retried.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '204':
          description: The request was accepted. This does not confirm that Telegram received the mark.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/messages/{ordinal}/file:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/Ordinal'}
    get:
      operationId: file
      tags: [sessions]
      summary: Download a message's file
      description: >-
        Fetches the file from Telegram with the project's bot token. Nodes do not store files. A file sent by an agent
        is available once its `delivery` is `sent`. The Bot API limits downloads to 20 MB; a larger file fails with 422
        `file_too_large`. A node that reads from a Bot API server in local mode has no such limit. The file is streamed,
        so a transfer that fails midway closes the connection before the body is complete. `HEAD`
        returns the headers of the whole file.
      parameters:
        - name: Range
          in: header
          description: >-
            One range of bytes, such as `bytes=0-99`, `bytes=100-` or `bytes=-100`. An invalid header, or one with
            several satisfiable ranges, returns the whole file.
          schema: {type: string}
        - name: If-Range
          in: header
          description: The file's `ETag`. With any other value, `Range` is ignored.
          schema: {type: string}
        - name: If-None-Match
          in: header
          description: The `ETag` of a cached copy.
          schema: {type: string}
        - name: size
          in: query
          description: >-
            `large` returns the full file. `thumbnail` returns the preview image, which for a photo is the largest size
            of at most 400 pixels.
          schema: {type: string, enum: [large, thumbnail], default: large}
        - name: from
          in: query
          description: >-
            The ID of a later session of the same customer. A caller who can see that session may read this earlier
            session too, regardless of who was assigned to it.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: >-
            The file, served as an attachment with a sandboxing `Content-Security-Policy` and `nosniff`. The content
            type is detected from the first bytes of the file. Anything other than a common image, audio or video
            format, including HTML and SVG, is served as `application/octet-stream`.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            Content-Disposition: {schema: {type: string}}
            Accept-Ranges: {schema: {type: string}}
            ETag: {schema: {type: string}}
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
            image/*: {schema: {type: string, format: binary}}
            audio/*: {schema: {type: string, format: binary}}
            video/*: {schema: {type: string, format: binary}}
        '206':
          description: The requested range, with the same headers as the whole file.
          headers: {Content-Range: {schema: {type: string}}}
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
            image/*: {schema: {type: string, format: binary}}
            audio/*: {schema: {type: string, format: binary}}
            video/*: {schema: {type: string, format: binary}}
        '304': {description: The cached copy is current.}
        '416':
          description: The range contains no byte of the file (`range_not_satisfiable`).
          headers: {Content-Range: {schema: {type: string}}}
          content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '502': {$ref: '#/components/responses/Telegram'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/files:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: sendFile
      tags: [sessions]
      summary: Send a file
      description: |
        Sends a file or an album to the customer. Permissions, claiming and moderation work as they do for a reply. The
        message can be edited, deleted and resent like a text message.

        An album has 2 to 10 files: photos and videos, or only documents. Its body, up to 20 MB in all, is one line of
        JSON followed by the contents of the files in order. The line is an array such as
        `[{"kind":"photo","name":"a.jpg","size":5120}, …]`, whose objects can also have `mimeType`, `duration`, `width`
        and `height`. Each file becomes a history item, and the first has the caption and the quote. If one photo has to
        be sent as a document, all files are. An album is delivered, fails and is resent as a whole.

        Send the file as the raw request body with its own `Content-Type`. A body above 256 KiB requires
        `Content-Length` and can take any time while it makes progress. The node checks permissions before it reads
        such a body. The path and query together are limited to 14 KiB. To retry with an `Idempotency-Key`, send the
        same file and query.

        The receiving node keeps the file in memory until it is delivered, or for 10 minutes after the delivery becomes
        `failed` or `uncertain`. Each account can hold 128 MiB per node; further uploads fail with 503 `overloaded`. If
        that node restarts or is unreachable for a minute, the message becomes `failed`, or `uncertain` if it was being
        sent. Upload the file again in that case.

        A node that cannot reach Telegram refuses the upload with 503 `telegram_unreachable`.
      parameters:
        - name: kind
          in: query
          required: true
          description: >-
            A `photo` is a JPEG, PNG, GIF or WebP image, which Telegram compresses. It is sent as a document if it
            exceeds 10 MB, 10,000 pixels in width plus height or an aspect ratio of 20, or if Telegram rejects the
            image. A `document` is any file of up to 20 MB and is sent unchanged. A `video` is an MP4 file, and a
            `voice` message is Ogg Opus, MP3 or M4A.
          schema: {type: string, enum: [photo, document, video, voice, album]}
        - name: name
          in: query
          description: >-
            The file name, up to 255 bytes of UTF-8; required except for an album. Slashes, backslashes and control
            characters are not allowed.
          schema: {type: string, minLength: 1, maxLength: 255}
        - name: replyTo
          in: query
          description: The ordinal of the message to quote.
          schema: {type: string, pattern: '^(0|[1-9][0-9]{0,17})$'}
        - name: original
          in: query
          description: A JSON object like a reply's `original`, if `caption` is a translation.
          schema: {type: string}
        - name: duration
          in: query
          description: The length of a video or voice message in seconds.
          schema: {type: integer, minimum: 0, maximum: 86400}
        - name: width
          in: query
          description: The width of a video in pixels.
          schema: {type: integer, minimum: 0, maximum: 86400}
        - name: height
          in: query
          description: The height of a video in pixels.
          schema: {type: integer, minimum: 0, maximum: 86400}
        - name: caption
          in: query
          description: The text shown below the file.
          schema: {type: string, maxLength: 1024}
        - name: entities
          in: query
          description: The formatting of the caption, as a JSON array of `Entity` objects.
          schema: {type: string, maxLength: 8192}
        - name: confirm
          in: query
          description: Send the file even if its caption matches a moderation rule with the action `confirm`.
          schema: {type: string, enum: ['true']}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnclaimed'}
      requestBody:
        required: true
        description: The raw bytes. Any other `Content-Type` is accepted too, except that of a form.
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        '201':
          description: The file is queued for delivery.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Outbox'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/HeadTooLarge'}
        '415': {$ref: '#/components/responses/NotRaw'}
        '422': {$ref: '#/components/responses/Invalid'}
        '431': {$ref: '#/components/responses/HeadTooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/reply:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: reply
      tags: [sessions]
      summary: Reply to a session
      description: |
        Queues a message to the customer. The caller must be the assigned agent or a manager. Replying to an unassigned
        session claims it. A manager who cannot claim the session can still reply, and the session stays unassigned.

        Text longer than 4,096 characters is split into as many as 16 messages, and its formatting is preserved. Text
        that matches a moderation rule can fail with 422 `confirm_text` or `text_blocked`.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnclaimed'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Reply'}}}
      responses:
        '201':
          description: The reply is queued for delivery.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Outbox'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/notes:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: addNote
      tags: [sessions]
      summary: Add a private note
      description: >-
        Only the author can read the text of a private note. Other agents who can see the session see that the note
        exists and who wrote it.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/About'}}}
      responses:
        '201':
          description: The private note was added.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/notes:
    get:
      operationId: listNotes
      tags: [sessions]
      summary: List your private notes
      description: >-
        Includes notes on sessions that are no longer visible to the caller. API tokens cannot read private notes,
        either here or in a session's history.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of private notes, newest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Notes'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/suggestions:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: suggestReply
      tags: [sessions]
      summary: Suggest a reply
      description: |
        Offers a draft to the session's agent, in place of any earlier suggestion. It is never sent by itself. Anybody
        who can see the session can suggest a reply.

        The request fails with 409 `wrong_state` if the session is completed or with the bot.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewSuggestion'}}}
      responses:
        '201':
          description: The suggestion is stored.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SuggestionCreated'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/notes/{ordinal}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/Ordinal'}
    put:
      operationId: changeNote
      tags: [sessions]
      summary: Edit a note
      description: |
        Replaces the text of a team note (`remarked`) or a private note (`noted`). Only the author can edit a note, and
        an API token cannot edit a private one.

        The item keeps its place in the history and gains `noteChange`. The earlier text is not kept. The mentions stay
        as they were, and nobody is notified. If a note of the same session is changed at the same moment, the request
        can fail with 409 `version_conflict`; repeat it.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/About'}}}
      responses: &noteChanged
        '204':
          description: The note was changed.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: deleteNote
      tags: [sessions]
      summary: Delete a note
      description: >-
        Removes a note's text and mentions. Its item stays in the history, and `noteChange` says who deleted it. The
        author can delete a note, and a manager can delete any team note. An API token cannot delete a private note.
        Changing a deleted note fails with 409 `wrong_state`.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses: *noteChanged

  /api/v1/sessions/{id}/remarks:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: addRemark
      tags: [sessions]
      summary: Add a team note
      description: Every agent who can see the session can read a team note. The customer cannot.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TeamNote'}}}
      responses:
        '201':
          description: The team note was added.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/viewers:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listViewers
      tags: [sessions]
      summary: List who can see a session
      description: Returns the members and administrators that a team note in this session can mention.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The accounts, in one page.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [index, items, next]
                properties:
                  index: {$ref: '#/components/schemas/Index'}
                  next: {$ref: '#/components/schemas/Next'}
                  items: {type: array, items: {$ref: '#/components/schemas/Named'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/me/mentions:
    get:
      operationId: listMentions
      tags: [sessions]
      summary: List your unread mentions
      description: Only the newest 50 are kept. Mentions in sessions that the caller can no longer see are left out.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The mentions, newest first, in one page.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [index, items, next]
                properties:
                  index: {$ref: '#/components/schemas/Index'}
                  next: {$ref: '#/components/schemas/Next'}
                  items: {type: array, items: {$ref: '#/components/schemas/Mention'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/me/mentions/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    delete:
      operationId: readMention
      tags: [sessions]
      summary: Mark a mention as read
      description: Also succeeds if the caller has no such unread mention.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The mention is no longer in the list.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/tags:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: setTags
      tags: [sessions]
      summary: Add or remove session tags
      description: Requires the `reply` or `manage` permission. A session can have up to 16 tags.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TagsChange'}}}
      responses:
        '200':
          description: The updated session.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/customer:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: customerContext
      tags: [sessions]
      summary: Retrieve a session's UTM values and earlier sessions
      description: >-
        Available to everyone who can see the session.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The UTM values and up to 20 earlier sessions of the customer.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CustomerContext'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/canned:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: cannedReplies
      tags: [sessions]
      summary: List canned replies for a session
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: >-
            The caller's own canned replies and then the project's, with placeholders filled in for this session and the
            caller. An API token gets only the project's.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CannedReplies'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/search:
    get:
      operationId: search
      tags: [sessions]
      summary: Search messages and sessions
      description: >-
        With `text`, returns matching messages, team notes and customers together with their sessions. A message also
        matches by its file's name. A customer matches by name, username or Telegram ID, once for each session. If
        `text` is a session's ID, with or without `#`, that session is the first result. Private notes are not searched.
        Customers whose profile has the words in a tag or value come before messages, each with their latest session.
        Without `text`, returns the sessions that match the filters. Results include only sessions that are visible to
        the caller.
      parameters:
        - name: text
          in: query
          description: >-
            The words to search for, up to 200 bytes. A result contains all of the words. Each word matches as a prefix,
            except that a single letter must match a whole word. Chinese, Japanese, Korean and Thai text matches at any
            position. Case, accents, letter variants and symbols are ignored. A phone number of seven or more digits
            matches in any grouping, with or without its country code.
          schema: {type: string, maxLength: 200}
        - name: project
          in: query
          description: Only return sessions of this project.
          schema: {$ref: '#/components/schemas/ID'}
        - name: status
          in: query
          description: >-
            Only return sessions in this state. Only `bot` finds sessions that are with a bot or were completed without
            a person.
          schema: {type: string, enum: [unassigned, assigned, completed, bot]}
        - {$ref: '#/components/parameters/CustomerKind'}
        - name: agent
          in: query
          description: Only return sessions whose current or most recent agent has this ID.
          schema: {$ref: '#/components/schemas/ID'}
        - name: link
          in: query
          description: Only return sessions that the customer reached through this magic link.
          schema: {$ref: '#/components/schemas/ID'}
        - name: tag
          in: query
          description: Only return sessions with this tag.
          schema: {type: string}
        - name: from
          in: query
          description: >-
            Only return messages sent at or after this time. Without `text`, the filter applies to each session's last
            message.
          schema: {$ref: '#/components/schemas/Time'}
        - name: to
          in: query
          description: >-
            Only return messages sent before this time. Without `text`, the filter applies to each session's last
            message.
          schema: {$ref: '#/components/schemas/Time'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of results, newest first. A page can be short or empty and still have a `next` cursor.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Found'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/claim:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: claim
      tags: [sessions]
      summary: Claim a session
      description: >-
        Assigns an unassigned session to the caller. The caller needs the `reply` permission and a seat, must be in the
        project's agent scope and the session's pool, and must be below the open session limit. After a transfer to a
        pool, its members need not be in the scope. Presence and `newPerMinute` do not restrict claims. The project's
        `claim` setting can require claiming in queue order.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Versioned'}}}
      responses:
        '200':
          description: The updated session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/transfer:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: transfer
      tags: [sessions]
      summary: Transfer a session
      description: |
        Assigns the session to another agent, or restricts it to a pool. The caller must be a manager, or the assigned
        agent with the `transfer` permission. A manager can also assign an unassigned session.

        A named agent must be active and have the `reply` permission and a seat. Agent scope and pools do not apply to a
        named agent, and a transfer to one outside the session's pool ends that restriction. With `"to": "any"`, the
        routing rules choose the agent. If no other agent is eligible, the request fails with 409 `no_candidate`, and
        the error's `candidates` say why.

        With `pool`, the routing rules choose another member of that pool, even one outside the agent scope. If none is
        eligible, the session joins the queue. The request fails with 409 `no_candidate` only if the pool has no other
        active member with the `reply` permission and a seat.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Transfer'}}}
      responses:
        '200':
          description: The updated session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/take-over:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: takeOver
      tags: [sessions]
      summary: Take over a session
      description: >-
        Assigns an open session to the caller, whether the session is unassigned or assigned to another agent. The
        caller needs the `manage` and `reply` permissions and a seat. Presence and session limits do not apply.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Versioned'}}}
      responses:
        '200':
          description: The updated session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/give-back:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: giveBack
      tags: [sessions]
      summary: Unassign a session
      description: >-
        Routes the session to another agent, or returns it to its original position in the queue. Only the assigned
        agent can unassign a session. Routing then skips that agent for this session for up to 15 minutes. Fails with
        409 `wrong_state` if the customer has blocked the bot or deleted their Telegram account.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Versioned'}}}
      responses:
        '200':
          description: The updated session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/snooze:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: snooze
      tags: [sessions]
      summary: Snooze a session
      description: >-
        Snoozes an assigned session, or changes the time of its snooze. Only its agent or a manager can. The session
        keeps its `state` and `version`, takes up no capacity and runs no timer until it wakes. Fails with 409
        `not_answered` while the session has `awaitsFirstAnswer`.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Snooze'}}}
      responses:
        '200':
          description: The updated session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/opened:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: markOpened
      tags: [sessions]
      summary: Mark a session as opened by its agent
      description: >-
        Clears `isUnopened`, which ends a reminder, or keeps a session on a phone from being routed again at
        `openDueAt`. Replying, snoozing and completing do the same; reading the session does not. Changes nothing if the
        caller is not its agent.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '200':
          description: The session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/wake:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: wake
      tags: [sessions]
      summary: Wake a snoozed session
      description: >-
        Only its agent or a manager can wake a session. Fails with 409 `wrong_state` if it is not snoozed.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Versioned'}}}
      responses:
        '200':
          description: The updated session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/return-to-bot:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: returnToBot
      tags: [sessions]
      summary: Return a session to the bot
      description: >-
        Gives a waiting or assigned session to the project's bot. Only its agent or a manager can. Queued replies are
        still sent, and failed ones are treated as on completion. Fails with 409 `wrong_state` if `botProgram` is off or the
        customer has blocked the bot. Claiming, replying, transferring or taking over takes a session from the bot, and
        its last agent can claim it even at capacity.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/VersionedAndSeen'}}}
      responses:
        '200':
          description: The updated session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/complete:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: complete
      tags: [sessions]
      summary: Complete a session
      description: >-
        The caller must be the assigned agent or a manager, and must send `seen` if the session is unanswered. The
        replies in the session's `undelivered` can still be resent afterwards, unless the customer has blocked the bot
        or deleted their account. Its other `failed` and `uncertain` messages are given up and leave the checkup.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/VersionedAndSeen'}}}
      responses:
        '200':
          description: The updated session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/reopen:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: reopen
      tags: [sessions]
      summary: Reopen a session
      description: >-
        Reopens a completed session and assigns it to the caller. The session must be the customer's most recent one.
        The caller needs the `reply` permission and a seat.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Versioned'}}}
      responses:
        '200':
          description: The updated session.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: The request succeeded, and the session is no longer visible to the caller.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/customers/{user}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: user
        in: path
        required: true
        description: >-
          A person's Telegram user ID or a session's `customer.id`. A person's ID, or that of one of their Business chats,
          covers their private chat, their Business chats and what they wrote in groups. A group's or topic's covers all
          of its authors.
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: exportCustomer
      tags: [administration]
      summary: Export a customer's data
      description: >-
        Returns the customer's sessions and messages, and the links and clicks that led to those sessions. The export
        omits routing decisions, Telegram's file IDs and the text of private notes. A response holds about 4 MiB of
        stored data; pass `next` as `cursor` to get the rest. Requires the `manage` permission. Each account can run two
        reports or customer exports per node at a time.
      parameters:
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The customer's data.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CustomerData'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: eraseCustomer
      tags: [administration]
      summary: Erase a customer's data
      description: |
        Starts erasing the customer's data on every node. Requires the `manage` permission.

        The request immediately completes the customer's open session, discards undelivered messages and lifts any
        block. If the same Telegram user writes again, they are treated as a new customer. An opt-out from broadcasts
        stays, as a keyed hash of their Telegram ID.

        A background job then removes names, languages, tags, message content, private and team notes, locations,
        contacts, file IDs, start payloads and the text of matched moderation rules. A pseudonym replaces the Telegram
        user ID. The customer's clicks keep only their link, time, node, kind and UTM parameters, even if they are
        recorded later. Event types, timestamps, agents and routing decisions are kept. Each node then removes the
        customer from its search index and routing journal. Searches and simulations keep working meanwhile. See
        docs/operating/privacy.md.

        The job also erases a person's Business chats, and removes them from groups' sessions, which stay open.

        Returns 404 if nothing is stored about the customer, for example after an erasure. A mention in another person's
        update in the bot program's backlog counts as stored. Returns 422 `invalid` while 100 erasures are in progress.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '202':
          description: The erasure has started. Retrieve it to follow its progress.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Erasure'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/customers/{user}/summary:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: user
        in: path
        required: true
        description: The session's `customer.id`, which in a private chat is the Telegram user ID.
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: customerSummary
      tags: [administration]
      summary: Look up a customer
      description: >-
        Also answers for a Telegram user who has never written, because such a user can be blocked. Requires the
        `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: Whether the user is blocked, and their latest session.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CustomerSummary'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/customers/{user}/profile:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: user
        in: path
        required: true
        description: The session's `customer.id`, which in a private chat is the Telegram user ID.
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: getProfile
      tags: [sessions]
      summary: Retrieve a customer's profile
      description: >-
        Requires the `view` or `manage` permission, or that the caller sees one of the customer's last 20 sessions. An
        unknown customer has an empty profile.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The profile.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Profile'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    patch:
      operationId: updateProfile
      tags: [sessions]
      summary: Change a customer's profile
      description: >-
        Changes only the parts that the body names, either all of them or none. Requires access to the profile and the
        `reply` or `manage` permission. Only a manager can create the profile of a customer who has never written; it is
        kept in a completed session without messages. An API token needs the `sessions` or `manage` scope.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ProfileChange'}}}
      responses:
        '200':
          description: The updated profile.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Profile'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/customers/{user}/subscription:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: user
        in: path
        required: true
        description: The customer's Telegram user ID.
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: getSubscription
      tags: [sessions]
      summary: Retrieve a customer's subscription
      description: >-
        Shows whether the customer gets broadcasts. Requires the same access as the customer's profile. An unknown
        customer is subscribed.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The subscription.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Subscription'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setSubscription
      tags: [sessions]
      summary: Unsubscribe a customer, or undo that
      description: >-
        Requires the same access as a change to the profile. The customer is not told. A change withdraws the customer's
        queued broadcasts, and is recorded in their latest session and in the audit log. Undoing the customer's own
        choice fails with 409 `unsubscribed_by_customer`.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SubscriptionChange'}}}
      responses:
        '200':
          description: The subscription.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Subscription'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/customer-schema:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getCustomerSchema
      tags: [administration]
      summary: Retrieve customer fields and tags
      description: Requires any permission in the project.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The project's customer fields and tags.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CustomerSchema'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateCustomerSchema
      tags: [administration]
      summary: Replace customer fields and tags
      description: >-
        A list that is absent stays as it is. Customers lose a removed tag, and the values of a field that is removed or
        gets another key or type; adding it again does not bring them back. A value whose choice is removed is hidden.
        All of these values are then deleted, normally within seconds. Open sessions keep their pools and preferences.
        Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/CustomerSchemaChange'}}}
      responses:
        '200':
          description: The updated fields and tags.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CustomerSchema'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/data-loss:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: countDataLoss
      tags: [administration]
      summary: Count the data that other settings would delete
      description: >-
        Counts the customers' values, sessions and clicks that saving these settings would delete now, and changes
        nothing. Requires the `manage` permission. An API token needs the `read` or the `manage` scope.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                customerSchema: {$ref: '#/components/schemas/CustomerSchemaChange'}
                sessionRetentionSeconds: {type: integer, minimum: 0, maximum: 316224000, description: 0 keeps all sessions.}
                clickRetentionDays: {type: integer, minimum: 0, maximum: 3660, description: 0 keeps all clicks.}
      responses:
        '200':
          description: The counts.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [removals, values, sessions, clicks]
                properties:
                  removals:
                    type: array
                    description: The fields, choices and tags that the schema removes. A new key or type removes a field.
                    items:
                      type: object
                      required: [kind, name, customers]
                      properties:
                        kind: {type: string, enum: [field, choice, tag]}
                        name: {type: string, description: The field's key or the tag's name.}
                        choice: {type: string, description: The removed choice.}
                        customers: {type: integer, description: The number of customers who have such a value.}
                  values: {type: integer, description: The sum of `customers` over all removals.}
                  sessions:
                    type: integer
                    description: >-
                      The completed sessions that only the present period keeps. For a period under a day, all count.
                  clicks: {type: integer, description: The clicks that would be deleted or lose their visitor's data.}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/translation:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getTranslation
      tags: [administration]
      summary: Retrieve translation settings
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The settings, and today's use of the budget.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TranslationSettings'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateTranslation
      tags: [administration]
      summary: Update translation settings
      description: >-
        An absent field stays as it is, except that the stored key is removed when `service` or the scheme, host or port
        of `url` changes. Enabling requires `url` and `model` for `openai`, a key for `deepl`, and `url` for
        `libretranslate`. Stored translations remain when translation is turned off. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TranslationSettingsChange'}}}
      responses:
        '200':
          description: The updated settings.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TranslationSettings'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/translation/test:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: testTranslation
      tags: [administration]
      summary: Test the translation service
      description: >-
        Translates a fixed English sentence into German with the saved settings, also while translation is off. The
        budget is not charged. Fails with 422 if a setting that the service needs is missing, and with 502 if the result
        is no German version of the sentence. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The service's translation.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DraftTranslation'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '502': {$ref: '#/components/responses/TranslationFailed'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/outcome-types:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getOutcomeTypes
      tags: [administration]
      summary: Retrieve outcome types
      description: >-
        Requires any permission in the project.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The project's outcome types.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OutcomeTypes'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateOutcomeTypes
      tags: [administration]
      summary: Replace outcome types
      description: >-
        An absent field stays as it is, except that `payment` and `refund` become null when their type is removed. Past
        outcomes keep a removed type, and adding its key and kind again continues it. Changing a kind removes the type
        and adds another. A new window applies only to new outcomes. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/OutcomeTypesChange'}}}
      responses:
        '200':
          description: The updated outcome types.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OutcomeTypes'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/spend:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listSpend
      tags: [administration]
      summary: List ad spend
      description: >-
        Requires the `manage` permission. The CSV form has all matching entries instead of a page, and can be imported.
      parameters:
        - {name: firstDay, in: query, schema: {type: string, format: date}}
        - {name: lastDay, in: query, description: Inclusive., schema: {type: string, format: date}}
        - {name: link, in: query, schema: {$ref: '#/components/schemas/ID'}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: format, in: query, schema: {type: string, enum: [json, csv], default: json}}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
        - {$ref: '#/components/parameters/CalendarZone'}
      responses:
        '200':
          description: The entries, newest day first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/SpendEntries'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: setSpend
      tags: [administration]
      summary: Set ad spend
      description: >-
        Replaces what some links cost on some days, and leaves other entries as they are. An amount of zero removes an
        entry. A project can have 200,000. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SpendChange'}}}
      responses:
        '200':
          description: What was set, and how much of it changed.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SpendResult'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/spend/campaigns:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listCampaigns
      tags: [administration]
      summary: List remembered campaigns
      description: The links that imports of ad spend use for campaign names. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: All campaigns, by name.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Campaigns'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: setCampaigns
      tags: [administration]
      summary: Set the links of campaigns
      description: >-
        Adds, changes or removes some campaigns, and leaves the others and all stored spend as they are. A project can
        remember 1,000. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/CampaignChange'}}}
      responses:
        '204':
          description: The campaigns are set.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/spend/import:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: importSpend
      tags: [administration]
      summary: Import ad spend from CSV
      description: |
        Send a file of up to 8 MiB and 50,000 rows as the raw request body. docs/guides/ad-spend.md describes its
        columns. Rows of the same link and day are added up to at most 10,000 entries, which replace the stored ones, so
        a repeated import changes nothing. Requires the `manage` permission.

        If a row is refused, nothing is imported. The problem then has `line` and `value`, and its `field` is a column
        (`day`, `link`, `amount`, `currency`), the parameter that would settle an ambiguity, `header`, `encoding` or
        `file`. If a header was found, the problem also has `columns` and `campaigns`.
      parameters:
        - name: mapping
          in: query
          description: >-
            A JSON object that gives columns their targets, such as `{"Paid":"amount","#5":"ignore"}`. A key is a
            header, or `#` and a column's number. A target is `day`, `amount`, `currency`, `link` or `ignore`.
          schema: {type: string}
        - name: campaignLinks
          in: query
          description: >-
            A JSON object that gives up to 200 campaigns their link IDs, such as `{"Winter sale":"42"}`. A key is a
            name, or `#` and the campaign's `line` in the preview. A successful import remembers those that the file
            has, if their names have at most 400 bytes. An empty ID means no link, for this request only.
          schema: {type: string}
        - name: link
          in: query
          description: The link of all rows. Any column for the link is then ignored.
          schema: {$ref: '#/components/schemas/ID'}
        - name: currency
          in: query
          description: The currency of amounts that name none, or only a shared symbol such as `$`.
          schema: {type: string}
        - name: dateOrder
          in: query
          description: Required if no date in the file shows whether the day or the month comes first.
          schema: {type: string, enum: [dmy, mdy, ymd]}
        - name: decimalMark
          in: query
          description: Required for an amount such as `1,234`, unless the other amounts show the mark.
          schema: {type: string, enum: [point, comma]}
        - name: unknownLinks
          in: query
          description: What to do with a row that names no link of the project.
          schema: {type: string, enum: [refuse, skip], default: refuse}
        - name: possibleTotals
          in: query
          description: >-
            What to do with the rows that may be totals and are in neither `skipLines` nor `countLines`. With `ask`, a
            preview lists them and leaves them out, and an import is refused.
          schema: {type: string, enum: [ask, skip, count], default: ask}
        - name: skipLines
          in: query
          description: The lines of rows that are totals, such as `4,7`. They need not be listed as possible totals.
          schema: {type: string}
        - name: countLines
          in: query
          description: The lines of rows that are spend, in the same form.
          schema: {type: string}
        - name: roundAmounts
          in: query
          description: '`1` rounds each amount half up to the decimal places of its currency, instead of refusing it.'
          schema: {type: integer, minimum: 0, maximum: 1, default: 0}
        - name: preview
          in: query
          description: '`1` reads the file and changes nothing.'
          schema: {type: integer, minimum: 0, maximum: 1, default: 0}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        description: The raw bytes. Any other `Content-Type` is accepted too, except that of a form.
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        '200':
          description: What was set, and how much of it changed.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SpendResult'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/HeadTooLarge'}
        '415': {$ref: '#/components/responses/NotRaw'}
        '422': {$ref: '#/components/responses/Invalid'}
        '431': {$ref: '#/components/responses/HeadTooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/customers/{user}/outcomes:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: user
        in: path
        required: true
        description: The session's `customer.id`, which in a private chat is the Telegram user ID.
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: listOutcomes
      tags: [sessions]
      summary: List a customer's outcomes
      description: >-
        Requires access to the customer's profile. A page has all outcomes of up to 50 sessions, and ends with the
        session that brings it to 100 outcomes. It can be empty and still have a next page.
      parameters:
        - name: before
          in: query
          description: The `next` of the previous page.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of outcomes, newest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Outcomes'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: recordCustomerOutcome
      tags: [sessions]
      summary: Record an outcome by Telegram ID
      description: >-
        Records the outcome in the customer's latest session. A new completed session without messages holds it instead
        if the customer has none, if the latest is completed and full, or if the project has session retention and the
        latest was completed longer ago than both half of that period and the reopen window. Requires the `manage`
        permission. An API token needs the `sessions` or `manage` scope.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewOutcome'}}}
      responses:
        '201':
          description: The outcome, or the one that has this transaction ID already.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Outcome'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/outcomes:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: recordOutcome
      tags: [sessions]
      summary: Record an outcome in a session
      description: >-
        The session can be completed; its retention period then starts again. Requires the `reply` or `manage`
        permission. Fails with `wrong_state` if the customer was erased.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewOutcome'}}}
      responses:
        '201':
          description: The outcome, or the one that has this transaction ID already.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Outcome'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/sessions/{id}/outcomes/{outcome}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: outcome
        in: path
        required: true
        description: The ID of the outcome.
        schema: {$ref: '#/components/schemas/ID'}
    patch:
      operationId: correctOutcome
      tags: [sessions]
      summary: Correct or void an outcome
      description: >-
        Adds a history item and an audit log entry, unless nothing changes. The transaction ID stays. The credit is
        computed again if `happenedAt` changes or an order's refund becomes a sale or lead, unless the customer was
        erased. A refund is credited as its sale is. The caller must be a manager, or the agent who recorded the
        outcome. A change that would give an order a second sale, customer or currency is refused as a new outcome would
        be.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/OutcomeChange'}}}
      responses:
        '200':
          description: The corrected outcome.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Outcome'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/erasures:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listErasures
      tags: [administration]
      summary: List erasures
      description: >-
        Requires the `manage` permission. The cluster keeps its last 1,000 finished erasures. Older erasures appear only
        in the audit log.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of erasures, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Erasures'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/erasures/{erasure}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: erasure
        in: path
        required: true
        description: The ID of the erasure.
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: showErasure
      tags: [administration]
      summary: Retrieve an erasure
      description: Reports the progress of an erasure on each node. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The erasure.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Erasure'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/customers/{user}/notices:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: user
        in: path
        required: true
        description: A session's `customer.id`, which in a private chat is the Telegram user ID.
        schema: {$ref: '#/components/schemas/ID'}
    post:
      operationId: sendNotice
      tags: [sessions]
      summary: Send a notice to a customer
      description: |
        Queues a message, such as an order's status, and records it in the customer's latest session, whether or not
        that is open. A notice answers nothing, assigns nothing and counts in no reply time. The caller needs `reply` or
        `manage`, and must be able to see that session.

        A notice is split, ordered and moderated like a reply, and has the same delivery states. A failed one triggers
        `message.failed`, and does not mark the session as `undelivered`.

        An unsubscribed customer gets notices. The request fails with 404 for an unknown or erased customer. It fails
        with 409 `customer_blocked` if the team has blocked them, or they have blocked the bot or deleted their account.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewNotice'}}}
      responses:
        '201':
          description: The notice is queued for delivery.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Outbox'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/customers/{user}/block:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: user
        in: path
        required: true
        description: >-
          A person's Telegram user ID or a session's `customer.id`. A person's ID, or that of one of their Business chats,
          covers their private chat, their Business chats and what they wrote in groups. A group's or topic's covers all
          of its authors.
        schema: {$ref: '#/components/schemas/ID'}
    post:
      operationId: blockCustomer
      tags: [sessions]
      summary: Block or unblock a customer
      description: >-
        Blocking completes the customer's open session. Messages from a blocked customer are stored but do not open a
        session. A manager can block any customer, including one who has not written yet. The assigned agent can block
        the customer of their session, and unblock them after reopening it. An agent can lift only their own block.
        Earlier blocks, and those that a manager has repeated, count as a manager's. An API token needs the `manage`
        scope. A blocked person's messages in groups are discarded. Blocking a group, or a forum's General topic, also
        blocks its topics, so in a forum with other topics only a manager can do that.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Block'}}}
      responses:
        '204':
          description: The customer was blocked or unblocked.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/outbox/{id}/resend:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: resend
      tags: [sessions]
      summary: Resend a message
      description: >-
        Queues a `failed` or `uncertain` message again. The path takes the `outbox` ID of the history item. The caller
        must be the assigned agent or a manager. An `uncertain` message may already have arrived, so resending it can
        deliver a duplicate. The last agent of a session that is completed or with the bot can resend the replies in its
        `undelivered`, which does not reopen it.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The message is queued for delivery.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/outbox/{id}/dismiss:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: dismiss
      tags: [sessions]
      summary: Dismiss an undelivered message
      description: >-
        Gives up a `failed` or `uncertain` message, with the rest of its album, and removes it from the session's
        `undelivered`. It keeps its state in the history and can no longer be resent. Whoever may resend a message may
        dismiss it.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The message is given up.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects:
    get:
      operationId: listProjects
      tags: [administration]
      summary: List projects
      description: Returns the projects that the caller manages.
      parameters:
        - {$ref: '#/components/parameters/ListedStatus'}
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of projects, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Projects'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createProject
      tags: [administration]
      summary: Create a project
      description: Requires an administrator. A new project has no members.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewProject'}}}
      responses:
        '201':
          description: The new project.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Project'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: project
      tags: [administration]
      summary: Retrieve a project
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The project.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Project'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateProject
      tags: [administration]
      summary: Update a project
      description: Omitted fields keep their values. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ProjectChange'}}}
      responses:
        '200':
          description: The updated project.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Project'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: deleteProject
      tags: [administration]
      summary: Delete a project
      description: >-
        Deletes an archived project for good. Removes the bot token, the webhook secret and the outgoing webhooks, and
        frees the bot for another project. Sessions and reports stay readable. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/ConfirmDeletion'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: The project was deleted.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/archive:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: archiveProject
      tags: [administration]
      summary: Archive a project
      description: >-
        Stops receiving the bot's updates, turns off the project's links and completes its open sessions. If there are
        open sessions, the request fails with `needs_confirmation` unless `confirm` is true. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                confirm: {type: boolean, description: Complete the open sessions.}
      responses:
        '200':
          description: The project.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Project'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/restore:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: restoreProject
      tags: [administration]
      summary: Restore a project
      description: >-
        Receives the bot's updates again. Completed sessions stay completed. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The project.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Project'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/members:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: members
      tags: [administration]
      summary: List a project's members
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: All members, in routing order.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Members'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setMembers
      tags: [administration]
      summary: Replace a project's members
      description: >-
        Replaces the whole member list, which can have up to 1,000 entries. The order of the list determines the
        round-robin order and which members get seats. A member who is removed or loses the `reply` permission also
        loses their open sessions. Requires the `manage` permission.
      parameters:
        - name: handOver
          in: query
          description: >-
            The member who takes over those open sessions. This member must have the `reply` permission. By default, the
            sessions return to the queue.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: array
              items: {$ref: '#/components/schemas/NewMember'}
      responses:
        '200':
          description: The updated project. The `ETag` header refers to the member list.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Project'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/webhook:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getWebhook
      tags: [administration]
      summary: Retrieve the Telegram webhook status
      description: >-
        Calls Telegram's `getWebhookInfo`. If the webhook points to a node that has been unreachable or has refused
        updates for 10 seconds, the leader registers the public URL of another node instead. If Telegram's queue does
        not drain, the leader moves the webhook or falls back to long polling. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The webhook status. If the call to Telegram failed, `problem` gives the reason.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/WebhookState'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: setWebhook
      tags: [administration]
      summary: Register the Telegram webhook
      description: >-
        Calls Telegram's `setWebhook` with the project's bot token and webhook secret, and ends polling. If Telegram
        refuses the URL, the previous webhook is restored. A self-signed certificate is uploaded if the cluster has it;
        if a needed one is missing or does not name the host, the request fails with 502 and changes nothing. Requires
        the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Webhook'}}}
      responses:
        '200':
          description: Telegram accepted the webhook.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/WebhookSet'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '502': {$ref: '#/components/responses/Telegram'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/polling:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: startPolling
      tags: [administration]
      summary: Switch to long polling
      description: >-
        Sets `intake` to `polling` and removes the bot's webhook. Pending updates are kept. Fails with 409
        `foreign_webhook` if the webhook is not the cluster's own and `confirm` is not true. Requires the `manage`
        permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                confirm: {type: boolean, description: Whether to remove another program's webhook.}
      responses:
        '200':
          description: The project uses polling.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [removed]
                properties:
                  removed: {type: [string, 'null'], description: 'The URL of the removed webhook, if there was one.'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '502': {$ref: '#/components/responses/Telegram'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/bot-test:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getBotTest
      tags: [administration]
      summary: Retrieve the latest connection test
      description: Poll this route until the test's `state` is no longer `running`. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The test, or null if the project has none.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [test]
                properties:
                  test: {oneOf: [{$ref: '#/components/schemas/BotTest'}, {type: 'null'}]}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: startBotTest
      tags: [administration]
      summary: Start a connection test
      description: >-
        Checks the bot's token and connection, and returns a one-time link. The bot sends the test's messages to the
        first person who opens it within 5 minutes, and waits 2 minutes for their button press. Replaces the project's
        previous test, even a running one, and ignores `Idempotency-Key`. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object}}}
      responses:
        '201':
          description: The new test.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [test, url]
                properties:
                  test: {$ref: '#/components/schemas/BotTest'}
                  url:
                    type: [string, 'null']
                    description: The link, which is shown only here. Null if the first step has failed.
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/menu:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getMenu
      tags: [administration]
      summary: Retrieve the menu
      description: >-
        Returns the draft with its problems, and the latest published version. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The project's menu.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MenuState'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/menu/draft:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    put:
      operationId: saveMenuDraft
      tags: [administration]
      summary: Replace the menu's draft
      description: >-
        The draft may be incomplete, and customers do not see it until it is published. A value that is malformed or
        over its limit fails with 422 and a `field` such as `steps[2].buttons[0].label`. Requires the `manage`
        permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Menu'}}}
      responses:
        '200':
          description: The menu with the new draft.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MenuState'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/menu/check:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: checkMenu
      tags: [administration]
      summary: List the problems of a menu
      description: >-
        Checks a menu without saving it. Fails with 422 if it is malformed or over a limit. In a dry run, it fails with
        `menu_incomplete` for a blocking problem that does not depend on the project. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Menu'}}}
      responses:
        '200':
          description: The menu's problems.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MenuCheck'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/menu/publish:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: publishMenu
      tags: [administration]
      summary: Publish the menu's draft
      description: >-
        Makes the draft a new version and switches the menu on. Conversations in progress stay in their version. The 8
        latest older versions are kept for them, and conversations in any other reach a person. Fails with
        `menu_incomplete` if the draft has a blocking problem, and with `bot_conflict` while the project's bot program
        is enabled. Requires the `manage` permission.
      parameters:
        - name: checkButtons
          in: query
          description: With `false`, buttons that Telegram would refuse do not prevent publishing. An import uses this.
          schema: {type: boolean, default: true}
        - {$ref: '#/components/parameters/CheckWallets'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object}}}
      responses:
        '200':
          description: The menu with the new version.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MenuState'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/menu/unpublish:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: unpublishMenu
      tags: [administration]
      summary: Switch the menu off
      description: >-
        Hands the conversations in the menu to a person, and removes the bot's commands. The draft and the latest
        version are kept. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {type: object}}}
      responses:
        '200':
          description: The menu, switched off.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MenuState'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/menu/report:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getMenuReport
      tags: [administration]
      summary: Count the conversations at each step
      description: >-
        Counts the conversations that entered the menu in the time range, in any version. A conversation counts once for
        each step that it reached, and again if it enters the menu after a handover or an end. Erased customers
        still count, but sessions that retention has deleted do not. Requires the `manage` permission.
      parameters:
        - name: from
          in: query
          description: The start of the time range, inclusive, as an RFC 3339 timestamp. Defaults to 7 days before `to`.
          schema: {type: string}
        - name: to
          in: query
          description: The end of the time range, exclusive, as an RFC 3339 timestamp. Defaults to the present.
          schema: {type: string}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
        - {$ref: '#/components/parameters/CalendarZone'}
      responses:
        '200':
          description: The counts by step.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MenuReport'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/moderation:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getModeration
      tags: [administration]
      summary: Retrieve moderation rules
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The project's moderation rules.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Moderation'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateModeration
      tags: [administration]
      summary: Replace moderation rules
      description: The new rules apply only to later messages. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ModerationChange'}}}
      responses:
        '200':
          description: The updated moderation rules.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Moderation'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/desk:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getDesk
      tags: [administration]
      summary: Retrieve tags and message templates
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The project's session tags, canned replies and automatic messages.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Desk'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateDesk
      tags: [administration]
      summary: Update tags and message templates
      description: Omitted fields keep their values. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/CheckWallets'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/DeskChange'}}}
      responses:
        '200':
          description: The updated session tags, canned replies and automatic messages.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Desk'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/customers/import:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: importCustomers
      tags: [administration]
      summary: Import customers from CSV
      description: |
        Send a file of up to 64 MiB and 500,000 rows as the raw request body. docs/guides/customers.md describes its
        columns. Missing tags, fields and choices are created. A repeated import changes nothing, an empty cell deletes
        nothing, and no customer is subscribed again. The import sends no webhook event, and the file is not stored.
        Requires the `manage` permission.

        Invalid rows are rejected one by one. A file that cannot be read at all gives 422, with the `field` `file`,
        `encoding`, `header` or `mapping`. docs/reference/api.md explains how to follow and resume an import.
      parameters:
        - name: preview
          in: query
          description: '`1` reads the file and changes nothing.'
          schema: {type: integer, minimum: 0, maximum: 1, default: 0}
        - name: mapping
          in: query
          description: >-
            A JSON object that gives columns their targets, such as `{"Town":"fields.city","#5":"ignore"}`. A key is a
            header, or `#` and a column's number. A target is `telegramId`, `name`, `firstName`, `lastName`, `username`,
            `language`, `tags`, `unsubscribed`, `subscribed`, `lastActiveAt`, `dedicatedAgent` (with `dedicatedAgents`),
            `ignore`, `fields.KEY` or, for a new field that is not text, `fields.KEY:TYPE`. The other columns are mapped
            by their headers and values.
          schema: {type: string}
        - name: optOutValues
          in: query
          description: >-
            A JSON object that says which values of a column mean opted out, such as
            `{"Status":{"paused":true,"new":false}}`. Columns are named as in `mapping`, and values as in the preview's
            `optOuts`. Other values keep their usual meaning, and those without one cause a warning.
          schema: {type: string}
        - name: dateOrder
          in: query
          description: Needed if no date in a column shows whether the day or the month comes first.
          schema: {type: string, enum: [dmy, mdy, ymd]}
        - name: decimalMark
          in: query
          description: Needed for a number such as `1,234`, unless the column's other numbers show the mark.
          schema: {type: string, enum: [point, comma]}
        - name: skip
          in: query
          description: Resumes an import of the same file. Pass the last `processed` that it reported.
          schema: {type: integer, minimum: 0, maximum: 500000, default: 0}
        - name: checkedIndex
          in: query
          description: >-
            An erasure after this log index ends the import. The default is the index at which the node received the
            request's headers. When you resume, pass the last one reported.
          schema: {type: string, pattern: '^[0-9]{1,18}$'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        description: The raw bytes. Any other `Content-Type` is accepted too, except that of a form.
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        '200':
          description: A preview as JSON, or the progress of the import with one `CustomerImportProgress` per line.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            # Generated clients use the first type that they know, and only text fits both responses.
            application/x-ndjson: {schema: {type: string}}
            application/json: {schema: {$ref: '#/components/schemas/CustomerImportPreview'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/HeadTooLarge'}
        '415': {$ref: '#/components/responses/NotRaw'}
        '422': {$ref: '#/components/responses/Invalid'}
        '431': {$ref: '#/components/responses/HeadTooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/customers:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listCustomers
      tags: [administration]
      summary: List customers
      description: >-
        Returns every customer who has a session or a profile in the project. Requires the `manage` permission.
        Without a filter or `text`, the CSV also has the IDs of unsubscribed customers whom retention has deleted.
      parameters:
        - name: filter
          in: query
          description: A `CustomerFilter` as JSON. An unknown field in it is an error.
          schema: {type: string}
        - name: segment
          in: query
          description: Use this segment's filter instead. Fails with 409 `segment_outdated` while it has a `problem`.
          schema: {$ref: '#/components/schemas/ID'}
        - name: text
          in: query
          description: Words in the name, username, Telegram ID, tags or values, matched as in a search. Up to 200 bytes.
          schema: {type: string, maxLength: 200}
        - name: unsubscribed
          in: query
          description: Return only the customers who are unsubscribed from broadcasts, or only the others.
          schema: {type: boolean}
        - name: order
          in: query
          description: >-
            `activity` puts the most recently active customer first, so a customer who writes can be missed while
            paging. `id` ascends by the customer's `id` and misses nobody.
          schema: {type: string, enum: [activity, id], default: activity}
        - name: limit
          in: query
          description: The maximum number of items to return.
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
        - {$ref: '#/components/parameters/Cursor'}
        - name: format
          in: query
          description: >-
            `csv` returns all matching customers in order of `id`, with a column `fields.KEY` for each field and a
            column `unsubscribed`. It ignores `order`, `limit` and `cursor`. It writes an audit entry first, so it needs
            a quorum. A project with Business accounts or groups has three more columns: `chatKind`, `chatTitle` and
            `chatCustomerId`. With `dedicatedAgents`, the last column is `dedicatedAgent`, which has the agent's login.
          schema: {type: string, enum: [json, csv], default: json}
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of customers.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/CustomerList'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/customer-actions:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listCustomerActions
      tags: [administration]
      summary: List actions on customers
      description: >-
        Returns the project's last 10 actions. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The actions, newest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CustomerActions'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: startCustomerAction
      tags: [administration]
      summary: Change the customers of a filter
      description: >-
        The cluster goes through the customers in the order of their IDs, and tests each against the filter when their
        turn comes. It continues after a failover. Repeating an action changes only the customers who still need it. An
        action writes one audit entry and sends no webhook events. While another action runs in the project, the request
        fails with 409 `action_running`. An unknown field in the body is an error. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewCustomerAction'}}}
      responses:
        '202':
          description: The action has started.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CustomerAction'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/customer-actions/{action}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: action
        in: path
        required: true
        description: The action's ID.
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: getCustomerAction
      tags: [administration]
      summary: Retrieve an action on customers
      description: >-
        Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The action.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CustomerAction'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/customer-actions/{action}/cancel:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: action
        in: path
        required: true
        description: The action's ID.
        schema: {$ref: '#/components/schemas/ID'}
    post:
      operationId: cancelCustomerAction
      tags: [administration]
      summary: Cancel an action on customers
      description: >-
        The customers who were changed stay changed, and one more batch of up to 200 may follow. An action that has
        ended stays as it is. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '200':
          description: The action.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CustomerAction'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/chats:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listChats
      tags: [administration]
      summary: List Business accounts and client groups
      description: >-
        While the `chats` setting has a kind turned on, connecting the bot to an account, adding it to a group or a first
        message creates a request. A project keeps the newest 500 requests. Requires the `manage` permission.
      parameters:
        - {name: status, in: query, description: Only chats with this status., schema: {$ref: '#/components/schemas/ConnectedChatStatus'}}
        - {name: kind, in: query, description: Only chats of this kind., schema: {type: string, enum: [business, group]}}
        - name: q
          in: query
          description: Only chats whose title, username or Telegram ID contains this text, in any case.
          schema: {type: string}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The project's chats, newest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConnectedChats'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/chats/{chat}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/ChatID'}
    get:
      operationId: getChat
      tags: [administration]
      summary: Retrieve an account or group
      description: >-
        Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The chat.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConnectedChat'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    patch:
      operationId: updateChat
      tags: [administration]
      summary: Change the options of an account or group
      description: >-
        Omitted fields keep their values. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ChatOptions'}}}
      responses:
        '200':
          description: The updated chat.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConnectedChat'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeChat
      tags: [administration]
      summary: Remove an account or group from the list
      description: >-
        Removes a request or a declined chat. Its next message creates a new request. Fails with 409 `chat_in_use` if it
        is approved or has stored conversations. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The chat was removed.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/chats/{chat}/approve:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/ChatID'}
    post:
      operationId: approveChat
      tags: [administration]
      summary: Approve an account or group
      description: >-
        From now on, its messages reach the agents; earlier ones were not stored. A declined chat can be approved too, and
        continues its conversations. Fails with 409 `too_many_chats` if the project has 10,000 approved and declined
        chats. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/ChatOptions'}}}
      responses:
        '200':
          description: The approved chat.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConnectedChat'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/chats/{chat}/decline:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/ChatID'}
    post:
      operationId: declineChat
      tags: [administration]
      summary: Decline an account or group
      description: >-
        Declines a request or revokes an approval. The chat's messages are ignored, and it makes no new request. Its open
        sessions stay open, but no reply can be sent. The bot does not leave the chat. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '200':
          description: The declined chat.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConnectedChat'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/segments:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listSegments
      tags: [administration]
      summary: List segments
      description: Requires the `manage` or `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The project's segments, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Segments'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createSegment
      tags: [administration]
      summary: Create a segment
      description: Saves a filter of customers. A project can have 100. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewSegment'}}}
      responses:
        '201':
          description: The new segment.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Segment'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/segments/{segment}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: segment
        in: path
        required: true
        description: The ID of the segment.
        schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
    get:
      operationId: getSegment
      tags: [administration]
      summary: Retrieve a segment
      description: Requires the `manage` or `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The segment.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Segment'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateSegment
      tags: [administration]
      summary: Update a segment
      description: Omitted fields keep their values. `filter` is replaced as a whole. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SegmentChange'}}}
      responses:
        '200':
          description: The updated segment.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Segment'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeSegment
      tags: [administration]
      summary: Delete a segment
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: The segment was deleted.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/broadcasts:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listBroadcasts
      tags: [administration]
      summary: List broadcasts
      description: >-
        Requires the `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: All of the project's broadcasts, newest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Broadcasts'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createBroadcast
      tags: [administration]
      summary: Create a broadcast
      description: >-
        Creates a draft. A project can have 100 broadcasts. A text, label, URL or file name that an outbound moderation
        rule blocks gives `text_blocked`, here and when the broadcast is changed, tried, started or resumed. So does an
        unapproved wallet address, whatever the wallet rule's action is. Requires the `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewBroadcast'}}}
      responses:
        '201':
          description: The new draft.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Broadcast'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/broadcasts/{broadcast}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/BroadcastID'}
    get:
      operationId: getBroadcast
      tags: [administration]
      summary: Retrieve a broadcast
      description: >-
        Requires the `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The broadcast with its report.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Broadcast'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateBroadcast
      tags: [administration]
      summary: Update a draft
      description: >-
        Omitted fields keep their values. Any state but `draft` gives `wrong_state`. Requires the `broadcast`
        permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/BroadcastChange'}}}
      responses:
        '200':
          description: The updated draft.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Broadcast'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeBroadcast
      tags: [administration]
      summary: Delete a broadcast
      description: >-
        Deletes a draft, or an ended broadcast with its report. The history items that it has stay, but later answers
        get no copy of it, and of its buttons only the URLs and Unsubscribe still work. Requires the `broadcast`
        permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: The broadcast was deleted.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/broadcast-links:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listBroadcastLinks
      tags: [administration]
      summary: List the links that a broadcast's filter can use
      description: >-
        Has only IDs and names, for members who may not read the links. Requires the `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The links that lead to the project and are not deleted, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/BroadcastLinks'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/broadcasts/{broadcast}/customers:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/BroadcastID'}
    get:
      operationId: listBroadcastCustomers
      tags: [administration]
      summary: List the customers behind a count of a broadcast
      description: >-
        Unless the broadcast's `hasLists` is true, every list but `unsubscribed` gives `wrong_state`. Requires both the
        `broadcast` and the `manage` permission.
      parameters:
        - name: list
          in: query
          required: true
          description: A count of the broadcast's `report`, or `pressed` for one of its `presses`.
          schema: {type: string, enum: [sent, uncertain, failed, blocked, skipped, answered, unsubscribed, pressed]}
        - name: button
          in: query
          description: Required with `pressed`. The position in `buttons` of a button without a URL.
          schema: {type: integer, minimum: 0, maximum: 7}
        - name: limit
          in: query
          description: The maximum number of items to return.
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of customers, ascending by Telegram ID.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/BroadcastCustomers'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/AccountLimit'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/broadcasts/{broadcast}/estimate:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/BroadcastID'}
    get:
      operationId: estimateBroadcast
      tags: [administration]
      summary: Estimate a broadcast's recipients and duration
      description: >-
        Counts the whole audience as it is now. A segment or filter that no longer fits the project gives
        `segment_outdated`. Requires the `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The estimate.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/BroadcastEstimate'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/AccountLimit'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/broadcasts/{broadcast}/trial:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/BroadcastID'}
    post:
      operationId: sendBroadcastTrial
      tags: [administration]
      summary: Send a trial
      description: >-
        Sends the message to one customer of the project, in or outside the segment, who has not unsubscribed. The trial
        is not in the report, and the customer still gets the broadcast. Its buttons work. Requires the `broadcast`
        permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/BroadcastTrial'}}}
      responses:
        '202':
          description: The trial is queued.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/QueuedTrial'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/broadcasts/{broadcast}/start:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/BroadcastID'}
    post:
      operationId: startBroadcast
      tags: [administration]
      summary: Start a broadcast
      description: >-
        Makes a draft `scheduled`. It begins at `startAt`, or now, but not while another broadcast of the project is
        sending. Later changes of the segment's filter do not apply; the filter is evaluated while the broadcast is
        sent, in the order of Telegram IDs. A `startAt` more than a minute ago is refused. Requires the `broadcast`
        permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The broadcast.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Broadcast'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/broadcasts/{broadcast}/pause:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/BroadcastID'}
    post:
      operationId: pauseBroadcast
      tags: [administration]
      summary: Pause a broadcast
      description: >-
        Stops a `sending` or `scheduled` broadcast, including its queued messages. Calls to Telegram that have begun
        still finish. A broadcast that has not begun becomes a draft again. Requires the `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The broadcast.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Broadcast'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/broadcasts/{broadcast}/resume:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/BroadcastID'}
    post:
      operationId: resumeBroadcast
      tags: [administration]
      summary: Resume a broadcast
      description: >-
        Continues a `paused` broadcast. It is `scheduled` while another broadcast of the project is sending. After a
        `problem` with its segment, it takes the segment's present filter. Requires the `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The broadcast.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Broadcast'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/broadcasts/{broadcast}/cancel:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - {$ref: '#/components/parameters/BroadcastID'}
    post:
      operationId: cancelBroadcast
      tags: [administration]
      summary: Cancel a broadcast
      description: >-
        Ends a `scheduled`, `sending` or `paused` broadcast for good, and withdraws its queued messages. Requires the
        `broadcast` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The broadcast.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Broadcast'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/files:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listStoredFiles
      tags: [administration]
      summary: List stored files
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The project's stored files, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/StoredFiles'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: storeFile
      tags: [administration]
      summary: Store a file
      description: |
        Stores a file of up to 10 MB on every node, for use in canned replies. Send it as the raw request body with its
        own `Content-Type`, or with `application/octet-stream` to have the type detected from its first bytes.

        A project can store 100 files and 50 MB, and all projects together 500 MB. Requires the `manage` or `broadcast`
        permission.

        An unused file is deleted after 24 hours. If the project needs the space, it is deleted sooner, but not within
        15 minutes of an upload that is yet to be used. A retry with the same `Idempotency-Key` continues an interrupted
        upload.
      parameters:
        - name: name
          in: query
          required: true
          description: >-
            The file name, up to 255 bytes of UTF-8. Slashes, backslashes and control characters are not allowed.
          schema: {type: string, minLength: 1, maxLength: 255}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        description: The raw bytes. Any other `Content-Type` is accepted too, except that of a form.
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        '201':
          description: The stored file.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/StoredFile'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/HeadTooLarge'}
        '415': {$ref: '#/components/responses/NotRaw'}
        '422': {$ref: '#/components/responses/Invalid'}
        '431': {$ref: '#/components/responses/HeadTooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/files/{file}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: file
        in: path
        required: true
        description: The ID of the stored file.
        schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
    get:
      operationId: getStoredFile
      tags: [administration]
      summary: Download a stored file
      description: Requires any permission in the project. To send the file, upload the content to a session.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The content, served like a message's file.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
            image/*: {schema: {type: string, format: binary}}
            audio/*: {schema: {type: string, format: binary}}
            video/*: {schema: {type: string, format: binary}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteStoredFile
      tags: [administration]
      summary: Delete a stored file
      description: Fails with 409 while a canned reply or a menu has the file. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The file was deleted.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/search/rebuild:
    post:
      operationId: rebuildSearch
      tags: [administration]
      summary: Rebuild the search index
      description: >-
        Rebuilds the search index of the node that receives the request. Text searches on that node are incomplete until
        the rebuild finishes. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The rebuild has started.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/checkup:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: checkup
      tags: [administration]
      summary: Run a project checkup
      description: >-
        Checks the project's bot, webhook, links, members and deliveries for problems. The node waits up to 5 seconds
        for Telegram. If Telegram does not respond, the checks that depend on it are `unknown`. Results are not stored.
        Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The results of all checks. The status is 200 even if a check found a problem.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Checkup'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/bot-program:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getBotProgram
      tags: [administration]
      summary: Get the status of the bot program
      description: Returns the program's connection and backlog. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The status, also while the `botProgram` setting is off.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/BotProgramStatus'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/what-if:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: whatIf
      tags: [administration]
      summary: Simulate different routing settings
      description: |
        Replays a past time range from this node's routing journal twice: with the actual settings, and with the
        requested changes. Customer messages and agent presence are replayed as recorded. A simulated agent replies to
        and completes a session after the same delays as the actual agent. The simulation changes no data. Requires the
        `manage` permission, and the `manage` scope for an API token.

        A replay is limited to 500,000 log entries, counted from the last journal checkpoint before `from`. The node
        settings `limits.journalDays` and `limits.journalMiB` determine how far back the journal goes. Installing a
        snapshot restarts the journal. A node runs one simulation at a time and queues four more, with at most two per
        account.
      parameters:
        - name: fit
          in: query
          description: >-
            With 1, the time range starts no earlier than the project's first session and the beginning of the journal.
            The response's `from` is the start that was used.
          schema: {type: integer, enum: [0, 1], default: 0}
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/WhatIfQuestion'}}}
      responses:
        '200':
          description: The results of both replays and their differences.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/WhatIf'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/JournalBeginsLater'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/WhatIfInvalid'}
        '503': {$ref: '#/components/responses/WhatIfUnavailable'}

  /api/v1/projects/{id}/pools:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listPools
      tags: [administration]
      summary: List pools
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of pools, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Pools'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createPool
      tags: [administration]
      summary: Create a pool
      description: A project can have up to 48 pools. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewPool'}}}
      responses:
        '201':
          description: The new pool.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Pool'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/transfer-pools:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listTransferPools
      tags: [sessions]
      summary: List the pools that accept transfers
      description: Every member of the project can read this list.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: All pools with `acceptsTransfers`, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TransferPools'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/pools/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: pool
      tags: [administration]
      summary: Retrieve a pool
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The pool.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Pool'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updatePool
      tags: [administration]
      summary: Update a pool
      description: Omitted fields keep their values. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PoolChange'}}}
      responses:
        '200':
          description: The updated pool.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Pool'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removePool
      tags: [administration]
      summary: Delete a pool
      description: >-
        Links and waiting sessions that used the pool fall back to all members of the project. Requires the `manage`
        permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: The pool was deleted.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/conversion-destinations:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listConversionDestinations
      tags: [administration]
      summary: List conversion destinations
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The project's conversion destinations, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConversionDestinations'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createConversionDestination
      tags: [administration]
      summary: Create a conversion destination
      description: >-
        Adds an ad platform or tracker that conversions are reported to. From then on the project keeps click IDs. A
        project can have 8. Fails with 422 `private_address` as for outgoing webhooks. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewConversionDestination'}}}
      responses:
        '201':
          description: The new conversion destination.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConversionDestination'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/conversion-destinations/{destination}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: destination
        in: path
        required: true
        description: The ID of the conversion destination.
        schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
    get:
      operationId: getConversionDestination
      tags: [administration]
      summary: Retrieve a conversion destination
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The conversion destination.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConversionDestination'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateConversionDestination
      tags: [administration]
      summary: Update a conversion destination
      description: >-
        Omitted fields, including the secret, keep their values. `events` is replaced as a whole. Conversions that have
        failed are retried at once. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ConversionDestinationChange'}}}
      responses:
        '200':
          description: The updated conversion destination.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConversionDestination'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeConversionDestination
      tags: [administration]
      summary: Delete a conversion destination
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: The conversion destination was deleted with its queue and history.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/conversion-destinations/{destination}/test:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: destination
        in: path
        required: true
        description: The ID of the conversion destination.
        schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
    post:
      operationId: testConversionDestination
      tags: [administration]
      summary: Send a test conversion
      description: >-
        Makes one attempt, also while the destination is disabled; the history has the result. A postback gets `test` as
        its event and click IDs. Meta gets a `TestEvent` with the `testEventCode`. Fails with 422 for the type `google`
        or without a secret. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '202':
          description: The event is queued for delivery.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/HookPing'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/conversion-destinations/{destination}/conversions.csv:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: destination
        in: path
        required: true
        description: The ID of a conversion destination of the type `google`.
        schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
    get:
      operationId: downloadConversions
      tags: [administration]
      summary: Download conversions for Google Ads
      description: >-
        Returns the destination's events as a file for Google Ads' offline conversion import, also while it is disabled.
        The columns are `Google Click ID`, `GBRAID`, `WBRAID`, `Conversion Name`, `Conversion Time` (such as
        `2026-12-31 23:59:59+0000`), `Conversion Value`, `Conversion Currency` and `Order ID`, which is the same in every
        download. A line has the first of the three IDs in the customer's last click with any, unaltered. An ID with
        characters other than `A-Z a-z 0-9 _ -` is ignored. An amount whose currency is not in ISO 4217 is converted to
        the reporting currency, or omitted without a rate.
        The file is computed from the stored sessions and clicks, so it follows corrections. It has no voided outcome, and
        nothing for a shared start token, a visitor who sent `Sec-GPC`, an erased customer or a click whose IDs retention
        has removed. It writes an audit entry first, so it needs a quorum. Requires the `manage` permission.
      parameters:
        - name: from
          in: query
          description: The earliest time of a conversion, at most 366 days before `to`. The default is 30 days before it.
          schema: {type: string, format: date-time}
        - name: to
          in: query
          description: Conversions at or after this time are left out. The default is now.
          schema: {type: string, format: date-time}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
        - {$ref: '#/components/parameters/CalendarZone'}
      responses:
        '200':
          description: The conversions, in the order of their sessions.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {text/csv: {schema: {type: string}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/conversion-destinations/{destination}/deliveries:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: destination
        in: path
        required: true
        description: The ID of the conversion destination.
        schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
    get:
      operationId: listConversionAttempts
      tags: [administration]
      summary: List conversion attempts
      description: >-
        Returns a destination's last 30 successful, 30 skipped and 30 failed attempts, and the last attempts of up to 100
        conversions that can be resent. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The attempts on one page, newest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConversionAttempts'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/conversion-destinations/{destination}/deliveries/{delivery}/resend:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: destination
        in: path
        required: true
        description: The ID of the conversion destination.
        schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
      - name: delivery
        in: path
        required: true
        description: The `delivery` of an attempt that has `canResend`.
        schema: {type: string, pattern: '^[1-9][0-9]{0,17}-[1-9][0-9]{0,18}$'}
    post:
      operationId: resendConversion
      tags: [administration]
      summary: Resend a conversion
      description: >-
        Queues a conversion again under a new delivery ID. It keeps its event ID, and has the amounts that are current
        when it is sent. Fails with 409 `wrong_state` unless the attempt has `canResend`, and with 422 if the queue is
        full. The request is audited. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '202':
          description: The event is queued for delivery.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/HookPing'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/projects/{id}/hooks:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listHooks
      tags: [administration]
      summary: List outgoing webhooks
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of outgoing webhooks, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Hooks'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createHook
      tags: [administration]
      summary: Create an outgoing webhook
      description: >-
        Subscribes a URL to the project's events. The response is the only place where the signing `secret` appears. The
        `HookPost` schema describes payloads, signatures and retries. A project can have up to 8 outgoing webhooks.
        Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewHook'}}}
      responses:
        '201':
          description: The new webhook. The response to an idempotent retry omits `secret`.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Hook'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/hooks/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: hook
      tags: [administration]
      summary: Retrieve an outgoing webhook
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The webhook and its delivery statistics.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Hook'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateHook
      tags: [administration]
      summary: Update an outgoing webhook
      description: >-
        Omitted fields keep their values. An update resets the retry delay, so pending deliveries are attempted
        immediately. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/HookChange'}}}
      responses:
        '200':
          description: The updated webhook.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Hook'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeHook
      tags: [administration]
      summary: Delete an outgoing webhook
      description: Also discards the webhook's pending deliveries. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: The webhook was deleted.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/hooks/{id}/secret:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: renewHookSecret
      tags: [administration]
      summary: Rotate an outgoing webhook's secret
      description: >-
        All later delivery attempts are signed with the new secret. The response is the only place where the new
        `secret` appears. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The webhook with its new secret. The response to an idempotent retry omits `secret`.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Hook'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/hooks/{id}/ping:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: pingHook
      tags: [administration]
      summary: Send a test event
      description: >-
        Queues a `ping` event after the webhook's pending deliveries. Fails with 409 `hook_off` if the webhook is
        disabled. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '202':
          description: The event is queued for delivery.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/HookPing'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/hooks/{id}/deliveries:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listDeliveries
      tags: [administration]
      summary: List pending deliveries
      description: Returns the payloads that are queued for an outgoing webhook. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of pending deliveries, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/HookDeliveries'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/hooks/{id}/attempts:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listHookAttempts
      tags: [administration]
      summary: List delivery attempts
      description: |
        Returns an outgoing webhook's last 30 successful and last 30 failed attempts. An attempt is missing if the
        leader failed before it could commit the result. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The attempts on one page, newest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DeliveryAttempts'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/hooks/{id}/deliveries/{delivery}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: delivery
        in: path
        required: true
        description: The ID of the delivery.
        schema: {type: string, pattern: '^[0-9]{1,19}-[0-9]{1,19}$'}
    delete:
      operationId: passOverDelivery
      tags: [administration]
      summary: Skip a pending delivery
      description: >-
        Removes a delivery from the webhook's queue and attempts the next one immediately. Requires the `manage`
        permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The delivery was skipped.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/dry-run:
    post:
      operationId: dryRun
      tags: [administration]
      summary: Check a change without making it
      description: >-
        Validates a request that creates or changes an agent, project, member list, desk, moderation rule list, pool,
        menu draft, segment, outcome type list, translation setting, campaign,
        outgoing webhook, conversion destination
        or link, and fails as that request would. A segment's tags, fields and link
        are not looked up. The request may refer to planned objects that do not exist yet. The IDs of each kind of planned
        object count up from 9000000000000001. An API token needs the `read` or the `manage` scope.
      parameters:
        - {name: method, in: query, required: true, description: The request's method., schema: {type: string, enum: [POST, PUT]}}
        - {name: path, in: query, required: true, description: The request's path., schema: {type: string}}
        - {name: agents, in: query, description: The number of planned agents., schema: {type: integer, minimum: 0, maximum: 1000}}
        - {name: projects, in: query, description: The number of planned projects., schema: {type: integer, minimum: 0, maximum: 100}}
        - name: pools
          in: query
          description: The project ID of each planned pool, separated by commas. At most 100.
          schema: {type: string}
        - name: hooks
          in: query
          description: The project ID of each planned outgoing webhook, separated by commas. At most 100.
          schema: {type: string}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        description: The request's body.
        content: {application/json: {schema: {type: [object, array], items: {type: object}}}}
      responses:
        '204':
          description: The request would succeed. Nothing was changed.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/cluster:
    get:
      operationId: cluster
      tags: [administration]
      summary: Retrieve the cluster status
      description: Returns the same data as `/status` on the node's operations listener. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The status of the cluster as seen by this node.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/overview:
    get:
      operationId: clusterOverview
      tags: [administration]
      summary: Retrieve the health of every node
      description: >-
        Returns each member's role, lag, disk and version, and the recent elections. Any node can respond. Figures
        about other nodes can be two seconds old. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The cluster as seen by this node.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ClusterOverview'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/transfer:
    post:
      operationId: transferLeadership
      tags: [administration]
      summary: Transfer leadership
      description: >-
        Makes a reachable voter the leader, like `roundhouse transfer`. The current leader first finishes its calls to
        Telegram, which can add up to 5 seconds. A target that is draining or has a `fault` is refused with 409
        `wrong_state`. The responding node logs the request with the caller's account. Requires an administrator.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [to]
              properties:
                to: {type: integer, minimum: 1, description: The ID of the node that becomes the leader.}
      responses:
        '204':
          description: The node is the leader.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/agents:
    get:
      operationId: listAgents
      tags: [administration]
      summary: List agents
      description: Requires an administrator or a manager of any project.
      parameters:
        - {$ref: '#/components/parameters/ListedStatus'}
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of all agent accounts, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Agents'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createAgent
      tags: [administration]
      summary: Create an agent
      description: Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewAgent'}}}
      responses:
        '201':
          description: The new agent.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Agent'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/agents/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: agent
      tags: [administration]
      summary: Retrieve an agent
      description: Requires an administrator or a manager of any project.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The agent.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Agent'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateAgent
      tags: [administration]
      summary: Update an agent
      description: |
        Omitted fields keep their values. Administrators can update any account. Other agents can change only their own
        name and password. The last active administrator cannot be deactivated or demoted.

        Changing a password ends all of the agent's sign-ins except the one that made the request. An agent can change
        their own password up to 10 times per minute. An API token cannot change the password of the agent it acts for.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/AgentChange'}}}
      responses:
        '200':
          description: The updated agent.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Agent'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '429': {$ref: '#/components/responses/AccountLimit'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: deleteAgent
      tags: [administration]
      summary: Delete an agent
      description: >-
        Deletes an archived agent for good. Removes the login, password, API tokens, preferences and memberships.
        History keeps the name. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/ConfirmDeletion'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: The agent was deleted.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/agents/{id}/archive:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: archiveAgent
      tags: [administration]
      summary: Archive an agent
      description: >-
        Deactivates the account, like setting `isActive` to false. Callers cannot archive their own account. Requires an
        administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                handOver: {$ref: '#/components/schemas/ID', description: The agent who gets the open sessions.}
      responses:
        '200':
          description: The agent.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Agent'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/agents/{id}/restore:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: restoreAgent
      tags: [administration]
      summary: Restore an agent
      description: >-
        Activates the account, like setting `isActive` to true. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The agent.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Agent'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/agents/{id}/invitation:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: inviteAgent
      tags: [administration]
      summary: Issue an invitation or password reset link
      description: >-
        Returns a link with which the agent chooses a password. The link works once and expires after 7 days. The
        agent's current password, sign-ins and earlier links end at once. The account must be active and must not be the
        caller's own. Requires an administrator. While passwords are off, fails with 409 `last_emergency_admin` for the
        last emergency administrator who has a password.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The link.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [url, expires]
                properties:
                  url: {type: string, description: "The link at this node's public URL. It also works at other nodes."}
                  expires: {$ref: '#/components/schemas/Time'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/bots/check:
    post:
      operationId: checkBot
      tags: [administration]
      summary: Check a bot token
      description: >-
        Calls Telegram's `getMe` with the token and stores nothing. Fails with 422 `invalid_token` if Telegram rejects
        the token. Requires an administrator, or the `manage` permission in `project`.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token]
              properties:
                token: {type: string, description: "A bot token, or a text that contains one, such as BotFather's message."}
                project: {$ref: '#/components/schemas/ID'}
      responses:
        '200':
          description: The bot to which the token belongs.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json:
              schema:
                type: object
                required: [id, username, name]
                properties:
                  id: {type: string, description: The bot's Telegram ID.}
                  username: {type: string}
                  name: {type: string}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '502': {$ref: '#/components/responses/Telegram'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/agents/{id}/sign-ins:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listAgentSignIns
      tags: [administration]
      summary: List an account's sign-ins
      description: Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of sign-ins, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SignIns'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/agents/{id}/sign-ins/{signIn}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: signIn
        in: path
        required: true
        description: The ID of the sign-in.
        schema: {$ref: '#/components/schemas/ID'}
    delete:
      operationId: endAgentSignIn
      tags: [administration]
      summary: End a sign-in of an account
      description: >-
        Ends the sign-in and closes its consoles on every node. Requires an administrator. An API token needs the
        `manage` scope.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The sign-in has ended.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/agents/{id}/offline:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: forceOffline
      tags: [administration]
      summary: Sign an agent out everywhere
      description: Ends all of the agent's sign-ins. The agent's API tokens stay valid. Requires an administrator.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '200':
          description: The updated agent.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Agent'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/tokens:
    get:
      operationId: listTokens
      tags: [administration]
      summary: List API tokens
      description: >-
        The response does not contain the secret token values. Requires an administrator. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of API tokens, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Tokens'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createToken
      tags: [administration]
      summary: Create an API token
      description: >-
        The response is the only place where the secret `token` appears; the cluster stores only its hash. A cluster can
        have up to 1,000 tokens. Requires an administrator. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewToken'}}}
      responses:
        '201':
          description: The new API token. The response to an idempotent retry omits `token`.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Token'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/tokens/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    delete:
      operationId: revokeToken
      tags: [administration]
      summary: Revoke an API token
      description: >-
        Invalidates the token on every node. Accounts created and passwords set with the token stay valid. Requires an
        administrator. Not available to API tokens.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: The token was revoked.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/links:
    get:
      operationId: listLinks
      tags: [administration]
      summary: List magic links
      description: Returns the links of all projects that the caller manages.
      parameters:
        - {$ref: '#/components/parameters/ListedStatus'}
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of links, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Links'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createLink
      tags: [administration]
      summary: Create a magic link
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewLink'}}}
      responses:
        '201':
          description: The new link.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Link'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/links/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getLink
      tags: [administration]
      summary: Retrieve a magic link
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The link.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Link'}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: updateLink
      tags: [administration]
      summary: Update a magic link
      description: |
        Omitted fields keep their values. Requires the `manage` permission.

        A click fixes the target project, the pool, and any language set by a rule or the `lang` parameter. An update
        does not change these for earlier clicks. The link's `prefer` and `language` fields are read when the customer
        starts the bot.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/LinkChange'}}}
      responses:
        '200':
          description: The updated link.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Link'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: deleteLink
      tags: [administration]
      summary: Delete a magic link
      description: >-
        Deletes an archived link for good. Reports stay readable. Only a link of the same project can reuse the code.
        Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/ConfirmDeletion'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: The link was deleted.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/links/{id}/archive:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: archiveLink
      tags: [administration]
      summary: Archive a magic link
      description: >-
        Clicks get status 410. Earlier clicks still attribute. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The link.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Link'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/links/{id}/restore:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: restoreLink
      tags: [administration]
      summary: Restore a magic link
      description: >-
        The link redirects again, unless it is disabled or expired. Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The link.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}, ETag: {$ref: '#/components/headers/SettingETag'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Link'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/links/{id}/qr.svg:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: drawLink
      tags: [administration]
      summary: Retrieve a magic link's QR code
      description: Requires the `manage` permission.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: An SVG image of a QR code that encodes the link's `url`.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {image/svg+xml: {schema: {type: string}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/audit:
    get:
      operationId: listAudit
      tags: [administration]
      summary: List audit log entries
      description: >-
        The audit log records changes to projects, members, tags, message templates, moderation rules, pools, links,
        webhooks, accounts, API tokens and the feature level. It also records erasures. Requests that were rejected or
        changed nothing are not recorded. Entries are kept for 400 days, subject to the per-account limit in
        docs/reference/limits.md. Administrators see all entries. Managers see the entries of their projects. It also
        records changes of cluster membership, and sign-ins in a separate list.
      parameters:
        - name: log
          in: query
          description: >-
            `signIns` returns the acts `signedIn`, `signedOut` and `failedSignIns`, and requires an administrator.
            `changes` returns all others.
          schema: {type: string, enum: [changes, signIns], default: changes}
        - name: project
          in: query
          description: Only return entries of this project.
          schema: {$ref: '#/components/schemas/ID'}
        - name: actor
          in: query
          description: Only return changes made by this agent.
          schema: {$ref: '#/components/schemas/ID'}
        - name: limit
          in: query
          description: The maximum number of items to return.
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - {$ref: '#/components/parameters/Behind'}
        - name: format
          in: query
          description: >-
            `csv` returns all entries from the cursor onward, with one row per changed field, and ignores `limit`.
          schema: {type: string, enum: [json, csv], default: json}
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of audit log entries, newest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/AuditLines'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/board:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: showBoard
      tags: [administration]
      summary: Retrieve the live board
      description: >-
        Returns each member's presence, load and place in the rotation, the state of the queue, and the customers who
        wait for an answer. Requires the `manage` permission.
      parameters:
        - name: agent
          in: query
          description: Return this agent's open sessions in `sessions`, instead of the waiting ones.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The board.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Board'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/ratings:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: reportRatings
      tags: [administration]
      summary: Retrieve the rating report
      description: >-
        Counts the questions for a rating that were asked in the time range, each with its last score. The range can be
        up to 10,000 days long, or 10,000 hours if hourly.
        The counts outlast erasure and retention. Requires the `manage` permission.
      parameters:
        - name: from
          in: query
          description: The start of the time range, inclusive, as an RFC 3339 timestamp. Defaults to 30 days before `to`.
          schema: {type: string}
        - name: to
          in: query
          description: The end of the time range, exclusive, as an RFC 3339 timestamp. Defaults to now.
          schema: {type: string}
        - name: interval
          in: query
          description: The length of a period.
          schema: {type: string, enum: [hour, day, week, month], default: day}
        - name: format
          in: query
          description: '`csv` returns a row for the total, and one for each agent, link and period.'
          schema: {type: string, enum: [json, csv], default: json}
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
      responses:
        '200':
          description: The report.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RatingReport'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/ratings/comments:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listRatingComments
      tags: [administration]
      summary: List comments on ratings
      description: >-
        Returns the comments on the questions that were asked in the time range, newest question first. Erasure and
        retention remove them. Requires the `manage` permission.
      parameters:
        - name: from
          in: query
          description: The start of the time range, inclusive, as an RFC 3339 timestamp. Defaults to 30 days before `to`.
          schema: {type: string}
        - name: to
          in: query
          description: The end of the time range, exclusive, as an RFC 3339 timestamp. Defaults to now.
          schema: {type: string}
        - name: agent
          in: query
          description: Only return comments on this agent.
          schema: {$ref: '#/components/schemas/ID'}
        - name: maxScore
          in: query
          description: Only return comments with at most this score.
          schema: {type: integer, minimum: 1, maximum: 5, default: 5}
        - name: limit
          in: query
          description: The maximum number of items to return.
          schema: {type: integer, minimum: 1, maximum: 100, default: 50}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
        - {$ref: '#/components/parameters/CalendarZone'}
      responses:
        '200':
          description: A page of comments.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/RatingComments'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/assignments:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listAssignments
      tags: [administration]
      summary: List assignment records
      description: >-
        Returns every assignment of a session to an agent, newest first. The candidates of a record are in the
        session's history item with the record's `ordinal`. An undone completion is no assignment (see `Figures`).
        Requires the `manage` permission.
      parameters:
        - name: from
          in: query
          description: The start of the time range, inclusive, as an RFC 3339 timestamp.
          schema: {type: string}
        - name: to
          in: query
          description: The end of the time range, exclusive, as an RFC 3339 timestamp.
          schema: {type: string}
        - name: agent
          in: query
          description: Only return assignments to this agent.
          schema: {$ref: '#/components/schemas/ID'}
        - name: cause
          in: query
          description: Only return assignments with this cause.
          schema: {$ref: '#/components/schemas/AssignmentCause'}
        - name: reason
          in: query
          description: Only return assignments with this reason.
          schema: {$ref: '#/components/schemas/AssignmentReason'}
        - name: limit
          in: query
          description: The maximum number of items to return.
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - {$ref: '#/components/parameters/Cursor'}
        - name: format
          in: query
          description: '`csv` returns all matching records from the cursor onward, and ignores `limit`.'
          schema: {type: string, enum: [json, csv], default: json}
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
      responses:
        '200':
          description: A page of assignment records.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/Assignments'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/fair-shares:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listFairShares
      tags: [administration]
      summary: Compare each agent's leads with their fair share
      description: >-
        Covers the leads that the mode `fairShare` counted, until retention deletes their sessions. Requires the
        `manage` permission.
      parameters:
        - name: from
          in: query
          description: The start of the time range, inclusive, as an RFC 3339 timestamp.
          schema: {type: string}
        - name: to
          in: query
          description: The end of the time range, exclusive, as an RFC 3339 timestamp.
          schema: {type: string}
        - name: format
          in: query
          description: '`csv` has the columns `agentId`, `agent`, `leads` and `fairShare`.'
          schema: {type: string, enum: [json, csv], default: json}
        - {$ref: '#/components/parameters/CalendarZone'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
      responses:
        '200':
          description: All agents who had a lead or earned a share of one, most leads first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/FairShares'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/numbers:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: countNumbers
      tags: [administration]
      summary: Retrieve project statistics
      description: >-
        Returns assignment, reply and workload statistics for the project and for each agent. Requires the `manage`
        permission. Each account can run two reports per node at a time.
      parameters:
        - name: from
          in: query
          description: >-
            The start of the time range, inclusive, as an RFC 3339 timestamp. Defaults to 24 hours before `to`.
          schema: {type: string}
        - name: to
          in: query
          description: The end of the time range, exclusive, as an RFC 3339 timestamp. Defaults to now.
          schema: {type: string}
        - {$ref: '#/components/parameters/CustomerKind'}
        - name: format
          in: query
          description: '`csv` returns one row for the project and one row per agent.'
          schema: {type: string, enum: [json, csv], default: json}
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
        - name: previousFrom
          in: query
          description: The start of the period in `before`, as an RFC 3339 timestamp earlier than the time range.
          schema: {type: string}
      responses:
        '200':
          description: The statistics.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/Numbers'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/numbers/series:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: countNumberSeries
      tags: [administration]
      summary: Retrieve project statistics over time
      description: >-
        Returns the statistics of the project or of one agent for each `interval` in `zone`. The first and last periods
        are cut to the time range, which can be up to 10,000 days long, or 10,000 hours if hourly.
        Requires the `manage` permission. Each
        account can run two reports per node at a time.
      parameters:
        - {$ref: '#/components/parameters/CustomerKind'}
        - name: from
          in: query
          description: >-
            The start of the time range, inclusive, as an RFC 3339 timestamp. Defaults to 24 hours before `to`.
          schema: {type: string}
        - name: to
          in: query
          description: The end of the time range, exclusive, as an RFC 3339 timestamp. Defaults to now.
          schema: {type: string}
        - name: interval
          in: query
          description: The length of a period. When clocks change, a day has 23 or 25 hours.
          schema: {type: string, enum: [hour, day, week, month], default: day}
        - name: agent
          in: query
          description: An agent's ID. Returns that agent's statistics instead of the project's.
          schema: {type: string}
        - name: format
          in: query
          description: '`csv` returns one row per period.'
          schema: {type: string, enum: [json, csv], default: json}
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
      responses:
        '200':
          description: The statistics.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/NumberSeries'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/links/{id}/report:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: reportLink
      tags: [administration]
      summary: Retrieve a magic link's report
      description: >-
        Returns the link's click counts, conversion funnel and attribution. Requires the `manage` permission. A node
        runs up to four reports at a time, and up to two per account. Further requests fail with 503 `overloaded`.
      parameters:
        - name: from
          in: query
          description: Only count clicks at or after this RFC 3339 timestamp.
          schema: {type: string}
        - {name: to, in: query, description: Only count clicks before this RFC 3339 timestamp., schema: {type: string}}
        - name: uniqueHours
          in: query
          description: A returning visitor counts as unique again after this many hours without a click.
          schema: {type: integer, minimum: 1, maximum: 8784, default: 24}
        - name: by
          in: query
          description: The property by which `items` groups the clicks. Without this parameter, `items` is empty.
          schema: {$ref: '#/components/schemas/ClickProperty'}
        - name: interval
          in: query
          description: >-
            Adds `periods`, the clicks in every interval of the `zone` between `from` and `to`. Requires `from`.
            Without `to`, the series ends now. A series covers at most 10,000 days, or 10,000 hours if hourly.
          schema: {type: string, enum: [hour, day, week, month]}
        - {$ref: '#/components/parameters/Touch'}
        - {$ref: '#/components/parameters/AgentCredit'}
        - {$ref: '#/components/parameters/IgnoreCase'}
        - {name: format, in: query, schema: {type: string, enum: [json, csv], default: json}}
        - name: what
          in: query
          description: >-
            The part of the report to return when `format` is `csv`. `breakdown` and `groups` return `items`, and
            `totals` returns `clicks`. `periods` is by day unless `interval` is given.
            `revenue`, `revenueGroups` and `revenueAgents` return the `links`, `groups` and `agents` of `outcomes`, with
            the columns `count.KEY`, `gross.CURRENCY`, `refunds.CURRENCY` and `net.CURRENCY`. `revenueDays` returns its
            `days`. With ad spend or a reporting currency, the columns `spend.CURRENCY` and `returns.FIELD` follow.
            `revenueWeeks` and `revenueMonths` return its `weeks` and `months` in the same way.
          schema:
            type: string
            enum: [breakdown, totals, funnel, attribution, groups, periods, revenue, revenueGroups, revenueAgents,
              revenueDays, revenueWeeks, revenueMonths]
            default: breakdown
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
      responses:
        '200':
          description: The report.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/LinkReport'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/projects/{id}/links/report:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: compareLinks
      tags: [administration]
      summary: Compare a project's magic links
      description: >-
        Returns click counts, conversion funnel and attribution for each link and for all links combined. Requires the
        `manage` permission. Each account can run two reports per node at a time.
      parameters:
        - name: from
          in: query
          description: Only count clicks at or after this RFC 3339 timestamp.
          schema: {type: string}
        - {name: to, in: query, description: Only count clicks before this RFC 3339 timestamp., schema: {type: string}}
        - name: uniqueHours
          in: query
          description: A returning visitor counts as unique again after this many hours without a click.
          schema: {type: integer, minimum: 1, maximum: 8784, default: 24}
        - name: by
          in: query
          description: The property by which `groups` counts the clicks. Without this parameter, `groups` is empty.
          schema: {$ref: '#/components/schemas/ClickProperty'}
        - name: interval
          in: query
          description: >-
            Adds `periods`, the clicks in every interval of the `zone` between `from` and `to`. Requires `from`.
            Without `to`, the series ends now. A series covers at most 10,000 days, or 10,000 hours if hourly.
          schema: {type: string, enum: [hour, day, week, month]}
        - {$ref: '#/components/parameters/Touch'}
        - {$ref: '#/components/parameters/AgentCredit'}
        - {$ref: '#/components/parameters/IgnoreCase'}
        - {name: format, in: query, schema: {type: string, enum: [json, csv], default: json}}
        - name: what
          in: query
          description: >-
            The part of the report to return when `format` is `csv`. `breakdown` has one row per link. The other parts
            cover all links combined. `periods` is by day unless `interval` is given.
            `revenue`, `revenueGroups` and `revenueAgents` return the `links`, `groups` and `agents` of `outcomes`, with
            the columns `count.KEY`, `gross.CURRENCY`, `refunds.CURRENCY` and `net.CURRENCY`. `revenueDays` returns its
            `days`. With ad spend or a reporting currency, the columns `spend.CURRENCY` and `returns.FIELD` follow.
            `revenueWeeks` and `revenueMonths` return its `weeks` and `months` in the same way.
          schema:
            type: string
            enum: [breakdown, totals, funnel, attribution, groups, periods, revenue, revenueGroups, revenueAgents,
              revenueDays, revenueWeeks, revenueMonths]
            default: breakdown
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/BOM'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/CalendarRange'}
      responses:
        '200':
          description: The report.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/LinksReport'}}
            text/csv: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/links/{id}/clicks:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listClicks
      tags: [administration]
      summary: List a magic link's clicks
      description: Clicks are not sorted by time. Requires the `manage` permission.
      parameters:
        - name: limit
          in: query
          description: The maximum number of items to return.
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - name: cursor
          in: query
          description: The `next` value from the previous page.
          schema: {type: string, pattern: '^-?[0-9]{1,19}[.][0-9]{1,19}$'}
        - {$ref: '#/components/parameters/Zone'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of clicks.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Clicks'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/export/sessions:
    get:
      operationId: exportSessions
      tags: [administration]
      summary: Export all sessions
      description: >-
        Returns every session with its events and routing decisions, for tools that verify a cluster. A page holds about
        4 MiB of stored data, so it can have fewer than `limit` sessions and still have a `next` cursor. Requires an
        administrator.
      parameters:
        - name: after
          in: query
          description: Only return sessions with a greater ID. Pass the `next` value from the previous page.
          schema: {type: string, pattern: '^[0-9]{1,18}$', default: '0'}
        - name: limit
          in: query
          description: The maximum number of items to return.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 200}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page of sessions, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ExportedSessions'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '500': {$ref: '#/components/responses/Storage'}
        '503': {$ref: '#/components/responses/Unavailable'}

components:
  securitySchemes:
    cookie:
      type: apiKey
      in: cookie
      name: roundhouse
      description: The sign-in cookie for plain HTTP connections.
    secureCookie:
      type: apiKey
      in: cookie
      name: __Host-roundhouse
      description: The sign-in cookie for TLS connections.

    token:
      type: http
      scheme: bearer
      description: >-
        An API token (`rh_...`). A token acts for one agent and is limited by both its scopes and that agent's
        permissions.

  headers:
    ETag:
      description: The session's `version` in double quotes, for use in `If-Match`. New messages alone do not change it.
      schema: {type: string, pattern: '^"[0-9]+"$'}
    SettingETag:
      description: >-
        The resource's version, a hyphen and a digest of the response body. `If-Match` compares only the version.
      schema: {type: string, pattern: '^"[0-9]+-[0-9a-f]+"$'}
    Index:
      description: The last log index that the responding node had applied.
      schema: {type: string, pattern: '^[0-9]+$'}

  parameters:
    ID:
      name: id
      in: path
      required: true
      schema: {$ref: '#/components/schemas/ID'}
    ChatID:
      name: chat
      in: path
      required: true
      description: The `id` of the account or group, as listed.
      schema: {$ref: '#/components/schemas/ID'}
    BroadcastID:
      name: broadcast
      in: path
      required: true
      description: The ID of the broadcast.
      schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
    Limit:
      name: limit
      in: query
      description: The maximum number of items to return.
      schema: {type: integer, minimum: 1, maximum: 200, default: 50}
    Cursor:
      name: cursor
      in: query
      description: The `next` value from the previous page.
      schema: {type: string, pattern: '^[0-9]{1,16}-[0-9]{1,18}$|^[1-9][0-9]{0,17}$'}
    Fresh:
      name: fresh
      in: query
      description: >-
        Requests a linearizable read. The response reflects every change committed before the request arrived. A node
        without a quorum returns 503 `no_quorum`.
      schema: {type: string, enum: ['1']}
    AtLeast:
      name: Roundhouse-At-Least
      in: header
      description: >-
        The node waits up to 2 seconds until it has applied this log index, and otherwise returns 503 `behind`. Pass the
        last `Roundhouse-Index` that you received to read your own writes on any node.
      schema: {type: string, pattern: '^[0-9]{1,19}$'}
    IfMatch:
      name: If-Match
      in: header
      description: The session's ETag, as an alternative to the `version` field. If both are sent, they must be equal.
      schema: {type: string, pattern: '^"[0-9]{1,16}"$'}
    IfUnclaimed:
      name: If-Match
      in: header
      description: >-
        The session's ETag. If the request would claim the session, it fails unless the session still has this version.
        Without this header, the node uses the latest version that it knows. `*` has the same effect as omitting the
        header.
      schema: {type: string, pattern: '^"[0-9]{1,16}"$|^[*]$'}
    IfUnchanged:
      name: If-Match
      in: header
      description: >-
        The resource's ETag, or its `etag` field in double quotes. The request fails with 412 if the resource has
        changed since that version. `*` matches any version.
      schema: {type: string, pattern: '^"[0-9]{1,16}(-[0-9a-f]{1,16})?"$|^[*]$'}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: An ETag from an earlier response. The node returns 304 if the response body is unchanged.
      schema: {type: string, pattern: '^"[0-9]{1,16}-[0-9a-f]{1,16}"$'}
    ListedStatus:
      name: status
      in: query
      description: >-
        Which items to list. By default, projects and links that are active, and agents that are not deleted. A link
        also counts as archived or deleted if its project is.
      schema: {type: string, enum: [active, archived, deleted, all]}
    ConfirmDeletion:
      name: confirm
      in: query
      description: Unless this is true, the request fails with `needs_confirmation`.
      schema: {type: boolean}
    Things:
      name: limit
      in: query
      description: The maximum number of items to return.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
    Behind:
      name: cursor
      in: query
      description: The `next` value from the previous page.
      schema: {$ref: '#/components/schemas/ID'}
    CustomerKind:
      name: kind
      in: query
      description: >-
        Only include sessions of this kind of chat. In statistics, online time, `openNow` and `unassignedNow` are not
        split.
      schema: {$ref: '#/components/schemas/CustomerKind'}
    Zone:
      name: zone
      in: query
      description: >-
        The IANA time zone, such as `Asia/Kathmandu`, in which the response prints times and starts its days.
      schema: {type: string, default: UTC}
    CalendarRange:
      name: calendarRange
      in: query
      description: >-
        A whole calendar week, month or year in `zone`. Weeks start on Monday. It replaces the parameters for the start
        and end of the range, and cannot be combined with them.
      schema: {type: string, enum: [thisWeek, lastWeek, thisMonth, lastMonth, thisYear, lastYear]}
    CalendarZone:
      name: zone
      in: query
      description: The IANA time zone of `calendarRange`.
      schema: {type: string, default: UTC}
    IgnoreCase:
      name: ignoreCase
      in: query
      description: '`1` merges UTM values that differ only in letter case, under the most clicked spelling.'
      schema: {type: integer, minimum: 0, maximum: 1, default: 0}
    Touch:
      name: touch
      in: query
      description: Whether `outcomes` credits a customer's first or last link.
      schema: {type: string, enum: [first, last], default: last}
    AgentCredit:
      name: agentCredit
      in: query
      description: >-
        Whether the `agents` of `outcomes` credit the agent who served the customer, or the customer's dedicated agent
        when the outcome happened.
      schema: {type: string, enum: [serving, dedicated], default: serving}
    BOM:
      name: bom
      in: query
      description: '`1` starts a CSV response with a byte order mark, so that Excel reads it as UTF-8.'
      schema: {type: integer, minimum: 0, maximum: 1, default: 0}
    Ordinal:
      name: ordinal
      in: path
      required: true
      description: The `ordinal` of an item in the session's history.
      schema: {type: string, pattern: '^(0|[1-9][0-9]{0,17})$'}
    CheckWallets:
      name: checkWallets
      in: query
      description: >-
        With `true`, a new text that the project's wallet rule would keep from being sent fails with `text_blocked`.
      schema: {type: boolean, default: false}
    Key:
      name: Idempotency-Key
      in: header
      description: >-
        A unique key chosen by the client. Requests with the same key take effect at most once, on any node. Keys are
        kept for up to 24 hours.
      schema: {type: string, minLength: 1, maxLength: 128}

  responses:
    NotModified:
      description: The response body is unchanged since the ETag in `If-None-Match`.
      headers:
        Roundhouse-Index: {$ref: '#/components/headers/Index'}
        ETag: {$ref: '#/components/headers/SettingETag'}
    Malformed:
      description: The request is not valid HTTP (`malformed`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotSignedIn:
      description: The credentials are missing or invalid (`not_signed_in`, `wrong_password`, `sso_required`).
      headers: {WWW-Authenticate: {schema: {type: string}}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Forbidden:
      description: >-
        The caller lacks a permission (`forbidden`), the API token is not allowed to make this request (`needs_scope`),
        the session is assigned to another agent (`owned`), or the request came from another site (`cross_site`).
        Two-factor sign-in adds `enrolment_required`, `code_required`, `wrong_code`, `secret_unreadable`,
        `current_password_required`, `wrong_current_password` and `token_managed`. Company sign-in adds `sso_denied`,
        `sso_code_rejected`, `sso_invalid_token`, `sso_weak_sign_in`, `sso_no_account` and `sso_account_inactive`.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotFound:
      description: The resource does not exist or is not visible to the caller (`not_found`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Conflict:
      description: >-
        The request conflicts with the current state, and nothing was changed (`version_conflict`, `already_exists`,
        `wrong_state`, `not_head`, `refused`, `no_candidate`, `owned`, `other_bot`, `hook_off`, `needs_level`,
        `foreign_webhook`, `archived`, `deleted`, `not_archived`, `not_enrolled`, `two_factor_required`, `cancelled`,
        `bot_conflict`, `transaction_conflict`, `segment_outdated`, `chat_in_use`, `too_many_chats`, `sso_off`,
        `sso_wrong_address`, `sso_login_taken`, `sso_already_linked`, `sso_password_needed`, `last_emergency_admin`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    InvalidLink:
      description: The one-time link is unknown, expired, used or replaced (`invalid_link`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    SSOExpired:
      description: The attempt or proof (`sso_expired`), or the invitation (`invalid_link`), is no longer valid.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    SSOProvider:
      description: The OpenID Connect provider failed (`sso_unreachable`, `sso_misconfigured`). `detail` has the reason.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    PreconditionFailed:
      description: The resource has changed since the version in `If-Match` (`version_conflict`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    PreconditionRequired:
      description: The request has neither a `version` field nor an `If-Match` header (`version_missing`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TooLarge:
      description: The request body is too large (`too_large`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    HeadTooLarge:
      description: >-
        The URL or the headers are too long, for example because a caption has many entities (`target_too_long`,
        `head_too_large`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotJSON:
      description: The request's `Content-Type` is not `application/json` (`not_json`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotRaw:
      description: The request body is a form. Send the raw file instead (`not_raw`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Invalid:
      description: >-
        A field or parameter is invalid (`invalid`, `invalid_token`, `private_address`), the request must be confirmed
        (`needs_confirmation`, `confirm_text`), a moderation rule blocks the text (`text_blocked`), a menu cannot be
        published (`menu_incomplete`), or the file exceeds Telegram's 20 MB download limit (`file_too_large`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    UpgradeRequired:
      description: The request is not a supported WebSocket handshake (`upgrade_required`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    AccountLimit:
      description: The account has reached a per-account limit (`account_limit`). See docs/reference/limits.md.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TooManySignIns:
      description: There were too many failed sign-ins (`too_many_sign_ins`) or wrong codes (`too_many_codes`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Storage:
      description: The node cannot read its database (`storage`). Try another node.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Telegram:
      description: The Telegram Bot API rejected the call or could not be reached (`telegram`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TranslationBudget:
      description: The rest of today's budget does not cover the text (`translation_budget`).
      headers: {Retry-After: {schema: {type: string}}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TranslationFailed:
      description: >-
        The translation service failed, or its key cannot be decrypted (`translation_failed`). Only administrators get
        the details.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Unavailable:
      description: >-
        The node cannot serve the request now, and nothing was changed (`no_quorum`, `overloaded`, `not_ready`,
        `joining`, `behind`, `repairing`, `search_fails`, `reports_building`, `disk_full`, `disks_full`,
        `translation_busy`, `telegram_unreachable`). Retry later or on another node.
      headers: {Retry-After: {schema: {type: string}}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    JournalBeginsLater:
      description: >-
        The time range starts before this node's routing journal does, or before the project was created
        (`journal_begins_later`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    WhatIfInvalid:
      description: A field is invalid (`invalid`), or the time range contains too many log entries (`stretch_too_long`).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    WhatIfUnavailable:
      description: >-
        The node cannot read its routing journal (`journal_fails`), has too many simulations in progress (`overloaded`),
        or cannot serve requests now (`no_quorum`, `not_ready`, `joining`, `behind`, `repairing`).
      headers: {Retry-After: {schema: {type: string}}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    UnknownOutcome:
      description: >-
        The request timed out and may still take effect (`unknown_outcome`). Retry with the same `Idempotency-Key`, or
        check the current state with `fresh=1` before you retry.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}

  schemas:
    Problem:
      description: An error in the format of RFC 9457.
      type: object
      required: [type, title, status, code, detail, hint]
      properties:
        type: {type: string, format: uri-reference}
        title: {type: string}
        status: {type: integer, minimum: 400, maximum: 599}
        code:
          description: A stable, machine-readable error code. See docs/reference/error-codes.md.
          type: string
          enum:
            - account_limit
            - action_running
            - already_exists
            - archived
            - behind
            - bot_conflict
            - cancelled
            - cannot_reply
            - chat_in_use
            - code_required
            - confirm_text
            - cross_site
            - current_password_required
            - customer_blocked
            - customer_wrote
            - deleted
            - disk_full
            - disks_full
            - enrolment_required
            - file_too_large
            - forbidden
            - foreign_webhook
            - head_too_large
            - hook_off
            - import_interrupted
            - invalid
            - invalid_link
            - invalid_token
            - joining
            - journal_begins_later
            - journal_fails
            - last_emergency_admin
            - malformed
            - menu_incomplete
            - method_not_allowed
            - needs_confirmation
            - needs_level
            - needs_scope
            - no_candidate
            - no_quorum
            - not_answered
            - not_archived
            - not_enrolled
            - not_found
            - not_head
            - not_json
            - not_raw
            - not_ready
            - not_signed_in
            - not_supported
            - other_bot
            - overloaded
            - owned
            - private_address
            - range_not_satisfiable
            - refused
            - repairing
            - reports_building
            - search_fails
            - secret_unreadable
            - segment_outdated
            - sent_before_restore
            - sso_account_inactive
            - sso_already_linked
            - sso_code_rejected
            - sso_denied
            - sso_expired
            - sso_invalid_token
            - sso_login_taken
            - sso_misconfigured
            - sso_no_account
            - sso_off
            - sso_password_needed
            - sso_required
            - sso_unreachable
            - sso_weak_sign_in
            - sso_wrong_address
            - storage
            - stretch_too_long
            - target_too_long
            - telegram
            - telegram_unreachable
            - text_blocked
            - token_managed
            - too_large
            - too_many_chats
            - too_many_codes
            - too_many_sign_ins
            - transaction_conflict
            - translation_budget
            - translation_busy
            - translation_failed
            - translation_off
            - two_factor_required
            - unknown_outcome
            - unsubscribed_by_customer
            - upgrade_required
            - version_conflict
            - version_missing
            - wrong_code
            - wrong_current_password
            - wrong_password
            - wrong_state
        detail: {type: string, description: A human-readable explanation of what failed.}
        hint: {type: string, description: A human-readable suggestion for resolving the error.}
        field:
          description: >-
            The part of the request that is wrong: a path in the body such as `hours.closures[2].from`, a query
            parameter such as `limit`, or a header such as `If-Match`. A path starts with an index if the body is a
            list. If the check does not identify an element, the path ends at the list or omits the index. Absent if no
            single field is at fault.
          type: string
        line: {type: integer, description: The line of an imported file that is wrong.}
        value: {type: string, description: The start of the offending cell in that line.}
        columns: {type: array, items: {$ref: '#/components/schemas/ImportColumn'}}
        campaigns: {type: array, items: {$ref: '#/components/schemas/ImportCampaign'}}
        rule:
          description: |
            The kind of check that the request failed. Present for `invalid`, `invalid_token`, `private_address`,
            `stretch_too_long`, `confirm_text` and `text_blocked`. Later releases may add values.

            - `choice`: The value is not one of the allowed values.
            - `conflict`: The fields cannot be combined in this way.
            - `count`: A list or object has too few or too many elements.
            - `format`: The value is malformed, for example an ID, time, URL or JSON body.
            - `length`: A text or file is empty, too short or too long.
            - `limit`: The request would exceed a limit on stored or queued objects.
            - `moderation`: The text matches a moderation rule.
            - `order`: A start is not before its end.
            - `range`: A number or time is out of bounds.
            - `reference`: The value names something that does not exist or cannot be used here.
            - `required`: The field is missing.
            - `state`: The operation is not possible for this object or in its current state.
            - `type`: The value has the wrong JSON type.
            - `unique`: The value is repeated, reserved or already used.
            - `unknown`: The operation does not accept the field, and the request asked for strict handling.
          type: string
          enum: [choice, conflict, count, format, length, limit, moderation, order, range, reference, required, state,
            type, unique, unknown]
        moderation:
          $ref: '#/components/schemas/ModerationMatch'
          description: >-
            The moderation rule that the text matches. Present for `confirm_text` and `text_blocked`, unless a retried
            request was blocked by a rule that has changed since.
        obstacle:
          $ref: '#/components/schemas/ReplyObstacle'
          description: Present for `cannot_reply`.
        reasons:
          description: Why the agent is not eligible for the session. Present for `refused` and `needs_confirmation`.
          type: array
          items: {$ref: '#/components/schemas/Reason'}
        candidates:
          description: For `no_candidate`, the other members with the reasons against each, those who are present first.
          type: array
          items: {$ref: '#/components/schemas/Candidate'}
        pool:
          $ref: '#/components/schemas/Named'
          description: For `no_candidate`, the pool to which the session is restricted.
        owner:
          $ref: '#/components/schemas/Named'
          description: The session's assigned agent, if any. Present for `owned` and `version_conflict`.
        version:
          type: integer
          minimum: 0
          description: The current version of the resource. Present for `version_conflict`.
        retryAfter: {type: integer, description: "The seconds to wait. Present for `too_many_codes`, and for `telegram` after a rate limit."}
        account: {type: string, description: 'The company account whose sign-in was refused, if it is known.'}
        omittedClaim:
          type: string
          description: With `sso_no_account`, the claim that the provider left out as too large (group overage).
        changedBy:
          $ref: '#/components/schemas/Named'
          description: >-
            The agent who last changed the resource, if the audit log has the change. Present for `version_conflict`.
        changedAt:
          $ref: '#/components/schemas/Time'
          description: >-
            When the resource was last changed, if the audit log has the change. Present for `version_conflict`.

    ID: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
    Time: {type: string, format: date-time}
    Index:
      type: string
      pattern: '^[0-9]+$'
      description: >-
        A position in the cluster's replicated log. At the top level of a read response, `index` is the last entry that
        the node had applied.
    ETag:
      type: string
      pattern: '^[0-9]+$'
      description: The version of the resource. Send it in double quotes as `If-Match`.
    Next: {type: [string, 'null'], description: 'The cursor of the next page, or null on the last page.'}
    Limit: {type: integer, minimum: 0, maximum: 1000000, description: 0 means no limit.}
    Rate:
      type: integer
      minimum: 0
      maximum: 240
      description: The maximum number of new sessions per agent per minute. 0 means no limit.
    Presence:
      type: object
      required: [away]
      properties:
        away:
          type: boolean
          description: >-
            Set to true to stop receiving new sessions. The project's `assignOffline` setting can still assign sessions
            to an agent who is away.
    PresenceWord:
      type: string
      enum: [receiving, hidden, away, idle, offline]
      description: |
        An agent's availability:

        - `receiving`: The agent has the console open and can receive new sessions.
        - `hidden`: The console is connected, but each tab is stale or has been hidden for longer than
          `hiddenGraceSeconds`.
        - `away`: The console is connected, and the agent has set their status to away.
        - `idle`: The console is connected, but the agent did nothing while a customer waited `goneSeconds` for them.
          Any input in a console, action on a session, sign-in or change of the away status ends this.
        - `offline`: The agent has no console connected.
    Permission:
      type: string
      enum: [view, reply, transfer, manage, broadcast]
      description: |
        A member's permission in a project:

        - `view`: See all sessions.
        - `reply`: Receive, claim and reply to sessions. See unassigned sessions and the member's own sessions. With
          `dedicatedAgents`, also see the completed sessions of the customers whose dedicated agent the member is.
        - `transfer`: Transfer the member's own sessions.
        - `manage`: See and act on all sessions, change the project's settings and read its reports.
        - `broadcast`: Create and send broadcasts. `manage` does not include it; administrators need no entry.
    Mode:
      type: string
      enum: [roundRobin, onlineFirst, fairShare]
      description: >-
        How routing chooses among the eligible agents. `roundRobin` (the default) takes turns in member list order.
        `onlineFirst` uses the `balance` setting. `fairShare` shares new leads by each member's `weight` and time
        receiving. The mode also determines the default of `assignOffline`.
    Balance:
      type: string
      enum: [roundRobin, leastLoaded, random]
      description: >-
        How the `onlineFirst` mode chooses an agent: in turn (`roundRobin`, the default), by fewest open sessions
        (`leastLoaded`), or at random (`random`).
    BacklogSeconds:
      type: integer
      minimum: 0
      maximum: 86400
      description: >-
        In `fairShare` mode, the period for which each agent gets only their share of the leads that arrived while
        nobody was receiving; see docs/concepts/routing.md#the-backlog. 0 turns this off. Defaults to 1,800.
    HeadStart:
      type: integer
      minimum: 0
      maximum: 86400
      description: >-
        The seconds by which a session is queued as if it had waited longer; see docs/concepts/routing.md#head-starts.
        Responses omit 0.
    Scope:
      type: string
      enum: [allAgents, specifiedAgents]
      description: >-
        Which members routing considers: all members with the `reply` permission (`allAgents`, the default), or only
        those with `inScope` set (`specifiedAgents`).
    Claim:
      type: string
      enum: [any, head]
      description: >-
        Which unassigned session an agent can claim: any session (`any`, the default), or only the first session in the
        queue that the agent is eligible for (`head`).
    Named:
      type: object
      required: [id, name]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        status: {type: string, enum: [archived, deleted], description: Absent for anything in use.}
    Lifecycle:
      type: string
      enum: [active, archived, deleted]
      description: A deactivated agent is `archived`. A deleted agent has an empty login.
    MaybeNamed:
      oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]

    Move:
      type: object
      required: [ticket, from]
      properties:
        ticket: {type: string}
        from:
          type: string
          description: The origin that requested the ticket. The console takes it from `document.referrer`.
    Cancellation:
      type: object
      required: [isCancelled]
      properties:
        isCancelled: {type: boolean, description: False if the request had already taken effect.}
        id:
          type: string
          description: What the request created or changed, if it took effect. For a message, this is its outbox ID.
    MoveTicket:
      type: object
      required: [ticket, seconds, nodes]
      properties:
        ticket: {type: string}
        seconds: {type: integer, description: The number of seconds until the ticket expires.}
        nodes: {type: array, items: {type: string}, description: The public URLs of the other nodes.}
    SignIn:
      type: object
      required: [login, password]
      properties: {login: {type: string}, password: {type: string}, code: {$ref: '#/components/schemas/Code'}}
    Code:
      type: string
      description: >-
        A code from the authenticator app, or a recovery code, for an account with two-factor sign-in. Each works once.
    SignIns:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items:
          type: array
          items:
            type: object
            required: [id, current, createdAt, expiresAt, userAgent, address]
            properties:
              id: {$ref: '#/components/schemas/ID'}
              current: {type: boolean, description: Whether this sign-in made the request.}
              createdAt: {$ref: '#/components/schemas/Time'}
              expiresAt:
                $ref: '#/components/schemas/Time'
                description: An open console that uses the sign-in extends it, up to 7 days after `createdAt`.
              userAgent: {type: [string, 'null'], description: Up to 256 bytes. Null if created before release 0.2.0.}
              address: {type: [string, 'null'], description: The IP address at sign-in. Null like `userAgent`.}
        next: {$ref: '#/components/schemas/Next'}
    CustomerKind:
      description: Whether the customer writes to the bot, to a Business account or in a client group.
      type: string
      enum: [private, business, group]
    CustomerChat:
      description: The Business account or group in which the customer writes. Absent for a private chat, and after erasure.
      type: object
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        title: {type: string, description: 'The name of the account or group. In events, it requires `includeContent`.'}
        topic:
          description: The forum topic. Absent for General and for a group without topics.
          type: object
          required: [id]
          properties:
            id: {type: string, description: Telegram's ID of the topic.}
            name: {type: string, description: 'Empty if unknown. In events, it requires `includeContent`.'}
    CustomerTelegramID:
      description: The person's Telegram user ID, or a group's current chat ID, which is negative.
      type: string
    ChatTags:
      type: object
      required: [tags]
      properties:
        tags: {type: array, items: {type: string}, description: Names of the project's customer tags.}
    OwnTelegramAccount:
      type: object
      required: [account, projects]
      properties:
        account:
          type: [object, 'null']
          required: [telegramId, name, linkedAt]
          properties:
            telegramId: {$ref: '#/components/schemas/ID'}
            name: {type: string}
            username: {type: string}
            linkedAt: {$ref: '#/components/schemas/Time'}
        projects:
          description: The agent's active projects that have the setting `chats` on.
          type: array
          items:
            type: object
            required: [id, name, botName]
            properties:
              id: {$ref: '#/components/schemas/ID'}
              name: {type: string}
              botName: {type: string, description: The bot's username.}
    TelegramLinkRequest:
      type: object
      properties:
        project: {$ref: '#/components/schemas/ID', description: The project whose bot the link opens. Defaults to the first.}
    TelegramLink:
      type: object
      required: [url, expires]
      properties:
        url: {type: string}
        expires: {$ref: '#/components/schemas/Time'}
    Colleagues:
      type: object
      required: [index, items, next]
      properties:
        index: {type: string, description: The log index that the response includes.}
        items: {type: array, items: {$ref: '#/components/schemas/Colleague'}}
        next: {type: 'null'}
    Colleague:
      type: object
      required: [telegramId, name, source, since, isActive]
      properties:
        telegramId: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        username: {type: string}
        agent: {$ref: '#/components/schemas/ID', description: The agent who uses the account.}
        source: {type: string, enum: [linked, listed], description: Whether the agent linked it or a manager listed it.}
        since: {$ref: '#/components/schemas/Time'}
        isActive: {type: boolean, description: 'False if the agent has left the project, so that the person counts as a client.'}
    ColleagueChange:
      type: object
      properties:
        name: {type: string, maxLength: 512}
        username: {type: string, maxLength: 512}
        agent: {$ref: '#/components/schemas/ID', description: The member of the project who uses the account.}
    Push:
      type: object
      required: [available, publicKey, devices]
      properties:
        available: {type: boolean, description: Whether one of the agent's projects has `pushNotifications` on.}
        publicKey:
          type: [string, 'null']
          description: The cluster's VAPID key in base64url, for `applicationServerKey`. Never null if `available`.
        devices: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/PushDevice'}}
    PushRegistration:
      type: object
      description: >-
        The result of the browser's `PushSubscription.toJSON()`, with the agent's choices. A renewal keeps the choices
        that it omits. The endpoint and keys are stored encrypted and never returned.
      required: [endpoint, keys]
      properties:
        endpoint: {type: string, minLength: 1, maxLength: 2048, description: An `https` URL.}
        keys:
          type: object
          required: [p256dh, auth]
          properties:
            p256dh: {type: string, description: An uncompressed P-256 public key in base64url.}
            auth: {type: string, description: 16 bytes in base64url.}
        expirationTime: {type: [number, 'null'], description: Ignored.}
        name: {type: string, maxLength: 256, description: Up to 256 bytes. Empty by default.}
        showText: {type: boolean, description: Includes the customer's name and message. Defaults to false.}
        language: {type: string, enum: [en, zh], description: The language of notifications. Defaults to `en`.}
        replaces:
          type: string
          description: The browser's previous endpoint. That device passes on its choices and ends.
    PushDevice:
      type: object
      required: [id, name, showText, language, createdAt, expiresAt, lastResult, endpointHash]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        showText: {type: boolean}
        language: {type: string, enum: [en, zh]}
        createdAt: {$ref: '#/components/schemas/Time'}
        expiresAt: {$ref: '#/components/schemas/Time'}
        lastResult:
          type: [object, 'null']
          description: The last attempt. `delivered` means that the push service accepted it, not that it was shown.
          required: [at, outcome, status, error]
          properties:
            at: {$ref: '#/components/schemas/Time'}
            outcome: {type: string, enum: [delivered, failed]}
            status: {type: [integer, 'null'], description: The push service's HTTP status.}
            error: {type: [string, 'null']}
        endpointHash: {type: string, description: The SHA-256 of the endpoint in hexadecimal.}
    PushPayload:
      type: object
      description: What a device receives. Only with `showText` does it include up to 160 bytes each of name and message.
      required: [kind, sessionId, projectId, title, body, tag]
      properties:
        kind:
          type: string
          enum: [assigned, message, mention, overdue, undelivered, test, edited, woke, ratedPoor, phoneEnded,
            reassignSoon]
          description: |
            A project's managers get `overdue` when a customer has waited too long. Only in a project with
            `reassignWhenAway`, an away or idle agent gets `reassignSoon` before they lose a session. The other kinds
            are:

            - `undelivered`: A reply that the agent wrote, or one in their session, failed or may not have arrived.
            - `edited`: The customer edited a message in a session that the agent has.
            - `woke`: A snooze ended, and neither the agent nor the customer ended it.
            - `ratedPoor`: A session of a project that the agent manages got a poor rating.
            - `phoneEnded`: The agent is no longer available on their phone. `body` gives the reason.
        sessionId: {type: [string, 'null'], description: Null for `test` and `phoneEnded`.}
        projectId: {type: [string, 'null'], description: Null for `test` and `phoneEnded`.}
        title: {type: string, description: In the device's language.}
        body: {type: string, description: The project's name or the customer's message.}
        tag: {type: string, description: '`session-ID`, `phone` or `test`. A notification replaces one with the same tag.'}
    TwoFactorStatus:
      type: object
      required: [enabled, required, recoveryCodesLeft]
      properties:
        enabled: {type: boolean}
        required: {type: boolean}
        recoveryCodesLeft: {type: integer, minimum: 0}
    TwoFactorSecret:
      type: object
      required: [secret, uri, qr]
      properties:
        secret: {type: string, description: 160 bits in Base32.}
        uri: {type: string, description: The `otpauth://` URI for authenticator apps.}
        qr:
          type: array
          description: The rows of the URI's QR code, without a margin. `1` is a dark module.
          items: {type: string, pattern: '^[01]+$'}
    Enrolment:
      type: object
      required: [password, secret, code]
      properties:
        password: {type: string}
        secret: {type: string, description: 160 bits in Base32.}
        code: {type: string, description: The current code for `secret`.}
        currentCode:
          $ref: '#/components/schemas/Code'
          description: Needed to replace an authenticator app if the sign-in is more than 5 minutes old.
    Confirmation:
      type: object
      required: [password]
      properties:
        password: {type: string}
        code:
          $ref: '#/components/schemas/Code'
          description: Needed if the sign-in is more than 5 minutes old.
    RecoveryCodes:
      type: object
      required: [recoveryCodes]
      properties:
        recoveryCodes: {type: array, items: {type: string}, description: They cannot be retrieved again.}
    TwoFactorPolicyChange:
      type: object
      required: [required]
      properties:
        required: {type: boolean}
    TwoFactorPolicy:
      type: object
      required: [required, notEnrolled]
      properties:
        required: {type: boolean}
        notEnrolled: {type: integer, minimum: 0, description: The number of active accounts that can use a password and have no second factor.}
    SignInMethods:
      type: object
      required: [sso, passwords]
      properties:
        sso:
          description: Null while company sign-in is off.
          type: [object, 'null']
          required: [name]
          properties:
            name: {$ref: '#/components/schemas/SSOName'}
        passwords: {type: boolean, description: False if only emergency administrators can use a password.}
    SSOName: {type: string, maxLength: 64, description: 'The name on the sign-in button, up to 64 bytes. It may be empty.'}
    SSOReturnTo:
      description: The console page to open afterwards. It starts with `#/` and is printable ASCII.
      type: string
      pattern: '^#/'
      maxLength: 256
    SSOFresh:
      type: boolean
      description: Asks the provider for a new sign-in (`prompt=login`). An attempt that links an account always does.
    SSOConfirm:
      type: boolean
      description: Whether linking waits for `POST /api/v1/sign-in/sso/confirm`. Otherwise, finishing links at once.
    SSOConfirmation:
      type: object
      required: [proof]
      properties:
        proof: {type: string, description: The `link.proof` of the finished attempt.}
    SSOStart:
      type: object
      properties:
        fresh: {$ref: '#/components/schemas/SSOFresh'}
        confirm: {$ref: '#/components/schemas/SSOConfirm'}
        returnTo: {$ref: '#/components/schemas/SSOReturnTo'}
        invitation: {type: string, description: 'The token of an invitation link, whose account is to be linked.'}
        code:
          $ref: '#/components/schemas/Code'
          description: Needed only with the invitation of an account that has a second factor.
    SSOLink:
      allOf:
        - {$ref: '#/components/schemas/Confirmation'}
        - type: object
          properties:
            returnTo: {$ref: '#/components/schemas/SSOReturnTo'}
            confirm: {$ref: '#/components/schemas/SSOConfirm'}
    SSOTest:
      type: object
      required: [issuer, clientId]
      properties:
        issuer:
          type: string
          description: >-
            The issuer or discovery URL. It must use HTTPS, except on loopback. A query `?appid=` moves to `parameters`.
        clientId: {type: string}
        clientSecret:
          type: string
          description: Up to 512 bytes. It may be omitted while `issuer` and `clientId` are the stored ones.
        scopes:
          type: string
          description: >-
            Separated by spaces. The default is those of `openid profile email offline_access` that the provider lists.
        parameters:
          type: string
          description: >-
            Further query parameters for the provider's page, such as `access_type=offline&prompt=consent`.
            The ID token must confirm `acr_values` and `max_age`.
        fresh: {$ref: '#/components/schemas/SSOFresh'}
        returnTo: {$ref: '#/components/schemas/SSOReturnTo'}
    SSORedirect:
      type: object
      required: [url]
      properties:
        url: {type: string, description: The provider's page for the browser to open.}
    SSOReturn:
      description: The query parameters with which the provider sent the browser back.
      type: object
      required: [state]
      properties:
        state: {type: string}
        code: {type: string}
        error: {type: string}
        errorDescription: {type: string, description: The parameter `error_description`.}
        iss: {type: string}
    SSOResult:
      description: It has `test` after a test, `link` while a link awaits confirmation, and `agent` otherwise.
      type: object
      required: [returnTo]
      properties:
        returnTo: {$ref: '#/components/schemas/SSOReturnTo'}
        agent: {$ref: '#/components/schemas/Named'}
        link:
          type: object
          required: [name, account, login, proof]
          properties:
            name: {type: string, description: The person's name at the provider.}
            account: {type: string, description: 'Their email address, user name or subject there.'}
            login: {type: string, description: The login of the Roundhouse account.}
            proof: {type: string, description: For `POST /api/v1/sign-in/sso/confirm` within 15 minutes.}
        test:
          type: object
          required: [provider, subject, login, name, claims, warnings, currentClaims, refusal, proof]
          properties:
            provider: {$ref: '#/components/schemas/SSOProvider'}
            subject: {type: string, description: The person's `sub` claim.}
            login: {type: string, description: The login that a new account for this person would get.}
            name: {type: string}
            claims:
              description: The values that rules can match, by claim.
              type: object
              additionalProperties: {type: array, items: {type: string}}
            currentClaims:
              description: The names of the claims that a periodic check can read.
              type: array
              items: {type: string}
            refusal:
              description: The error that this person's sign-in would get with the present rules and links, or null.
              type: [object, 'null']
              required: [code, detail]
              properties:
                code: {type: string}
                detail: {type: string}
            warnings:
              description: Reasons why people could be refused, or keep their access for too long.
              type: array
              items:
                type: object
                required: [code, detail]
                properties:
                  code:
                    type: string
                    enum: [no_refresh_token, refresh_failed, refusal_unclear, no_current_claims, userinfo_failed,
                      group_overage, claims_differ]
                  detail: {type: string}
            proof: {type: string, description: For `PUT /api/v1/sso` by the same administrator within 15 minutes.}
    SSOProvider:
      type: object
      required: [issuer, clientId, scopes, parameters]
      properties:
        issuer: {type: string}
        clientId: {type: string}
        scopes: {type: string}
        parameters: {type: string}
    SSORules:
      description: >-
        Applied at each company sign-in and at each periodic check that can read the claim. A person whose claim has a
        rule's value gets its permissions, and an account if they have none. The permissions are removed when no rule
        gives them any more, whereas those given by hand stay. Rules need a `claim`, and never make administrators.
      type: array
      maxItems: 200
      items:
        type: object
        required: [value, project, permissions]
        properties:
          value: {type: string, maxLength: 256, description: Up to 256 bytes.}
          project: {$ref: '#/components/schemas/ID'}
          permissions: {type: array, items: {$ref: '#/components/schemas/Permission'}}
    SSOChange:
      type: object
      properties:
        proof: {type: string, description: 'From a test, whose provider then takes effect.'}
        name: {$ref: '#/components/schemas/SSOName'}
        passwords:
          type: boolean
          description: >-
            False needs an emergency administrator, and a caller who is one or is linked. It signs out the `unlinked`
            accounts, which then need an invitation.
        emergencyAdmins:
          description: Active administrators with a chosen password, which they can use while passwords are off.
          type: array
          maxItems: 10
          items: {$ref: '#/components/schemas/ID'}
        claim:
          type: string
          maxLength: 256
          description: The claim that rules match, up to 256 bytes. A nested one is written like `realm_access.roles`.
        rules: {$ref: '#/components/schemas/SSORules'}
    SSOSettings:
      type: object
      required: [provider, redirectUris, name, passwords, emergencyAdmins, claim, rules, linked, unlinked, unchecked,
        checkFailure]
      properties:
        provider:
          oneOf: [{$ref: '#/components/schemas/SSOProvider'}, {type: 'null'}]
          description: Null while company sign-in is off.
        redirectUris: {type: array, items: {type: string}, description: The URIs to register with the provider.}
        name: {$ref: '#/components/schemas/SSOName'}
        passwords: {type: boolean}
        emergencyAdmins: {type: array, items: {$ref: '#/components/schemas/ID'}}
        claim: {type: string}
        rules: {$ref: '#/components/schemas/SSORules'}
        linked: {type: integer, minimum: 0, description: The number of linked accounts.}
        unlinked:
          type: integer
          minimum: 0
          description: The number of active accounts that are neither linked nor emergency administrators.
        unchecked: {type: integer, minimum: 0, description: The number of active linked accounts without a refresh token.}
        checkFailure:
          description: Why accounts cannot be checked with the provider now, or null. Such a failure signs nobody out.
          type: [object, 'null']
          required: [since, detail]
          properties:
            since: {$ref: '#/components/schemas/Time'}
            detail: {type: string}
    OwnSSO:
      description: The caller's company sign-in. Absent while company sign-in is off.
      type: object
      required: [name, linked, hasPassword, mayUsePassword]
      properties:
        name: {$ref: '#/components/schemas/SSOName'}
        linked: {type: boolean}
        hasPassword: {type: boolean}
        mayUsePassword: {type: boolean}
    AgentSSO:
      description: The linked company account, if there is one. Only for administrators.
      type: object
      required: [subject, label, status]
      properties:
        subject: {type: string, description: The person's `sub` claim.}
        label: {type: string, description: Their email address or user name at the provider.}
        status:
          description: |
            - `checked`: The leader checks the account's refresh token every 5 minutes.
            - `unchecked`: The account has no refresh token.
            - `suspended`: The provider refused the person. The account is inactive until its next company sign-in.
          type: string
          enum: [checked, unchecked, suspended]
    Reply:
      type: object
      required: [text]
      properties:
        text:
          type: string
          minLength: 1
          maxLength: 65536
          description: >-
            The message as plain text, up to 65,536 bytes. Markup is not parsed; use `entities` for formatting.
        entities: {$ref: '#/components/schemas/Entities'}
        confirm:
          type: boolean
          description: Send the text even if it matches a moderation rule with the action `confirm`.
        replyTo:
          description: >-
            The ordinal of a message in this session to quote. Quoting a message that has not been sent yet fails with
            409 `wrong_state`. If the customer has deleted the quoted message, the reply is still sent. Ignored when
            editing a message.
          type: string
          pattern: '^[0-9]+$'
        original: {$ref: '#/components/schemas/Original'}
    TranslationLanguage:
      description: A language tag such as `de`, `pt-BR` or `zh-Hant`. Responses have it in lower case.
      type: string
      pattern: '^[A-Za-z]{2,3}(-[A-Za-z0-9]{2,4}){0,2}$'
    SourceLanguage:
      description: The language that the request named or the service detected, without a script or region. Null if it is unknown.
      type: [string, 'null']
    ChangedParts:
      description: The links, amounts, order numbers and addresses that the service lost, repeated or invented.
      type: array
      maxItems: 20
      items: {type: string}
    TranslationSettings:
      type: object
      required: [enabled, service, url, model, hasApiKey, dailyCharacters, usedCharacters, resetsAt]
      properties:
        enabled: {type: boolean}
        service: {type: string, enum: [openai, deepl, libretranslate]}
        url: {type: string, description: Empty if it is not set.}
        model: {type: string, description: Empty if it is not set.}
        hasApiKey: {type: boolean}
        dailyCharacters: {type: integer}
        usedCharacters: {type: integer, description: 'The characters charged on this UTC day, including calls in progress.'}
        resetsAt: {type: string, format: date-time, description: The end of this UTC day.}
        etag: {type: string, description: The version for `If-Match`.}
    TranslationSettingsChange:
      type: object
      properties:
        enabled: {type: boolean, description: Initially false.}
        service: {type: string, enum: [openai, deepl, libretranslate], description: Initially `openai`.}
        url:
          type: string
          maxLength: 1024
          description: >-
            The service's base URL. With an empty one, a DeepL key selects its own host. A loopback or private address
            fails with 422 `private_address` unless the node sets `hooks.allowPrivate`.
        model: {type: string, maxLength: 200, description: Only used for `openai`.}
        apiKey:
          type: string
          maxLength: 1024
          description: Stored encrypted and never returned. An empty string removes the key.
        dailyCharacters:
          type: integer
          minimum: 1
          maximum: 1000000000
          description: The most Unicode code points that all nodes translate in one UTC day. Initially 100,000.
    ReplyLanguage:
      description: >-
        The language for translated replies is `chosen`, or else `detected`, or else the session's `spokenLanguage`. A
        session has this once a language is detected or chosen.
      type: object
      required: [detected, chosen]
      properties:
        detected:
          description: >-
            The customer's language, judged by all translated messages and by `spokenLanguage`. In a session, it becomes
            null when `spokenLanguage` changes or a group's member is erased, until the next translation.
          type: [string, 'null']
        chosen: {type: [string, 'null'], description: "An agent's choice: a language tag, or `off` for no translation."}
    ReplyLanguageChange:
      type: object
      required: [language]
      properties:
        language:
          description: A language tag, `off` for no translation, or `auto` to follow the customer.
          type: string
          pattern: '^(auto|[A-Za-z]{2,3}(-[A-Za-z0-9]{2,4}){0,2})$'
    TranslationsRequest:
      type: object
      required: [languages, ordinals]
      properties:
        languages:
          description: The languages that the caller reads. Messages are translated into the first.
          type: array
          minItems: 1
          maxItems: 8
          items: {$ref: '#/components/schemas/TranslationLanguage'}
        ordinals: {type: array, minItems: 1, maxItems: 20, items: {type: string, pattern: '^(0|[1-9][0-9]{0,17})$'}}
        force:
          description: >-
            Translates and charges the messages even if they have a translation, which the new one replaces. It also
            translates messages of agents, the project and its bot. Their `translation` items have no text.
          type: boolean
        sourceLanguage:
          description: The language of the messages. Without it, the service detects the language.
          $ref: '#/components/schemas/TranslationLanguage'
        revealed:
          description: Those of `ordinals` that are hidden, and that the reader has chosen to see.
          type: array
          maxItems: 20
          items: {type: string, pattern: '^(0|[1-9][0-9]{0,17})$'}
    Translations:
      type: object
      required: [translations]
      properties:
        translations:
          type: array
          items:
            type: object
            required: [ordinal, state, language, sourceLanguage, text, changed, problem]
            properties:
              ordinal: {type: string}
              state:
                description: |
                  - `translated`: `text` is in `language`. That can be any of `languages`, if it was already stored.
                  - `readable`: The item is a `summary`, has no words of the customer, or is in one of `languages`.
                  - `pending`: Another request is translating it. Wait for the history item, or ask again.
                  - `hidden`: The message is hidden and not in `revealed`, so it was not sent to the service.
                  - `failed`: See `problem`.
                type: string
                enum: [translated, readable, pending, hidden, failed]
              language: {$ref: '#/components/schemas/TranslationLanguage'}
              sourceLanguage: {$ref: '#/components/schemas/SourceLanguage'}
              text: {type: [string, 'null'], description: Plain text.}
              changed: {$ref: '#/components/schemas/ChangedParts'}
              problem: {type: [string, 'null'], enum: [translation_budget, translation_busy, translation_failed, null]}
    TranslationDetails:
      description: >-
        The translation of a customer's text. In search results, the customer's own item has it if the words were found
        in the translation.
      type: object
      required: [of, language, sourceLanguage, changed]
      properties:
        of: {type: string, description: The ordinal of the customer's item.}
        language: {$ref: '#/components/schemas/TranslationLanguage'}
        sourceLanguage: {$ref: '#/components/schemas/SourceLanguage'}
        text: {type: string, description: 'Plain text. Absent if the customer wrote in `language`, and after an erasure.'}
        changed: {$ref: '#/components/schemas/ChangedParts'}
    Draft:
      type: object
      required: [text, language]
      properties:
        text: {type: string, minLength: 1, maxLength: 16384, description: 'Plain text of up to 16,384 bytes.'}
        language: {$ref: '#/components/schemas/TranslationLanguage'}
        sourceLanguage:
          description: The language of `text`. Without it, the service detects the language, which often fails for short texts.
          $ref: '#/components/schemas/TranslationLanguage'
        keep:
          description: Words and phrases that must not be translated, of up to 16,384 bytes in all.
          type: array
          maxItems: 200
          items: {type: string}
    DraftTranslation:
      type: object
      required: [text, language, sourceLanguage, changed]
      properties:
        text: {type: string, description: Plain text.}
        language: {$ref: '#/components/schemas/TranslationLanguage'}
        sourceLanguage: {$ref: '#/components/schemas/SourceLanguage'}
        changed: {$ref: '#/components/schemas/ChangedParts'}
        warning:
          description: >-
            Present if `text` is probably no translation. It is `unchanged` if it has the words of the draft, and
            `unrelated` if it repeats the model's instructions or is far too long.
          type: string
          enum: [unchanged, unrelated]
        kept: {type: array, items: {type: string}, description: 'The phrases of `keep`, and the filled-in values that were found.'}
    Original:
      description: >-
        The agent's own words, if `text` is their translation. They are stored and searchable, but neither moderated nor
        sent to the customer. A reply of several messages has them on the first. An edit has only the original that is
        sent with it. Translation need not be on.
      type: object
      required: [text, language]
      properties:
        text: {type: string, minLength: 1, maxLength: 65536}
        language: {$ref: '#/components/schemas/TranslationLanguage'}
    Versioned:
      description: Send either the `version` field or an `If-Match` header.
      type: object
      properties:
        version: {$ref: '#/components/schemas/Version'}
    VersionedAndSeen:
      description: Send either the `version` field or an `If-Match` header.
      type: object
      properties:
        version: {$ref: '#/components/schemas/Version'}
        seen: {$ref: '#/components/schemas/Seen'}
    Seen:
      description: >-
        The log index at which the caller last read the session's history. The request fails with 409 `customer_wrote`
        if the customer has written or edited a message since then. Without `seen`, it fails in the same way if the
        session is unanswered, unless the bot has it.
      type: string
      pattern: '^[0-9]{1,18}$'
    Version:
      description: >-
        The session's `version` as last seen by the caller. The request fails with `version_conflict` if the session's
        agent or state has changed since then.
      type: integer
      minimum: 0
      maximum: 9007199254740991
    Transfer:
      description: Needs `to` or `pool`. Send either the `version` field or an `If-Match` header.
      type: object
      properties:
        version: {$ref: '#/components/schemas/Version'}
        to:
          type: string
          pattern: '^([1-9][0-9]{0,17}|any)$'
          description: The ID of the receiving agent, or `any` to let the routing rules choose.
        pool:
          $ref: '#/components/schemas/ID'
          description: >-
            A pool with `acceptsTransfers`, to which the session is restricted until it is completed or transferred
            out of the pool. `to` must be `any` or absent.
        passCustomer:
          type: boolean
          description: >-
            If true, the agent named in `to` becomes the customer's dedicated agent. The project needs `dedicatedAgents`.
            If the customer has a dedicated agent, the caller must be that agent or a manager.
        remark: {type: string, maxLength: 4096, description: 'A team note about the transfer, up to 4,096 bytes.'}
        confirm:
          type: boolean
          description: >-
            Must be true if the receiving agent is not `receiving` or is at their open session limit. Otherwise the
            request fails with 422 `needs_confirmation`.
    Block:
      type: object
      required: [blocked]
      properties:
        blocked: {type: boolean}
        version:
          $ref: '#/components/schemas/Version'
          description: >-
            The version of the customer's open session. If provided, the request fails with 409 when that session has
            changed.
    Outbox:
      type: object
      required: [outbox]
      properties:
        outbox:
          $ref: '#/components/schemas/ID'
          description: The ID of the outgoing message. It matches the `outbox` field of the history item.
    Webhook:
      type: object
      properties:
        url:
          type: string
          maxLength: 1024
          description: >-
            The HTTP or HTTPS base URL at which Telegram reaches the cluster. The project's `webhookPath` is appended
            unless the URL already ends with it. Defaults to this node's public URL.
        ipAddress:
          type: string
          description: >-
            A public IPv4 address that Telegram uses instead of resolving the URL's host. If it is omitted, an unchanged
            URL keeps its fixed address. An empty string removes it. Needs feature level 8.
    Intake:
      type: string
      enum: [webhook, polling]
      description: >-
        How the bot's updates arrive. A project that is created without `webhookSecret` defaults to `polling`. Changing
        this setting never removes another program's webhook.
    WebhookSet:
      type: object
      required: [url, description]
      properties:
        url: {type: string, description: The registered URL.}
        description: {type: string, description: Telegram's confirmation message.}
    WebhookState:
      type: object
      required: [url, nodes, pending, lastError, lastErrorAt, problem, pointed, entrances, intake, foreign,
        missingUpdates, pollingError, syncPending, syncError, ipAddress, fallback]
      properties:
        ipAddress: {type: [string, 'null'], description: The address to which Telegram connects.}
        fallback:
          type: [object, 'null']
          description: Set from when long polling replaces a broken webhook until the webhook delivers again.
          required: [since, error, polling, retryAt]
          properties:
            since: {type: string, format: date-time, description: When Telegram's queue stopped draining.}
            error: {type: [string, 'null'], description: 'The last error, or null if Telegram has reported none.'}
            polling: {type: boolean, description: False while the webhook is being tried again.}
            retryAt: {type: [string, 'null'], format: date-time, description: 'The next attempt, or null during one.'}
        intake: {$ref: '#/components/schemas/Intake'}
        foreign: {type: boolean, description: Whether the bot has a webhook that is not known as the cluster's own.}
        missingUpdates:
          type: array
          items: {type: string}
          description: The update types that Roundhouse handles and the webhook's `allowed_updates` lacks.
        pollingError: {type: [string, 'null'], description: 'Why `getUpdates` fails, or null.'}
        syncPending:
          type: boolean
          description: Whether a change of `token`, `webhookSecret` or `intake` has yet to reach Telegram.
        syncError: {type: [string, 'null'], description: 'Why that change has failed so far, or null.'}
        url:
          type: [string, 'null']
          description: >-
            The URL registered with Telegram. Empty if no webhook is registered. Null if the call to Telegram failed.
        nodes:
          type: array
          items: {type: integer}
          description: >-
            The nodes whose public URL matches `url`. If no node matches, the cluster never replaces the URL
            automatically.
        pending: {type: [integer, 'null'], description: The number of updates queued at Telegram.}
        lastError: {type: [string, 'null'], description: Telegram's most recent delivery error.}
        lastErrorAt: {type: [string, 'null'], format: date-time}
        problem: {type: [string, 'null'], description: 'Why the call to Telegram failed, or null if it succeeded.'}
        pointed:
          oneOf: [{$ref: '#/components/schemas/WebhookPoint'}, {type: 'null'}]
          description: The last registration that the cluster recorded, or null if there is none.
        entrances:
          type: array
          description: The public URL of each node.
          items:
            type: object
            required: [node, url]
            properties: {node: {type: integer}, url: {type: string}}
    BotTest:
      type: object
      description: A round trip through Telegram with a project's bot. It contains no secret and no personal data.
      required: [id, state, startedAt, deadline, steps, failure, report]
      properties:
        id: {type: string}
        state: {type: string, enum: [running, passed, failed]}
        startedAt: {type: string, format: date-time}
        deadline: {type: [string, 'null'], format: date-time, description: When the running step times out.}
        steps:
          type: array
          description: Every step, in order. Those after a failed one are skipped.
          items:
            type: object
            required: [name, state, milliseconds]
            properties:
              name: {type: string, enum: [connection, start, text, picture, edit, delete, download, button, press]}
              state: {type: string, enum: [pending, running, passed, failed, skipped]}
              milliseconds:
                type: [integer, 'null']
                description: How long the step took. For `start` and `press`, this includes the wait for the person.
        failure:
          type: [object, 'null']
          required: [cause, text, detail]
          properties:
            cause:
              type: string
              enum: [tokenRejected, otherBot, unreachable, rateLimited, refused, downloadFailed, otherPoller,
                otherWebhook, noWebhook, webhookFailing, missingUpdates, notOpened, notPressed, interrupted, frozen]
            text: {type: string, description: The cause and its remedy in English.}
            detail: {type: [string, 'null'], description: Telegram's description or the network error.}
        report: {type: string, description: The result as plain text for a bug report.}
    WebhookPoint:
      type: object
      required: [url, node, gone, by, at, confirmed, ipAddress]
      properties:
        url: {type: string}
        ipAddress: {type: [string, 'null'], description: 'The fixed address, or null if Telegram uses DNS.'}
        node: {type: [integer, 'null'], description: 'The node whose public URL was registered, if any.'}
        gone: {type: [integer, 'null'], description: 'The unreachable node that caused an automatic failover, or null.'}
        by:
          $ref: '#/components/schemas/MaybeNamed'
          description: >-
            The agent who registered the webhook. Null after an automatic failover. If `gone` is null too, the cluster
            found the webhook already registered.
        at: {type: string, format: date-time}
        confirmed: {type: boolean, description: Whether Telegram has confirmed the registration.}

    LostSession:
      type: object
      required: [session, reason, index, at]
      properties:
        session: {$ref: '#/components/schemas/ID'}
        reason:
          description: The limit that ran out; see `AssignmentReason`, which reports `idle` as `away`.
          type: string
          enum: [unanswered, overdue, gone, away, idle, unopened]
        index: {$ref: '#/components/schemas/Index'}
        at: {$ref: '#/components/schemas/Time'}
    Me:
      type: object
      required: [agent, projects, nodes, node, index]
      properties:
        agent:
          type: object
          required: [id, login, name, isAdmin, away, presence]
          properties:
            id: {$ref: '#/components/schemas/ID'}
            login: {type: string}
            name: {type: string}
            isAdmin: {type: boolean}
            away: {type: boolean}
            presence: {$ref: '#/components/schemas/PresenceWord'}
            phoneUntil: {$ref: '#/components/schemas/PhoneUntil'}
            mentions:
              type: array
              items: {$ref: '#/components/schemas/ID'}
              description: The IDs of the caller's unread mentions, newest first. Absent if there are none.
            lostSessions:
              type: array
              items: {$ref: '#/components/schemas/LostSession'}
              description: >-
                The last 20 sessions that timers took from the caller within 14 days, oldest first, except those that
                returned to them. Absent if there are none. The caller's own `agent` events have this field too.
        projects: {type: array, items: {$ref: '#/components/schemas/OwnProject'}}
        nodes:
          type: array
          items: {type: string}
          description: The public URLs of all nodes, starting with the responding node.
        node: {type: string, description: The ID of the responding node.}
        index: {$ref: '#/components/schemas/Index'}
        sso: {$ref: '#/components/schemas/OwnSSO'}
        hasLocalFiles:
          type: boolean
          description: Whether the node reads files from a Bot API server in local mode, without the 20 MB limit.
        isRehearsal:
          type: boolean
          description: True if the cluster was restored as a rehearsal and contacts no outside service. Otherwise absent.
        maxCannedReplies:
          type: integer
          description: How many canned replies of its own the account may keep.
        manual:
          type: string
          description: The path at which the node serves the manual. Absent if it has no manual of its version.
        preferences:
          type: object
          additionalProperties: {type: string}
          description: The account's console preferences. Absent for an API token.

    Preferences:
      type: object
      required: [preferences]
      properties:
        preferences:
          type: object
          maxProperties: 64
          additionalProperties: {type: string, maxLength: 64}
          description: Values by name. An account has at most 64. A name or a value has at most 64 bytes.

    PersonalReplyBody:
      type: object
      required: [name, text]
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 64
          description: A name that is unique in the account, up to 64 bytes.
        text:
          type: string
          minLength: 1
          maxLength: 4096
          description: A template of up to 4,096 bytes, with the placeholders of a project's canned replies.

    PersonalReply:
      type: object
      required: [id, name, text]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        text: {type: string}

    PersonalReplies:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/PersonalReply'}}
        next: {$ref: '#/components/schemas/Next'}

    PhoneUntil:
      type: string
      format: date-time
      description: Present while the agent is available on their phone. The end of that period.

    OwnStatus:
      type: object
      required: [open, openLimit, projects]
      properties:
        open: {type: integer, description: The caller's sessions in all projects that count towards `openLimit`.}
        openLimit: {type: integer, description: The account's limit of open sessions. 0 is unlimited.}
        phone:
          type: object
          description: Present if a project lets the caller be available on their phone.
          required: [maxSeconds, hasDevice]
          properties:
            maxSeconds: {type: integer, description: The longest period that one of the caller's projects allows.}
            hasDevice: {type: boolean, description: Whether the caller has a push device.}
            stoppedAt: {type: string, format: date-time, description: When unopened sessions ended the last period.}
        projects:
          type: array
          items:
            type: object
            required: [id, reasons, assignsOffline]
            properties:
              id: {$ref: '#/components/schemas/ID'}
              reasons:
                type: array
                items: {type: string}
                description: >-
                  Why a new session without a pool would not be assigned to the caller: codes of `Reason`, `claimOnly`
                  or `outsideHours`. Empty if the caller is eligible.
              assignsOffline:
                type: boolean
                description: Whether the project assigns sessions to absent agents when no agent is online.
              open: {type: integer, description: With `atCapacity`. The open sessions that count towards the limit.}
              openLimit: {type: integer, description: With `atCapacity`. The limit of the account or the project.}
              rateLimitedUntil: {type: string, format: date-time, description: With `rateLimited`.}
              opensAt: {type: string, format: date-time, description: With `outsideHours`. Absent if no opening is known.}
              phoneUntil: {$ref: '#/components/schemas/PhoneUntil'}

    OptionalFeature:
      type: string
      enum: [customers, broadcasts, menu, ratings, translation, revenue, botProgram, chats]

    OwnProject:
      type: object
      description: A project in which the caller has at least one permission.
      required: [id, name, botUsername, mode, permissions, members, tags]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        botUsername: {type: string}
        status: {$ref: '#/components/schemas/Lifecycle'}
        mode: {$ref: '#/components/schemas/Mode'}
        permissions:
          type: array
          items: {$ref: '#/components/schemas/Permission'}
          description: The caller's permissions in the project.
        tags: {type: array, items: {type: string}, description: The tags available for the project's sessions.}
        hasBot: {type: boolean, description: Present and true while `botProgram` is enabled.}
        hasRatings: {type: boolean, description: Present and true while `ratings` is enabled.}
        dedicatedAgents: {type: boolean, description: Present and true while the setting `dedicatedAgents` is on.}
        hasChats: {type: boolean, description: 'Present and true if `chats` has a kind turned on, or the project has an account or group.'}
        chatRequests: {type: integer, description: 'The accounts and groups that wait for approval. Only for managers, and absent if there are none.'}
        botProblems:
          type: array
          items: {$ref: '#/components/schemas/BotProblem'}
          description: Why the bot cannot receive or send. Absent while it can.
        visibleFeatures:
          type: object
          description: >-
            The console lists an optional feature that is in any of these arrays.
          required: [turnedOn, inUse, permitted]
          properties:
            turnedOn:
              type: array
              items: {$ref: '#/components/schemas/OptionalFeature'}
              description: The project's `features` setting.
            inUse:
              type: array
              items: {$ref: '#/components/schemas/OptionalFeature'}
              description: The features for which the project has settings or data.
            permitted:
              type: array
              items: {$ref: '#/components/schemas/OptionalFeature'}
              description: The features for which a member was given a permission. Being an administrator does not count.
        translation: {type: boolean, description: Present and true while translation is enabled and the project is active.}
        customerSchemaRevision:
          type: string
          description: Present if the project has customer fields or tags. Reload them when the value changes.
        outcomeTypesRevision:
          type: string
          description: Present if the project has outcome types. Reload them when the value changes.
        replyTargetRevision:
          type: string
          description: >-
            Present if the project has a reply target. When the value changes, the `replyDueAt` of any session may have
            changed without a `session` event.
        members:
          type: array
          items:
            type: object
            required: [id, name, presence]
            properties:
              id: {$ref: '#/components/schemas/ID'}
              name: {type: string}
              presence: {$ref: '#/components/schemas/PresenceWord'}
              phoneUntil: {$ref: '#/components/schemas/PhoneUntil'}

    Source:
      type: [object, 'null']
      description: The magic link that a customer came from, or null if there is none.
      required: [link, name, status]
      properties:
        link: {type: string, description: The ID of the link.}
        name: {type: string, description: The name of the link. Empty if `status` is `foreignToken`.}
        linkStatus: {type: string, enum: [archived, deleted], description: Absent while the link is in use.}
        status:
          type: string
          enum: [click, pending, shared, foreignToken]
          description: |
            How the customer's start token relates to a click:

            - `click`: The token belongs to a recorded click.
            - `pending`: The token is valid, but its click has not been recorded yet.
            - `shared`: Another Telegram user used the same token first.
            - `foreignToken`: The token belongs to another project and has no effect on routing.
    LastMessage:
      description: >-
        The last message, with its edits. A customer's edit after the last reply takes that reply's place.
      type: [object, 'null']
      required: [text, kind, at, from]
      properties:
        text: {type: string, description: "The start of the message: whole characters, 160 bytes at most."}
        kind:
          type: string
          description: >-
            The message type, such as `text` or `photo`. If the customer's message matches a moderation rule with
            the action `confirm`, or the bot program has deleted it, the type is `withheld` and `text` is empty. For
            an agent's message that was deleted or withdrawn, and a deleted message of a Business chat, it is `deleted`.
        at: {$ref: '#/components/schemas/Time'}
        from: {type: string, enum: [customer, agent, bot]}
        summary: {type: boolean, description: True if `text` is a summary that Roundhouse wrote.}
        forwarded: {type: boolean, description: True if the customer forwarded the message.}
        author:
          type: string
          description: The name of the client in a group, or of staff who wrote in Telegram, whose `from` is `agent`.
    NewNotice:
      type: object
      required: [text]
      properties:
        text:
          type: string
          minLength: 1
          maxLength: 65536
          description: >-
            The message as plain text, up to 65,536 bytes. Markup is not parsed; use `entities` for formatting.
        entities: {$ref: '#/components/schemas/Entities'}
        confirm:
          type: boolean
          description: Send the text even if it matches a moderation rule with the action `confirm`.
    NewSuggestion:
      type: object
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 16384, description: 'Plain text, up to 16,384 bytes.'}
        seen:
          type: string
          pattern: '^[0-9]+$'
          description: >-
            The log index at which the caller read the session's history; the present if omitted. If the customer has
            written since, the suggestion is stored as outdated. If the current suggestion is also based on a later
            read, the request fails with 409 `customer_wrote` instead.
    SuggestionCreated:
      type: object
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/ID'}
    Suggestion:
      description: >-
        A draft that a program offers to the agent. It stays until another replaces it, a person answers, or the session
        is completed or returned to the bot.
      type: object
      required: [id, text, agent, isOutdated]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        text: {type: string}
        agent: {$ref: '#/components/schemas/Named', description: The account that suggested it.}
        isOutdated: {type: boolean, description: Whether the customer has written or edited a message since.}
    Session:
      description: A conversation between one customer and one project.
      type: object
      required: [id, project, state, version, owner, customer, source, firstSource, openedAt, waitingSince, lastMessage, unread,
        canClaim, isAlerted, pool, spokenLanguage, tags, previous]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        state: {type: string, enum: [unassigned, assigned, completed, bot]}
        version:
          type: integer
          minimum: 0
          description: Increases when the session's agent or state changes. New messages alone do not change it.
        owner:
          $ref: '#/components/schemas/MaybeNamed'
          description: The assigned agent. Null unless `state` is `assigned`.
        chat: {$ref: '#/components/schemas/CustomerChat'}
        customer:
          type: object
          required: [id, kind, name, username, language, isBlocked, unreachable, isBarred, firstSource, lastSource]
          properties:
            id:
              type: string
              description: >-
                The customer's key in the API. In a private chat it is their Telegram user ID. In a Business chat or a
                group it is a number that Telegram does not know. After erasure it is a negative pseudonym.
            kind: {$ref: '#/components/schemas/CustomerKind'}
            telegramId: {$ref: '#/components/schemas/CustomerTelegramID', description: Absent after erasure.}
            name: {type: string}
            username: {type: string}
            language: {type: string, description: The language reported by Telegram.}
            isBlocked: {type: boolean, description: Whether the customer has blocked the bot.}
            unreachable:
              description: >-
                Why Telegram cannot deliver messages to the customer, or null if no problem is known. The values are
                described under `failureCode` in `HistoryItem`. The field is cleared when the customer writes again. A
                successful delivery also clears `chatNotFound` and `notAllowed`. `blockedBot` and `deactivated` complete
                an unassigned session.
              type: [string, 'null']
              enum: [blockedBot, deactivated, chatNotFound, notAllowed, null]
            isBarred: {type: boolean, description: Whether the team has blocked the customer.}
            isUnsubscribed:
              type: boolean
              description: True if the customer is unsubscribed from broadcasts, otherwise absent.
            unsubscribedBy:
              type: string
              enum: [customer, staff, import]
              description: Who unsubscribed the customer; absent if the customer is subscribed.
            firstSource:
              $ref: '#/components/schemas/Source'
              description: The customer's first link across this session and all earlier ones.
            lastSource:
              $ref: '#/components/schemas/Source'
              description: >-
                The customer's last link across this session and all earlier ones. A new session prefers the last
                earlier link that was clicked within the attribution window.
        source: {$ref: '#/components/schemas/Source', description: The last link that led to this session.}
        firstSource: {$ref: '#/components/schemas/Source', description: The first link that led to this session.}
        openedAt: {$ref: '#/components/schemas/Time'}
        waitingSince:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: >-
            The time that determines the session's position in the queue. Null unless `state` is `unassigned`.
        lastMessage: {$ref: '#/components/schemas/LastMessage'}
        unread:
          type: integer
          minimum: 0
          description: The number of unanswered customer messages. An edit in an answered session counts as one.
        unansweredSince:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: When the oldest unanswered message arrived. Null if the session is answered, snoozed or completed.
        replyDueAt:
          $ref: '#/components/schemas/Time'
          description: When the project's reply target runs out. Present only while it runs.
        isOverdue: {type: boolean, description: Present and true if the customer still waits after the reply target ran out.}
        overdueIndex:
          $ref: '#/components/schemas/Index'
          description: Present with `isOverdue`. The log index of the miss, which tells one miss from the next.
        editedAt:
          $ref: '#/components/schemas/Time'
          description: When the customer last edited a message. Absent once an agent has answered.
        lastOwner:
          $ref: '#/components/schemas/Named'
          description: >-
            The session's last agent. Present only if the customer edited a message after its completion and before
            feature level 8, from which such an edit reopens the session.
        canClaim: {type: boolean, description: Whether the caller can claim the session now.}
        isAlerted:
          type: boolean
          description: >-
            Whether the customer waited too long for an agent and the session could not move, or, in a project without a
            reply target, has waited an hour while agents were present. A reply clears the alert. Before that hour is
            over, so does a claim or a transfer.
        awaitsFirstAnswer:
          type: boolean
          description: >-
            Present and true while no person has answered since the customer opened or reopened the session, or every
            answer failed or was deleted. Such a session cannot be snoozed.
        pool:
          $ref: '#/components/schemas/MaybeNamed'
          description: The pool to which the session is restricted, or null.
        headStartSeconds:
          $ref: '#/components/schemas/HeadStart'
          description: The queue is ordered by `waitingSince` minus these seconds, and then by ID. Absent if 0.
        replyLanguage: {$ref: '#/components/schemas/ReplyLanguage'}
        spokenLanguage:
          type: string
          description: >-
            The language used for routing. In order of precedence, it comes from a handover, the customer's choice in a
            menu, the matching link rule, the first 8 characters of the click's `lang` parameter, the link's `language`,
            or Telegram. Later changes to the customer's Telegram language do not affect it.
        tags: {type: array, items: {type: string}}
        botOnly: {type: boolean, description: Present and true if it began with the bot and never reached a person.}
        sending: {$ref: '#/components/schemas/Sending'}
        updatedAt:
          $ref: '#/components/schemas/Time'
          description: When the session or its history last changed.
        completedAt:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: When the session was completed. Null while it is open.
        suggestion: {$ref: '#/components/schemas/Suggestion'}
        undelivered:
          description: >-
            Present while replies of agents are `failed` or `uncertain` and await a decision, in any state of the
            session. A reply leaves it when it is resent, dismissed, withdrawn or confirmed.
          type: object
          required: [messages, index, author]
          properties:
            messages: {type: array, items: {$ref: '#/components/schemas/ID'}, description: Their `outbox` IDs.}
            index: {type: string, description: 'The log index of the latest failure, or of the later end of the session.'}
            author: {$ref: '#/components/schemas/Named', description: The author of the reply that failed last.}
            agent:
              $ref: '#/components/schemas/Named'
              description: The session's agent, or its last one if it is completed or with the bot. Absent in the queue.
        profileRevision:
          type: string
          description: The `revision` of the customer's profile. Present only in their latest session, if they have one.
        snoozedUntil: {type: string, format: date-time, description: Present while the session is snoozed.}
        isUnopened:
          type: boolean
          description: >-
            Present and true until its agent opens a session that they got on their phone, or a reminder. A session is
            a reminder after its snooze ended by its time, by a manager, or because the session left its agent. So is an
            answered session that was transferred to an absent colleague.
        openDueAt:
          type: string
          format: date-time
          description: >-
            When an unopened session on a phone is routed again. Absent if `phoneOpenSeconds` is 0, or while the timers
            pause.
        reassignAt:
          type: string
          format: date-time
          description: >-
            When the session moves to a colleague unless its agent returns. Present once an agent who is away or
            inactive has been warned, except while the timers pause.
        wokeAt:
          type: string
          format: date-time
          description: >-
            When the session woke, unless its own agent woke it. Absent again after a reply, a snooze or completion.
        previous:
          description: >-
            The ID of the customer's previous session. Null if there is none, or if it was erased.
          oneOf: [{$ref: '#/components/schemas/ID'}, {type: 'null'}]
        decision:
          $ref: '#/components/schemas/Decision'
          description: The latest routing decision. Present only when you retrieve a single session.
        blockers:
          type: array
          items: {$ref: '#/components/schemas/Candidate'}
          description: >-
            Each member with the reasons that currently make them ineligible. Present only when you retrieve a single
            unassigned session.
        releases:
          type: array
          items: {$ref: '#/components/schemas/Release'}
          description: >-
            Changes that would each be enough to get the session assigned. Sessions that have waited longer may be
            assigned first. Present only together with `blockers`.
        triedAll:
          type: boolean
          description: >-
            False if `releases` may be incomplete. The node evaluates at most 64 changes: project settings first, then
            future times, then members in list order.
        waiting:
          description: The state of the project and its queue. Present only together with `blockers`.
          type: object
          required: [claimOnly, closed, ahead, assignable]
          properties:
            claimOnly: {type: boolean, description: Whether the project leaves sessions to be claimed.}
            closed: {type: boolean, description: Whether the project is outside its business hours and holds sessions.}
            opensAt: {$ref: '#/components/schemas/Time', description: When a closed project opens. Absent if unknown.}
            ahead: {type: integer, maximum: 100, description: "The sessions ahead in the queue, counted up to 100."}
            assignable: {type: boolean, description: Whether an agent is available and the queue is being assigned.}
            backlogUntil:
              $ref: '#/components/schemas/Time'
              description: When the backlog is released. Present only if the session is in a backlog whose period runs.
    CustomerContext:
      type: object
      required: [utm, earlier, hasMore]
      properties:
        utm:
          description: The UTM values of the click behind the session's `source`. Null unless it is the customer's own.
          type: [object, 'null']
          properties:
            source: {type: string}
            medium: {type: string}
            campaign: {type: string}
            term: {type: string}
            content: {type: string}
        earlier:
          description: The customer's earlier sessions, newest first.
          type: array
          maxItems: 20
          items:
            type: object
            required: [id, openedAt, agent, lastMessage, canOpen]
            properties:
              id: {$ref: '#/components/schemas/ID'}
              openedAt: {$ref: '#/components/schemas/Time'}
              agent: {$ref: '#/components/schemas/MaybeNamed', description: The session's last agent.}
              lastMessage: {$ref: '#/components/schemas/LastMessage'}
              canOpen:
                type: boolean
                description: False if the caller can read the session's history only with the parameter `from`.
        hasMore: {type: boolean, description: Whether the customer has more sessions than are listed.}
    CustomerSummary:
      type: object
      required: [user, isBarred, session]
      properties:
        user: {$ref: '#/components/schemas/ID'}
        isBarred: {type: boolean, description: Whether the team has blocked the user.}
        session:
          description: The customer's latest session, or null if there is none.
          oneOf: [{$ref: '#/components/schemas/Session'}, {type: 'null'}]
    Release:
      description: One change that would allow an unassigned session to be assigned.
      type: object
      required: [code, text]
      properties:
        code:
          description: |
            The required change:

            - `openLimit`, `newPerMinute`: Raise that limit of `agent` to `limit`.
            - `notAway`, `pageVisible`, `online`: `agent` clears their away status, shows the console tab or comes
              online.
            - `activated`, `mayReply`: Activate the account of `agent`, or grant them the `reply` permission.
            - `inScope`, `inPool`: Add `agent` to the agent scope or to the session's pool.
            - `projectOpenLimit`, `projectNewPerMinute`, `seats`: Set that project limit to `limit`, where 0 means no
              limit.
            - `assignedOffline`: Set `assignOffline` to assign immediately.
            - `assigned`: Turn off `claimOnly`.
            - `routedOutsideHours`: Route sessions outside business hours.
            - `time`: Wait until the time in `until`.
          type: string
          enum: [openLimit, newPerMinute, notAway, pageVisible, online, activated, mayReply, inScope, inPool,
            projectOpenLimit, projectNewPerMinute, seats, assignedOffline, assigned, routedOutsideHours, time]
        text: {type: string, description: A human-readable description of the change.}
        agent: {$ref: '#/components/schemas/Named'}
        limit: {type: integer}
        until: {$ref: '#/components/schemas/Time'}
    Sessions:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Session'}}
        next: {$ref: '#/components/schemas/Next'}
    ReplyObstacle:
      description: |
        Why a message cannot go to a Business account's customer or a group:

        - `switchedOff`: The project's setting for this kind of chat is off.
        - `notApproved`: The chat's approval was revoked.
        - `disconnected`: The account's owner disconnected the bot.
        - `noReplyRight`, `noDeleteRight`: The owner has not allowed the bot to reply, or to delete its messages.
        - `windowClosed`: The customer has not written to the account for 24 hours.
        - `paused`: Telegram refused a message, because the owner paused the bot in this chat or excluded the chat.
        - `botRemoved`: The bot is no longer in the group.
        - `cannotWrite`: The group does not allow the bot to write, or to send this kind of file.
        - `topicClosed`, `topicDeleted`: The forum topic is closed or was deleted.
        - `groupUpgraded`: The message to edit or delete was delivered before the group became a supergroup.
      type: string
      enum: [switchedOff, notApproved, disconnected, noReplyRight, noDeleteRight, windowClosed, paused, botRemoved,
        cannotWrite, topicClosed, topicDeleted, groupUpgraded]
    Sending:
      description: Whether and how agents can write to the customer. Only in Business accounts and groups.
      type: object
      required: [canReply, canDelete]
      properties:
        canReply:
          type: boolean
          description: If false, replies, files, edits and resends fail with 409 `cannot_reply`.
        canDelete: {type: boolean, description: Whether replies that were sent can be deleted.}
        obstacle:
          description: >-
            What prevents a reply. With `paused` and `cannotWrite`, `canReply` stays true, because Telegram may not
            announce their end. A delivered reply or a customer's message clears them.
          type: object
          required: [code, text, advice]
          properties:
            code: {$ref: '#/components/schemas/ReplyObstacle'}
            text: {type: string, description: A human-readable explanation.}
            advice: {type: string, description: A human-readable suggestion.}
        account:
          description: The Business account from which replies are sent.
          type: object
          required: [name, username]
          properties:
            name: {type: string}
            username: {type: string, description: Empty if the account has none.}
        windowClosesAt:
          $ref: '#/components/schemas/Time'
          description: 24 hours after the customer's last message to the account. No event announces this moment.
        marksRead: {type: boolean, description: 'True if `POST /sessions/{id}/read` has an effect, otherwise absent.'}
        isSigned: {type: boolean, description: "True if replies begin with the agent's name, otherwise absent."}
        waitsUntil:
          $ref: '#/components/schemas/Time'
          description: Present while Telegram's rate limit for this chat holds back replies. The next try is at this time.
    Reason:
      description: A reason why an agent is not eligible for a session.
      type: object
      required: [code, text]
      properties:
        code:
          description: >-
            One of the reasons in docs/concepts/routing.md#eligibility. `onPhone` comes with `offline` or
            `notReceiving`, and the agent is then eligible if no colleague at a console is.
          type: string
          enum: [deactivated, cannotReply, overSeat, notInScope, linkRestricted, atCapacity, rateLimited, excluded,
            unopened, backlogShare, away, idle, notReceiving, offline, neverSignedIn, onPhone]
        text: {type: string, description: A human-readable explanation.}
        count: {type: integer, description: "Open sessions for `atCapacity`, or new sessions for `rateLimited`."}
        limit: {type: integer, description: "The limit for `atCapacity` and `rateLimited`, or the seats for `overSeat`."}
        since: {$ref: '#/components/schemas/Time', description: When `notReceiving` or `offline` began.}
        until: {$ref: '#/components/schemas/Time', description: When `rateLimited` or `excluded` ends.}
    Candidate:
      description: A project member as evaluated for one session.
      type: object
      required: [agent, reasons, chosen]
      properties:
        agent: {$ref: '#/components/schemas/Named'}
        reasons:
          type: array
          items: {$ref: '#/components/schemas/Reason'}
          description: Why the agent is not eligible. Empty for an eligible agent.
        chosen: {type: boolean}
    Decision:
      description: A routing decision, with the evaluation of every member.
      type: object
      required: [index, at, cause, mode, chosen, override, candidates]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        at: {$ref: '#/components/schemas/Time'}
        cause:
          description: |
            What triggered the decision:

            - `new`, `reopen`: A customer's message opened or reopened the session.
            - `drain`: The queue was re-evaluated while the session was waiting.
            - `transfer`: The session was transferred or taken over.
            - `giveBack`: The agent unassigned the session.
            - `leaving`: The agent was deactivated, was removed from the project or lost the `reply` permission.
            - `unanswered`: The agent did not reply within `firstReplySeconds`, or with `reassignOverdue` within the
              reply target.
            - `gone`: The agent was offline, or with `reassignWhenAway` away or idle, for longer than `goneSeconds`.
            - `unopened`: The agent did not open the session on their phone within `phoneOpenSeconds`.
            - `claim`, `reopenByHand`: An agent claimed or reopened the session.
            - `handover`: The bot handed the conversation to a person.
            - `question`: A dry run that assigns nothing. Dry runs are not stored in the history.
          type: string
          enum: [new, reopen, drain, transfer, giveBack, leaving, question, unanswered, gone, claim, reopenByHand, handover,
            unopened]
        mode: {$ref: '#/components/schemas/Mode'}
        method:
          description: |
            How the agent was chosen, or why none was:

            - `mode`: The routing mode chose among the available agents.
            - `phone`: No agent at a console was eligible, and the mode chose among agents on their phones.
            - `offline`: No eligible agent was online, and `assignOffline` applied.
            - `lastAgent`: The session returned to its previous agent.
            - `previousAgent`: `preferPreviousAgent` chose the agent of the customer's previous session.
            - `dedicatedAgent`: The session went to the customer's dedicated agent.
            - `manual`: A person chose the agent.
            - `none`, `queued`, `closed`: No agent was chosen, earlier sessions were waiting, or the project was outside
              business hours.
          type: string
          enum: [mode, phone, offline, lastAgent, previousAgent, dedicatedAgent, manual, none, queued, closed]
        pool:
          $ref: '#/components/schemas/Named'
          description: The pool that restricted the decision. Absent if no pool applied.
        customerTag:
          type: string
          description: >-
            The customer tag that chose the pool or the preferred agents. Absent if none did, the tag was removed or the
            customer was erased.
        tier:
          type: integer
          minimum: 0
          description: >-
            The preference tier of the chosen agent, where 0 is the best match. Tiers rank members by the link's
            `prefer` rule and then by language. Absent if no preference applied.
        chosen:
          $ref: '#/components/schemas/MaybeNamed'
          description: The chosen agent, or null if the session remained unassigned.
        override:
          type: boolean
          description: Whether a manual assignment overrode the agent's presence or session limits.
        candidates: {type: array, items: {$ref: '#/components/schemas/Candidate'}}
        fairShare:
          description: Present if the mode `fairShare` counted the session as a lead for the chosen agent, also after a claim.
          type: object
          required: [weight, behind, backlog, text]
          properties:
            weight: {type: integer, description: The agent's weight.}
            behind:
              type: number
              description: >-
                By how many leads the agent was behind their fair share before this one, to one decimal. Negative if they
                were ahead.
            backlog: {type: boolean, description: Whether the lead arrived while nobody was receiving.}
            text: {type: string, description: A human-readable explanation.}
    BotProblem:
      description: A fault of a bot's connection to Telegram. The console shows it once it has lasted a minute.
      type: object
      required: [stopsReceiving, stopsSending, since]
      properties:
        stopsReceiving: {type: boolean, description: Customers' messages do not arrive.}
        stopsSending: {type: boolean, description: Replies wait or fail.}
        since: {$ref: '#/components/schemas/Time', description: When the cluster noticed it.}
        until: {$ref: '#/components/schemas/Time', description: When a rate limit ends.}
        error: {type: string, description: 'The last error of a broken webhook, if Telegram has reported one.'}
        cause:
          type: string
          enum: [tokenRejected, loggedOut, otherPoller, otherWebhook, noWebhook, updatesFailing, outage, rateLimit,
            frozen, webhookBroken]
          description: |
            Only for managers.

            - `tokenRejected`: The token is revoked or cannot be decrypted.
            - `loggedOut`: Somebody has called `logOut`. Below feature level 8, this is `tokenRejected`.
            - `otherPoller`: Another program calls `getUpdates`.
            - `otherWebhook`: Another program has the bot's webhook.
            - `noWebhook`: The webhook was removed.
            - `updatesFailing`: Telegram fails to deliver to the webhook, or refuses `getUpdates`.
            - `webhookBroken`: Long polling stands in for the webhook. Only managers get this problem.
            - `outage`: Telegram does not respond, or responds with server errors.
            - `rateLimit`: Telegram's rate limit holds the whole bot.
            - `frozen`: Telegram has frozen the bot. This ends when a reply or a connection test's message is
              accepted, or ten minutes after the last refusal.
    HistoryItem:
      description: A message or event in a session. Optional fields are present only where they apply.
      type: object
      required: [ordinal, at, kind, from]
      properties:
        ordinal:
          type: string
          pattern: '^[0-9]+$'
          description: The position of the item in the session's history, starting at 0.
        at: {$ref: '#/components/schemas/Time'}
        kind:
          description: |
            The type of item:

            - `message`: A message from the customer, an agent or `staff`, or an automatic message.
            - `revised`, `deleted`: An agent edited or deleted the message in `of`. If that message was already sent,
              this item has its own `delivery`.
            - `edited`: The customer or `staff` edited a message. The item has the new content and is added to the
              customer's latest session. A live location has one such item, which is overwritten with each new position.
              An edit that no agent or bot would see opens a session and is a `message` instead.
            - `reaction`: The customer set or removed a reaction on the message in `of`. `text` is a summary. The item is
              added to the customer's latest session and never opens or reopens one.
            - `messagesDeleted`: Either side of a Business chat deleted the messages in `numbers`, which can belong to
              earlier sessions. Telegram does not say who deleted them.
            - `callback`: The customer pressed a button. `text` is the callback data.
            - `assigned`: Routing assigned the waiting session to the agent in `to`.
            - `claimed`, `gaveBack`, `completed`, `reopened`: `agent` claimed, unassigned, completed or reopened the
              session. `gaveBack` has `to` if the session went straight to another agent.
            - `transferred`: `agent` transferred the session to the agent in `to`.
            - `transferredToPool`: `agent` transferred the session to `pool`. `to` is present if one of its members got
              the session at once.
            - `tookOver`: The manager in `agent` took over the session. `text` is the name of the previous agent, if
              any.
            - `requeued`, `handedOver`: `agent` was deactivated, was removed or lost the `reply` permission. The session
              was routed again (`requeued`) or given to a successor (`handedOver`). `to` is the new agent, if any.
            - `rerouted`: A timer took the session away from `agent`. `text` is `unanswered`, `gone` or `unopened`,
              or `away` and `idle` with `reassignWhenAway`, and `overdue` with `reassignOverdue`. `to` is present if the
              session went straight to another agent.
            - `alerted`: The customer waited too long for `agent`, or in the queue if the item has no `agent`.
            - `replyTarget`: `agent` answered within the reply target, or had the session when the target ran out.
            - `autoCompleted`: The auto-complete timer completed the session.
            - `blocked`, `unblocked`: The customer blocked or unblocked the bot.
            - `unreachable`: Telegram cannot deliver messages to the customer. `text` is the failure code.
            - `barred`, `unbarred`: `agent` blocked or unblocked the customer.
            - `flooded`: The customer exceeded `messagesPerMinute`, and the excess messages were dropped.
            - `noted`: `agent` added a private note. `text` is present only for the author, and never for an API token.
            - `remarked`: `agent` added a team note.
            - `snoozed`, `woke`: `agent` snoozed the session, or the snooze ended. See `snooze`.
            - `handover`: The conversation went from the bot to a person. `text` is the program's note and `added` its
              tags. If `agent` took the session, the item of that action follows.
            - `returnedToBot`: `agent` gave the session to the bot. Without `agent`, the bot program took it back.
            - `refused`: The bot program tried to send or edit a message during a handover, and `duringHandover` stopped
              it. The customer did not get it. `text` has the call's markup, and an uploaded file is not kept.
            - `botEnded`: The session was completed while the bot had it: by `agent`, by an end step of the menu, or
              because the customer stayed silent.
            - `broadcast`: The customer unsubscribed or subscribed again, or the next item answers a broadcast. See
              `broadcast`.
            - `menu`: The customer came to a step of the menu. See `menu`.
            - `rating`: The customer was asked to rate `agent`, gave a score or commented.
            - `outcome`: An outcome was recorded or corrected, by `agent` unless it came from Telegram. See `outcome`.
            - `translation`: A customer's text was translated. See `translation`.
            - `tagged`: `agent` changed the session's tags.
            - `moderated`: A moderation rule matched a message.
          type: string
          enum: [message, revised, deleted, edited, callback, assigned, claimed, transferred, gaveBack, requeued, completed, reopened,
            blocked, unblocked, unreachable, rerouted, alerted, autoCompleted, tookOver, handedOver, barred, unbarred, flooded,
            noted, remarked, snoozed, woke, tagged, moderated, reaction, replyTarget, handover, returnedToBot, botEnded,
            refused, broadcast, menu, outcome, translation, rating, messagesDeleted, transferredToPool]
        from:
          type: string
          enum: [customer, agent, system, bot, staff]
          description: >-
            The origin of the item. `bot` is the project's bot program. `system` covers automatic messages and all
            other events that the customer did not cause, such as claims and transfers. `staff` occurs only in Business
            chats and groups, for what somebody other than the customer wrote in Telegram itself.
        author: {$ref: '#/components/schemas/Author'}
        staff:
          type: object
          description: >-
            Present if `from` is `staff`. The item has the fields of a customer's message or edit, and `agent` if the
            author is known as an agent.
          required: [role, isAnswer]
          properties:
            role:
              type: string
              enum: [owner, agent, colleague, administrator, automatic, channel, bot]
              description: >-
                The Business account's owner, a linked agent, a listed colleague or an anonymous administrator, who can
                all answer. The others never do: a greeting, away or scheduled message (`automatic`), a post from the
                group's channel, or another bot.
            isAnswer:
              type: boolean
              description: >-
                Whether it counted as an answer. It is false in a completed session, and if a later message of the
                customer arrived first.
        numbers:
          type: array
          items: {type: string, pattern: '^[0-9]+$'}
          description: In `messagesDeleted`, the `number` of each deleted message. Empty after an erasure.
        notice:
          type: object
          description: Present if the message is a notice. Its `from` is then `system`.
          required: [agent]
          properties:
            agent: {$ref: '#/components/schemas/Named', description: The account that sent it.}
        noteChange:
          type: object
          description: >-
            In `noted` and `remarked`, the note's last edit or its deletion. The `text` of a deleted note is empty or
            absent.
          required: [action, agent, at]
          properties:
            action: {type: string, enum: [edited, deleted]}
            agent: {$ref: '#/components/schemas/Named'}
            at: {$ref: '#/components/schemas/Time'}
        bot:
          type: object
          description: >-
            Present if the bot sent (`message`), edited (`revised`) or deleted (`deleted`) a message, or if its call was
            `refused`. An edit has the whole new message. It replaces the item of the version before it, unless the
            customer may have reacted to that. Telegram does not return the content of a copy, whose `messageKind` is
            `copy`.
          required: [action, buttons]
          properties:
            messageId: {type: string, description: The Telegram message ID. Absent after an erasure.}
            action: {type: string, enum: [sent, edited, deleted, refused]}
            lastRefusal: {type: boolean, description: True if this refusal reached the limit of recorded refusals.}
            replyKeyboard: {type: boolean, description: True if the buttons replace the customer's keyboard.}
            buttons: {$ref: '#/components/schemas/Buttons'}
        buttons:
          $ref: '#/components/schemas/Buttons'
          description: The buttons of an automatic message, such as a menu's step. Absent after an erasure.
        agent: {$ref: '#/components/schemas/Named'}
        to: {$ref: '#/components/schemas/Named'}
        text: {type: string}
        messageKind:
          type: string
          description: >-
            The Telegram content type. The supported types are `text`, `photo`, `document`, `voice`, `audio`, `video`,
            `video_note`, `animation`, `sticker`, `location`, `venue`, `contact` and `rich_message`, and the types
            listed under `summary`. A rich message is flattened into `text` and `entities`, and `file` is its first file.
        unsupported: {type: boolean, description: True if the content cannot be shown.}
        summary:
          type: boolean
          description: >-
            True if Roundhouse wrote `text` to describe the content. The wording can change. This applies to `sticker`,
            `successful_payment`, `refunded_payment`, `invoice`, `paid_media`, `poll`, `poll_option_added`,
            `poll_option_deleted`, `checklist`, `checklist_tasks_added`, `checklist_tasks_done`, `dice`, `game`, `story`,
            `users_shared`, `user_shared`, `chat_shared`, `web_app_data`, `passport_data`, `gift`, `gift_upgrade_sent`,
            `unique_gift`, `giveaway`, `giveaway_created`, `giveaway_winners`, `giveaway_completed`,
            `ton_wallet_transfer` and `widget`.
        writtenAt:
          $ref: '#/components/schemas/Time'
          description: >-
            When the customer wrote the item, if Telegram delivered it between five seconds and seven days later. `at`
            is always the time of arrival.
        topic:
          type: string
          pattern: '^[0-9]+$'
          description: The ID of the private-chat topic that the customer wrote in.
        forwardedFrom:
          $ref: '#/components/schemas/Origin'
          description: >-
            The author of a forwarded message. In a message that release 0.1.0 stored, this field, `externalReply` and
            `quote` are appended to `text` in square brackets instead.
        externalReply:
          type: object
          description: The message or story in another chat or topic that the customer replied to.
          required: [origin]
          properties:
            origin: {$ref: '#/components/schemas/Origin'}
            summary: {type: string, description: A description of that message's media. Absent for a text message.}
        repliedText:
          type: string
          description: >-
            Up to 1,024 bytes from the beginning of the message that this one replies to, or a description of its file,
            as Telegram sent it along. Absent if that message is `deleted`, or if moderation discards or hides the text.
        quote:
          type: string
          description: >-
            The passage that the customer quoted from the message they replied to. The history and search omit it once
            that message is `deleted`.
        deleted:
          type: boolean
          description: >-
            True in the history for a customer's message that the bot program has deleted, for any deleted message of a
            Business chat, and for their edits. Show such an item only on request.
        number:
          type: string
          pattern: '^[0-9]+$'
          description: >-
            The Telegram message ID. An outgoing message has one only after it is sent. Telegram starts again at 1 when
            a basic group becomes a supergroup, so a basic group's IDs have 10,000,000,000 added, also in `ofNumber`
            and `replyToNumber`.
        album:
          type: string
          maxLength: 64
          description: The album ID. Each part of an album is a separate message with the same ID.
        replyTo:
          description: >-
            The ordinal of the quoted message. For a customer's message, only the history operation returns this field,
            and only if the quoted message is in the same session, on the same page or among the 500 items before it.
          type: string
          pattern: '^[0-9]+$'
        replyToNumber:
          description: The Telegram message ID of the message that the customer quoted.
          type: string
          pattern: '^[0-9]+$'
        location: {$ref: '#/components/schemas/Location'}
        contact: {$ref: '#/components/schemas/Contact'}
        entities: {$ref: '#/components/schemas/Entities'}
        file:
          description: The attached file. Download it from `/api/v1/sessions/{id}/messages/{ordinal}/file`.
          type: object
          required: [hasThumbnail]
          properties:
            name: {type: string}
            mimeType: {type: string, description: The media type declared by the sender. Roundhouse does not verify it.}
            size: {type: integer, minimum: 1, description: The size in bytes. Downloads above 20 MB need `hasLocalFiles`.}
            hasThumbnail: {type: boolean}
        opening:
          type: string
          enum: [opened, reopened, bot]
          description: Present if this message opened or reopened the session; `bot` if it did so for the bot.
        source: {type: string, description: The name of the magic link that this message came from.}
        delivery:
          type: string
          enum: [queued, sending, sent, failed, uncertain, withdrawn]
          description: |
            The delivery state of an outgoing message, edit or deletion:

            - `queued`: Waiting to be sent.
            - `sending`: A call to Telegram is in progress.
            - `sent`: Telegram confirmed the delivery.
            - `failed`: The delivery failed and is not retried automatically.
            - `uncertain`: Telegram's response was lost, so the message may or may not have arrived.
            - `withdrawn`: The author deleted the message before it was sent.
        hold:
          type: object
          description: >-
            Why a `queued` message is not being sent. Absent while it only waits for its turn.
          required: [reason]
          properties:
            reason: {type: string, enum: [rateLimit, outage], description: "Telegram's rate limit holds the chat or the bot, or Telegram does not respond."}
            until: {$ref: '#/components/schemas/Time', description: When the rate limit ends.}
        failure:
          type: string
          description: The error message from Telegram or Roundhouse. Present if `delivery` is `failed` or `uncertain`.
        failureCode:
          description: |
            The cause of a `failed` delivery:

            - `blockedBot`: The customer blocked the bot. Complete the session. The customer can return by writing
              again.
            - `deactivated`: The customer's Telegram account was deleted. Complete the session.
            - `chatNotFound`: The customer has not started this bot and must press Start first.
            - `notAllowed`: Telegram returned 403 for another reason. Check that the customer wrote to this bot and that
              the bot is not restricted.
            - `badToken`: The bot token is missing, unreadable or rejected by Telegram. Set a new token and resend.
            - `walletBlocked`: The wallet rule found an unapproved address when the message was to be sent. Approve the
              address and resend, or send a new message.
            - `refused`: The request failed for another reason. See `failureCause` and `advice`.
            - In a Business account or a group, also the codes of `ReplyObstacle`.
          type: string
          enum: [blockedBot, deactivated, chatNotFound, notAllowed, badToken, walletBlocked, refused, switchedOff,
            notApproved, disconnected, noReplyRight, noDeleteRight, windowClosed, paused, botRemoved, cannotWrite,
            topicClosed, topicDeleted, groupUpgraded]
        failureCause:
          type: string
          description: >-
            A more precise cause than `failureCode`, if one is known. `advice` explains it. Later releases may add
            values. The current ones are `voiceForbidden`, `mediaForbidden`, `privacy`, `paidMessages`, `chatLimited`,
            `blockedByOwner`, `invalidRecipient`, `noWriteAccess`, `topicMissing`, `chatMoved`, `botRestricted`,
            `botLoggedOut`, `tooLong`, `emptyText`, `invalidLink`, `invalidFormatting`, `invalidButtons`,
            `invalidQuote`, `fileTooLarge`, `invalidFile`, `invalidAlbum`, `uploadFailed`, `fileLost`, `nodeCutOff`,
            `messageGone`, `notEditable`, `notDeletable`, `proxyRefused`, and `blockedBot`, `deactivated` and
            `chatNotFound` where Telegram words the error differently, as for an album.
        advice: {type: string, description: A human-readable suggestion for resolving the failure.}
        outbox:
          $ref: '#/components/schemas/ID'
          description: The ID of the outgoing message, for use with `POST /api/v1/outbox/{id}/resend`.
        of:
          description: >-
            The ordinal of the message that was edited, deleted or reacted to. For a customer's item, this field is
            present under the same conditions as `replyTo`.
          type: string
          pattern: '^[0-9]+$'
        ofNumber:
          type: string
          pattern: '^[0-9]+$'
          description: The Telegram message ID of the message that the customer edited or reacted to.
        changed:
          type: boolean
          description: True if the author edited the message before it was sent, or if the bot's edit replaced it.
        override:
          type: boolean
          description: True if a manual assignment overrode the agent's presence or session limits.
        remark: {type: string, description: The team note attached to a transfer.}
        pool: {$ref: '#/components/schemas/Named', description: 'In `transferredToPool`, the pool.'}
        mentions:
          type: array
          items: {$ref: '#/components/schemas/Named'}
          description: The agents that a team note mentions.
        snooze:
          type: object
          properties:
            until: {type: string, format: date-time, description: Present in `snoozed`.}
            wokenBy: {type: string, enum: [time, customer, agent, lostAnswer], description: Present in `woke`.}
        handover:
          type: object
          required: [cause]
          properties:
            cause:
              description: |-
                A menu has these causes:
                - `menu`: The customer reached a handover step.
                - `freeText`: The customer wrote where a button was expected, or reached an `end` step after a message that
                  was not a command, a keyword or a valid answer. With a bot program, they edited a message from before
                  the end of their last handover.
                - `timeout`: The customer had written something, and then stayed silent for `timeoutSeconds`.
                - `invalidAnswer`: The customer gave a second invalid answer.
                - `undelivered`: Telegram rejected the step's message.
                - `disabled`: The menu was unpublished, or the conversation's version is no longer kept.
              type: string
              enum: [command, button, program, unreachable, agent, disabled, menu, freeText, timeout, invalidAnswer, undelivered]
        menu:
          description: The step that the customer came to. Erasure removes `text` and `field`.
          type: object
          required: [step, type, via]
          properties:
            step: {type: string, description: The step's ID.}
            name:
              type: string
              description: The step's name at the time, as in `MenuStep.name`. Absent for `edit`, and before release 0.4.0.
            type: {type: string, enum: [buttons, question, handover, end]}
            via:
              type: string
              enum: [start, command, link, button, back, answer, closed, broadcast, edit, keyword, skip]
              description: >-
                How the customer came to the step. `closed` is the `whenClosed` branch of a handover step. With `edit`,
                the customer has not moved, but has corrected their answer to this step.
            text: {type: string, description: "The button's default label, the command, the keyword or the answer."}
            field: {type: string, description: The key of the field that was answered.}
        rating: {$ref: '#/components/schemas/Rating'}
        broadcast:
          description: For the kind `broadcast`, and for a `message` that is a broadcast or its trial.
          type: object
          required: [id, name, event]
          properties:
            id: {$ref: '#/components/schemas/ID'}
            name: {type: [string, 'null'], description: Null once the broadcast is deleted.}
            event:
              type: string
              enum: [sent, trial, answered, unsubscribed, resubscribed]
              description: >-
                `answered` precedes an answer to a message in another session, and has a copy in `text`. A change of the
                subscription has an `agent` if staff made it, and the broadcast ID 0 if it concerns no broadcast.
        outcome: {$ref: '#/components/schemas/OutcomeDetails'}
        translation: {$ref: '#/components/schemas/TranslationDetails'}
        original: {$ref: '#/components/schemas/Original'}
        added: {type: array, items: {type: string}, description: The tags that were added.}
        removed: {type: array, items: {type: string}, description: The tags that were removed.}
        moderation:
          $ref: '#/components/schemas/ModerationMatch'
          description: >-
            The moderation rule that matched the preceding item. If `action` is `block`, the matching message was not
            stored.
        replyTarget:
          description: The result of one wait. If several items have the same `since`, the last one counts.
          type: object
          required: [since, met]
          properties:
            since: {$ref: '#/components/schemas/Time', description: The start of the wait.}
            met: {type: boolean}
        decision: {$ref: '#/components/schemas/Decision'}
    ModerationMatch:
      type: object
      required: [action, rule, version]
      properties:
        action: {type: string, enum: [flag, confirm, block]}
        rule: {type: string, description: The `text` of the rule.}
        version:
          $ref: '#/components/schemas/Index'
          description: The version of the project's moderation rules at the time of the match.
    Author:
      type: object
      description: Who wrote a message, edit or reaction in a group, or the owner's message in a Business chat.
      required: [id, kind]
      properties:
        id:
          type: string
          pattern: '^-?[0-9]+$'
          description: The Telegram ID of the user, or of the chat on whose behalf they wrote. `0` after an erasure.
        name: {type: string, description: "The person's name or the chat's title. In an event, names require `includeContent`."}
        username: {type: string}
        kind: {type: string, enum: [person, anonymousAdministrator, channel, bot]}
        signature: {type: string, description: An anonymous administrator's title or a post's signature.}
    Origin:
      type: object
      description: The original sender of a message.
      required: [type, name]
      properties:
        type: {type: string, description: "`user`, `hidden_user`, `chat` or `channel`."}
        name: {type: string, description: The person's name or the chat's title.}
        username: {type: string}
        signature: {type: string, description: The author's signature in a chat or channel.}
        sentAt: {$ref: '#/components/schemas/Time'}
    Location:
      description: A location or venue, in WGS 84 degrees. Text fields are truncated to 255 bytes.
      type: object
      required: [latitude, longitude]
      properties:
        latitude: {type: number, minimum: -90, maximum: 90}
        longitude: {type: number, minimum: -180, maximum: 180}
        live: {type: boolean, description: True for a live location.}
        title: {type: string, maxLength: 255}
        address: {type: string, maxLength: 255}
    Contact:
      description: A contact that the customer shared. Text fields are truncated to 255 bytes.
      type: object
      required: [phoneNumber, firstName]
      properties:
        phoneNumber: {type: string, maxLength: 255}
        firstName: {type: string, maxLength: 255}
        lastName: {type: string, maxLength: 255}
    Entities:
      description: >-
        The formatting of a text, as Telegram `MessageEntity` objects. Entities can overlap but must lie within the
        text. Other entity types in customer messages, such as mentions, commands and custom emoji, are omitted.
      type: array
      maxItems: 100
      items: {$ref: '#/components/schemas/Entity'}
    Entity:
      type: object
      required: [type, offset, length]
      properties:
        type:
          description: '`url` appears only in customer messages and cannot be sent.'
          type: string
          enum: [bold, italic, underline, strikethrough, spoiler, code, pre, blockquote, text_link, url]
        offset:
          type: integer
          minimum: 0
          maximum: 65536
          description: The start of the entity, in UTF-16 code units.
        length:
          type: integer
          minimum: 1
          maximum: 65536
          description: The length of the entity, in UTF-16 code units. A boundary inside a surrogate pair is moved.
        url:
          type: string
          maxLength: 2048
          description: >-
            The HTTP or HTTPS target of a `text_link` entity. As in Telegram, its host needs a dot or must be an IPv6
            address, and a port must be from 1 to 65535.
        language: {type: string, maxLength: 64, description: The programming language of a `pre` entity.}
    History:
      type: object
      required: [index, items, next, previous]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/HistoryItem'}}
        next: {$ref: '#/components/schemas/Next'}
        previous:
          description: >-
            The ID of the customer's previous session, or null. To read its history, pass the ID of a later session that
            you can see as `from`.
          oneOf: [{$ref: '#/components/schemas/ID'}, {type: 'null'}]

    About:
      type: object
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 4096, description: 'The text of the note, up to 4,096 bytes.'}
    TeamNote:
      type: object
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 4096, description: 'The text of the note, up to 4,096 bytes.'}
        mentions:
          type: array
          maxItems: 20
          items: {$ref: '#/components/schemas/ID'}
          description: >-
            The agents to notify. The text is not searched for names. The request fails with 422 `invalid` if one of
            them cannot see the session.
    Mention:
      type: object
      required: [id, project, session, ordinal, customer, at, agent, text]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        session: {$ref: '#/components/schemas/ID'}
        ordinal: {type: string, description: The position of the team note in the session's history.}
        customer: {type: string, description: The customer's name.}
        at: {type: string, format: date-time}
        agent: {$ref: '#/components/schemas/Named', description: 'The author of the note, or the rated agent.'}
        text: {type: string}
        rating:
          $ref: '#/components/schemas/Rating'
          description: Present if this notifies a manager of a poor rating. `text` is then empty.
    Snooze:
      description: Send either the `version` field or an `If-Match` header.
      type: object
      required: [until]
      properties:
        version: {$ref: '#/components/schemas/Version'}
        seen: {$ref: '#/components/schemas/Seen'}
        until: {type: string, format: date-time, description: 'When the session wakes, at most 366 days from now.'}
    Written:
      type: object
      required: [index]
      properties:
        index: {$ref: '#/components/schemas/Index', description: The log index at which the note was written.}
    Notes:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items:
          type: array
          items:
            type: object
            required: [index, session, at, text]
            properties:
              index: {$ref: '#/components/schemas/Index', description: The log index at which the note was written.}
              session: {$ref: '#/components/schemas/ID'}
              at: {$ref: '#/components/schemas/Time'}
              text: {type: string}
              customer: {type: string, description: The customer's name. Absent if the caller cannot see the session.}
        next: {$ref: '#/components/schemas/Next'}
    TagsChange:
      type: object
      properties:
        add:
          type: array
          maxItems: 80
          items: {type: string}
          description: The tags to add. Each tag must be in the project's tag list.
        remove: {type: array, maxItems: 80, items: {type: string}, description: The tags to remove.}
    CannedReply:
      type: object
      required: [name, text]
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 64
          description: A name that is unique in the project, up to 64 bytes.
        text:
          type: string
          maxLength: 4096
          description: >-
            A template of up to 4,096 bytes. The placeholders `{customer}`, `{agent}` and `{project}` are replaced with
            the corresponding names, and `{customer.KEY}` with a customer field. A placeholder can name a fallback, as in
            `{customer|there}`. The text can be empty only if the reply has
            files.
        files:
          type: array
          maxItems: 10
          description: >-
            The stored files that go with the text; absent if there are none. A request needs only their `id`. If it
            omits this field, the reply with the same name keeps its files.
          items: {$ref: '#/components/schemas/StoredFile'}
        isPersonal:
          type: boolean
          readOnly: true
          description: In a session's list, true for one of the caller's own replies. Otherwise absent.
    StoredFile:
      type: object
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        mimeType: {type: string}
        size: {type: integer, description: The size in bytes.}
        url: {type: string, description: The path of the content on any node.}
        expiresAt:
          type: string
          format: date-time
          description: When the file is deleted unless it is used first. Absent while it is in use.
    CustomerFilter:
      type: object
      description: Selects the customers for whom every given part holds.
      properties:
        tags:
          type: array
          maxItems: 10
          items: {type: string, minLength: 1, maxLength: 64}
          description: The customer has all of these tags.
        withoutTags:
          type: array
          maxItems: 10
          items: {type: string, minLength: 1, maxLength: 64}
          description: The customer has none of these tags.
        fields:
          type: array
          maxItems: 10
          items:
            type: object
            required: [key, op]
            properties:
              key: {type: string}
              op:
                type: string
                enum: [is, isNot, contains, atLeast, atMost, isSet, isNotSet]
                description: >-
                  `isNot` includes customers without a value. `contains` is for text and link fields and ignores case.
                  `atLeast` and `atMost` are for numbers and dates.
              value:
                type: [string, number, boolean]
                description: As in a profile, up to 200 bytes. `isSet` and `isNotSet` take none.
        outcomes:
          type: array
          maxItems: 50
          items: {type: string}
          description: >-
            Keys of outcome types. The customer has an outcome of any of them that is not voided. A refund does not undo
            a sale, and an outcome counts until retention deletes its session.
        language: {type: string, maxLength: 35, description: The language of the latest session. `pt` includes `pt-br`.}
        link: {$ref: '#/components/schemas/ID', description: The first magic link that brought the customer.}
        activeWithinDays: {type: integer, minimum: 1, maximum: 3660, description: The last message is at most this old.}
        inactiveForDays: {type: integer, minimum: 1, maximum: 3660, description: 'The last message is older, or there is none.'}
        dedicatedAgent:
          type: string
          pattern: '^([1-9][0-9]{0,17}|none)$'
          description: >-
            The ID of the customer's dedicated agent, who may have left, or `none` for customers without one.
    CustomerList:
      type: object
      required: [index, items, next, total]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        next: {$ref: '#/components/schemas/Next'}
        total: {type: [integer, 'null'], description: The number of matching customers. Null in a request with a cursor.}
        items:
          type: array
          items:
            type: object
            required: [id, kind, telegramId, name, username, language, link, lastActiveAt, session, tags, fields,
              unsubscribedBy]
            properties:
              id: {type: string, description: The customer's key in the API.}
              kind: {$ref: '#/components/schemas/CustomerKind'}
              telegramId: {$ref: '#/components/schemas/CustomerTelegramID'}
              chat: {$ref: '#/components/schemas/CustomerChat'}
              name: {type: string, description: Empty if neither Telegram nor an import has given one.}
              username: {type: string}
              language: {type: string}
              link:
                oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]
                description: The first magic link that brought the customer.
              lastActiveAt:
                type: [string, 'null']
                format: date-time
                description: The time of the last stored message from or to the customer.
              session: {$ref: '#/components/schemas/ID', description: The customer's latest session.}
              tags: {type: array, items: {type: string}}
              fields: {type: object, additionalProperties: {type: [string, number, boolean]}}
              unsubscribedBy: {$ref: '#/components/schemas/Unsubscriber'}
              dedicatedAgent:
                $ref: '#/components/schemas/MaybeNamed'
                description: Present only if the project has `dedicatedAgents`.
    Unsubscriber:
      type: [string, 'null']
      enum: [customer, staff, import, null]
      description: Who unsubscribed the customer from broadcasts; null if the customer is subscribed.
    Subscription:
      type: object
      required: [telegramId, isUnsubscribed, unsubscribedBy]
      properties:
        telegramId: {$ref: '#/components/schemas/CustomerTelegramID'}
        isUnsubscribed: {type: boolean}
        unsubscribedBy: {$ref: '#/components/schemas/Unsubscriber'}
    SubscriptionChange:
      type: object
      required: [isUnsubscribed]
      properties:
        isUnsubscribed: {type: boolean}
    NewCustomerAction:
      type: object
      description: Needs either `filter` or `segment`. The filter `{}` selects all customers.
      required: [action]
      properties:
        action:
          type: string
          enum: [addTag, removeTag, unsubscribe, resubscribe, setDedicatedAgent, clearDedicatedAgent]
          description: >-
            `resubscribe` changes only the customers whose `unsubscribedBy` is `staff`. The last two need the project
            setting `dedicatedAgents`.
        tag: {type: string, description: 'The name of a customer tag, for `addTag` and `removeTag`.'}
        agent: {$ref: '#/components/schemas/ID', description: 'For `setDedicatedAgent`, a member with the `reply` permission.'}
        filter: {$ref: '#/components/schemas/CustomerFilter'}
        segment: {$ref: '#/components/schemas/ID', description: Use the filter that this segment has now.}
        text: {type: string, maxLength: 200, description: 'Words to search for, as in the list of customers.'}
        unsubscribed: {type: boolean, description: 'Select only the unsubscribed customers, or only the others.'}
    CustomerAction:
      type: object
      required: [id, action, tag, state, total, examined, changed, by, startedAt]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        action: {type: string, enum: [addTag, removeTag, unsubscribe, resubscribe, setDedicatedAgent, clearDedicatedAgent]}
        tag: {type: [string, 'null'], description: "The tag's present name; null if there is none, or it was removed."}
        agent: {$ref: '#/components/schemas/Named', description: 'For `setDedicatedAgent`, the new dedicated agent.'}
        state:
          type: string
          enum: [running, done, cancelled, interrupted]
          description: >-
            `interrupted` means that the tag or a part of the filter was removed, the project was archived, or a backup
            was restored.
        total: {type: integer, description: How many customers were selected at the start.}
        examined: {type: integer, description: How many selected customers have had their turn.}
        changed: {type: integer, description: How many of those needed the change.}
        by: {$ref: '#/components/schemas/Named'}
        startedAt: {$ref: '#/components/schemas/Time'}
    CustomerActions:
      type: object
      required: [index, items]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/CustomerAction'}}
    SegmentChange:
      type: object
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: Unique in the project. Up to 100 bytes.}
        filter: {$ref: '#/components/schemas/CustomerFilter'}
    NewSegment:
      type: object
      required: [name, filter]
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: Unique in the project. Up to 100 bytes.}
        filter: {$ref: '#/components/schemas/CustomerFilter'}
    Segment:
      type: object
      required: [id, name, filter, problem]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        filter: {$ref: '#/components/schemas/CustomerFilter'}
        etag: {type: string, description: The version for `If-Match`.}
        problem:
          type: [object, 'null']
          description: >-
            The first part of the filter that uses a removed tag, field, choice or link, or that does not fit a field's
            new type. The segment cannot be used until the filter or the project is changed. Renaming a tag is no problem.
          required: [field, kind, name]
          properties:
            field: {type: string, description: 'The path of the part, such as `filter.tags[0]`.'}
            kind: {type: string, enum: [tag, field, outcome, link]}
            name: {type: string, description: "The tag's name, the field's key or the link's ID."}
    Segments:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Segment'}}
        next: {$ref: '#/components/schemas/Next'}
    BroadcastChange:
      description: The lengths of texts are in characters and apply to each language. All together can have 128 KiB.
      type: object
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: Shown only to the team. Up to 100 bytes.}
        audience:
          type: string
          enum: [segment, filter, all]
          description: >-
            Who gets it. `segmentId` and `filter` imply their kind, so only `all` must be stated. Fields that contradict
            each other are refused.
        segmentId: {type: string, description: 'The ID of a segment. `"0"` is the same as leaving it out.'}
        filter:
          oneOf: [{$ref: '#/components/schemas/CustomerFilter'}, {type: 'null'}]
          description: Needs at least one condition, and may have no unknown field. Null is the same as leaving it out.
        text:
          $ref: '#/components/schemas/LocalizedText'
          description: >-
            Up to 4,096 characters, or 1,024 as the caption of a file, which may be empty. It can have the placeholders
            of automatic messages. If they make it too long, the customer's name is shortened or left out. A message
            that is still too long fails.
        formatting:
          $ref: '#/components/schemas/Formatting'
          description: The formatting of `text`. If it is omitted, the versions whose text is unchanged keep theirs.
        fileId: {type: [string, 'null'], description: A stored file of the project. Null removes it.}
        fileAs:
          type: string
          enum: [picture, document]
          description: A picture is JPEG, PNG or WebP. Initially `picture`.
        buttons:
          description: >-
            A press of a button without `url` is a message with its label. It opens `step` if the menu still has that and
            no person has the chat, and otherwise goes to a person. A bot program does not get it.
          type: array
          maxItems: 8
          items:
            type: object
            required: [label]
            properties:
              label:
                $ref: '#/components/schemas/LocalizedText'
                description: At most 64 characters.
              step: {$ref: '#/components/schemas/MenuTarget'}
              url: {type: string, maxLength: 1024, description: 'An `https`, `http` or `tg` URL, instead of `step`.'}
        unsubscribeLabel:
          $ref: '#/components/schemas/LocalizedText'
          description: The label of the last button, at most 64 characters. Empty for the built-in one, in 15 languages.
        startAt: {type: [string, 'null'], format: date-time, description: Null sends as soon as the broadcast is started.}
    NewBroadcast:
      allOf:
        - {$ref: '#/components/schemas/BroadcastChange'}
        - {required: [name]}
        - anyOf: [{required: [segmentId]}, {required: [filter]}, {required: [audience]}]
    Broadcast:
      type: object
      required: [id, name, segmentId, segmentName, text, fileId, file, fileAs, buttons, unsubscribeLabel, startAt, state,
        problem, createdBy, createdAt, startedAt, endedAt, recipients, report]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        audience: {type: string, enum: [segment, filter, all]}
        segmentId: {type: string, description: '`"0"` unless `audience` is `segment`.'}
        segmentName: {type: [string, 'null'], description: 'Null without a segment, and once the segment is deleted.'}
        filter:
          oneOf: [{$ref: '#/components/schemas/CustomerFilter'}, {type: 'null'}]
          description: Null unless `audience` is `filter`.
        text: {$ref: '#/components/schemas/LocalizedText'}
        formatting: {$ref: '#/components/schemas/Formatting'}
        fileId: {type: [string, 'null']}
        file:
          description: Null without a file, and once an ended broadcast's file has expired.
          type: [object, 'null']
          required: [name, size]
          properties:
            name: {type: string}
            size: {type: integer}
        fileAs: {type: string, enum: [picture, document]}
        buttons:
          type: array
          items:
            type: object
            required: [label]
            properties:
              label: {$ref: '#/components/schemas/LocalizedText'}
              step: {type: string}
              url: {type: string}
        unsubscribeLabel: {$ref: '#/components/schemas/LocalizedText'}
        startAt: {type: [string, 'null'], format: date-time}
        state: {type: string, enum: [draft, scheduled, sending, paused, cancelled, done]}
        problem:
          description: >-
            Why the cluster paused the broadcast, or made it a draft again before it began. `roundhouse restore` and
            `roundhouse recover` set `backupRestored` on every unfinished broadcast, including drafts.
            A draft whose filter has lost a tag or field has `segmentOutdated` until the filter is saved again.
          type: [string, 'null']
          enum: [segmentMissing, segmentOutdated, botUnavailable, fileRejected, messageRejected, projectArchived,
            backupRestored, walletBlocked, null]
        warning:
          type: string
          description: >-
            What the cluster may have forgotten about the broadcast. Present while an unfinished broadcast has the
            problem `backupRestored`. Starting, resuming or editing the broadcast removes both.
        createdBy: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]}
        createdAt: {$ref: '#/components/schemas/Time'}
        startedAt: {type: [string, 'null'], format: date-time, description: When it began to send.}
        endedAt: {type: [string, 'null'], format: date-time}
        recipients: {type: [integer, 'null'], description: The estimate's `recipients` at `startedAt`.}
        report:
          type: object
          required: [sent, uncertain, failed, blocked, skipped, unsubscribed, answered, revenue]
          properties:
            sent: {type: integer, description: Messages that Telegram accepted.}
            uncertain: {type: integer, description: Messages that may have arrived. They cannot be sent again.}
            failed: {type: integer, description: Messages that failed for another reason than `blocked`.}
            walletBlocked: {type: integer, description: Those of `failed` that the wallet rule blocked.}
            blocked: {type: integer, description: Customers who turned out to have blocked the bot or deleted their account.}
            skipped:
              type: integer
              description: >-
                Customers who had unsubscribed, were blocked or were known to be unreachable, queued messages that
                were withdrawn, and the remaining recipients of a cancelled broadcast.
            unsubscribed:
              type: integer
              description: >-
                Customers who pressed its Unsubscribe, or sent `/stop` within 72 hours and before their next broadcast,
                and have not subscribed again.
            answered:
              type: integer
              description: >-
                Customers who wrote or pressed one of its buttons within 72 hours, before their next broadcast. `/start`,
                payments and URL buttons do not count.
            revenue:
              description: >-
                Sales less refunds of the customers whose last broadcast this was, within the project's attribution
                window. A refund that names its sale follows that sale. Currencies with a sum of zero are left out.
              type: array
              items:
                type: object
                required: [currency, amount]
                properties:
                  currency: {type: string}
                  amount: {type: string, description: 'A decimal, which can be negative.'}
        presses:
          description: >-
            For each of `buttons`, the number of recipients who pressed it. Null for a URL button, whose presses
            Telegram does not report, and if the broadcast has not begun or began before release 0.4.0.
          type: array
          items: {type: [integer, 'null']}
        hasLists:
          type: boolean
          description: >-
            Whether the customers behind the counts can be listed. It becomes true when the broadcast begins, and false
            again when the project's newer broadcasts need the space.
        etag: {type: string, description: The version for `If-Match`. Sending does not change it.}
    Broadcasts:
      type: object
      required: [index, items, next, menuSteps, menuStepNames]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Broadcast'}}
        next: {$ref: '#/components/schemas/Next'}
        menuSteps: {type: array, items: {type: string}, description: The IDs of the published menu's steps.}
        menuStepNames: {type: object, additionalProperties: {type: string}, description: 'Their names, by ID.'}
    BroadcastLinks:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Named'}}
        next: {$ref: '#/components/schemas/Next'}
    BroadcastCustomers:
      type: object
      required: [index, items, next, total, unlisted]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items:
          type: array
          items:
            type: object
            required: [telegramId, name, username, session]
            properties:
              telegramId: {type: string}
              name: {type: string}
              username: {type: string}
              session: {type: [string, 'null'], description: The latest session. Null if only an unsubscribe is left.}
        next: {$ref: '#/components/schemas/Next'}
        total: {type: integer, description: The customers on all pages.}
        unlisted:
          type: integer
          description: >-
            The count less `total`: customers who were erased, deleted by retention, or not reached before a
            cancellation.
    BroadcastEstimate:
      type: object
      required: [recipients, excluded, seconds]
      properties:
        recipients: {type: integer}
        excluded: {type: integer, description: 'Members of the audience who have unsubscribed, are blocked or cannot be reached.'}
        seconds: {type: integer, description: The duration if the bot has nothing else to send.}
    BroadcastTrial:
      type: object
      required: [telegramId]
      properties:
        telegramId: {type: string, description: The customer's Telegram user ID.}
    QueuedTrial:
      type: object
      required: [sessionId]
      properties:
        sessionId: {$ref: '#/components/schemas/ID', description: The session whose history shows the delivery.}
    StoredFiles:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/StoredFile'}}
        next: {$ref: '#/components/schemas/Next'}
    CannedReplies:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/CannedReply'}}
        next: {$ref: '#/components/schemas/Next'}
    Found:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items:
          type: array
          items:
            type: object
            required: [session]
            properties:
              session: {$ref: '#/components/schemas/Session'}
              item:
                $ref: '#/components/schemas/HistoryItem'
                description: >-
                  The matching history item, or the session's first customer message if the customer matched. Present
                  only in a text search, and not if `match` is `id` or `profile`.
              match:
                type: string
                enum: [text, customer, profile, id]
                description: >-
                  Whether the words were found in the item, in the customer or in their profile, or are the session's ID.
                  Present only in a text search.
        next: {$ref: '#/components/schemas/Next'}
        searchIndex:
          type: string
          pattern: '^[0-9]+$'
          description: The last log index that this node's search index covers. Present only in a text search.
    ModerationRule:
      description: >-
        Matching ignores case and invisible characters. In outgoing messages, rules also match the URLs of `text_link`
        entities. If several rules match, the strictest action applies.
      type: object
      required: [text, match, direction, action]
      properties:
        text: {type: string, minLength: 1, maxLength: 64, description: 'The words or pattern to match, 1 to 64 bytes.'}
        match:
          type: string
          enum: [word, pattern]
          description: >-
            `word` matches whole words. `pattern` matches anywhere in the text: `*` stands for any sequence of
            characters, `?` for one character and `#` for one digit. A pattern needs at least two literal characters.
        direction:
          type: string
          enum: [in, out, both]
          description: '`in` checks customer messages, `out` checks agent messages, and `both` checks both.'
        action:
          type: string
          enum: [flag, confirm, block]
          description: |
            What happens to a matching message:

            - `flag`: The message is accepted and marked in the history.
            - `confirm`: An agent's message is sent only with `confirm` set. The console hides a customer's message
              until the agent reveals it.
            - `block`: The message is discarded, and only the match is recorded.
    LocalizedText:
      description: >-
        A text, or a `default` text with versions for up to 20 languages, such as `{"default": "Hi", "zh": "你好"}`. A
        session in `pt-br` gets the version `pt-br`, otherwise `pt`, otherwise the default.
      type: [string, object]
      additionalProperties: {type: string}
    Formatting:
      description: >-
        The formatted versions of a text, by language code or `default`. Texts are never parsed as markup. Responses
        omit this field if no version is formatted, and `{}` removes all formatting. Their offsets refer to the text
        with its placeholders, and move when those are filled in. A value is formatted like the first letter of its
        placeholder's name. Placeholders in a `url` are not filled in.
      type: object
      maxProperties: 21
      additionalProperties:
        type: object
        required: [entities]
        properties:
          text:
            type: string
            description: >-
              The text that the entities belong to. Responses always have it. In a request it is optional, and an entry
              whose `text` differs from the version's text is ignored. A client that changes a text and sends back the
              old formatting therefore gets a plain text.
          entities:
            $ref: '#/components/schemas/Entities'
            description: Their URLs and languages can have 8 KiB together.
    DeskFormatting:
      description: >-
        The formatting of the automatic messages. A request replaces that of all messages. If the field is omitted, the
        versions whose text is unchanged keep theirs.
      type: object
      properties:
        welcome: {$ref: '#/components/schemas/Formatting'}
        privacyNotice: {$ref: '#/components/schemas/Formatting'}
        nobodyAvailable: {$ref: '#/components/schemas/Formatting'}
        outOfHours: {$ref: '#/components/schemas/Formatting'}
    MenuTarget:
      description: The `id` of a step. In a draft it may be unset, which a request can also say with null or `""`.
      type: [string, 'null']
      maxLength: 32
    Menu:
      description: >-
        The steps that customers go through before they reach a person. The lengths of texts are in characters and apply
        to each language. Texts have the placeholders of automatic messages. All texts together are limited to 256 KiB.
      type: object
      required: [steps]
      properties:
        start:
          $ref: '#/components/schemas/MenuTarget'
          description: The first step of a new conversation. If it is null, only commands, links and keywords start the menu.
        timeoutSeconds:
          description: >-
            How long a customer who has written something can be silent before they reach a person. Defaults to 300.
          type: integer
          minimum: 1
          maximum: 3600
        back:
          $ref: '#/components/schemas/LocalizedText'
          description: The label of the Back button, at most 64 characters. If it is empty, a built-in label is used.
        commands:
          description: Bot commands that start at a step. They are registered with `setMyCommands`.
          type: array
          maxItems: 20
          items:
            type: object
            required: [command]
            properties:
              command: {type: string, pattern: '^[a-z0-9_]{1,32}$', description: The name without its slash.}
              description:
                $ref: '#/components/schemas/LocalizedText'
                description: Shown in Telegram's list of commands, at most 256 characters.
              step: {$ref: '#/components/schemas/MenuTarget'}
        links:
          description: Magic links that start at a step of their own.
          type: array
          maxItems: 100
          items:
            type: object
            required: [linkId]
            properties:
              linkId: {$ref: '#/components/schemas/ID'}
              step: {$ref: '#/components/schemas/MenuTarget'}
        steps:
          description: The shortest way from a start to any step can have at most 10 steps.
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/MenuStep'}
    MenuStep:
      description: A message and what follows it. A step has only the fields of its own type, and unset ones are omitted.
      type: object
      required: [id, type]
      properties:
        id: {type: string, pattern: '^[A-Za-z0-9_-]{1,32}$', description: Unique in the menu. The report counts by it.}
        type: {type: string, enum: [buttons, question, handover, end]}
        name:
          description: >-
            What your team calls the step. Without one, the history, the report and problems show the start of its text,
            or else the label of a button to it, or its ID.
          type: [string, 'null']
          maxLength: 64
        keywords:
          description: >-
            Messages that open the step. The whole message must match, apart from case, spaces and punctuation. A menu
            can have 100 in all.
          type: array
          items: {type: string, minLength: 1, maxLength: 64}
        text:
          $ref: '#/components/schemas/LocalizedText'
          description: At most 4,096 characters, or 1,024 with a picture. A `handover` step needs none.
        formatting:
          $ref: '#/components/schemas/Formatting'
          description: The formatting of `text`.
        retryFormatting:
          $ref: '#/components/schemas/Formatting'
          description: For `question`, the same for `retry`.
        picture: {type: [string, 'null'], description: 'The ID of a JPEG, PNG or WebP file that is stored in the project.'}
        buttons:
          description: For `buttons`. Back is added if there is a step to go back to.
          type: array
          maxItems: 10
          items:
            type: object
            properties:
              label:
                $ref: '#/components/schemas/LocalizedText'
                description: At most 64 characters.
              step: {$ref: '#/components/schemas/MenuTarget'}
              url: {type: string, maxLength: 1024, description: 'An `https`, `http` or `tg` URL, instead of `step`.'}
              sets:
                description: What a press sets for the customer. Not with `url`.
                type: object
                properties:
                  tag: {type: string, description: The name of a customer tag to add.}
                  field: {type: string, description: The key of a customer field.}
                  value: {type: string, description: 'The value for `field`, such as `Pro`, `12.5`, `2026-01-31` or `true`.'}
                  language: {type: string, description: "The customer's language from now on, such as `pt-br`."}
        answer:
          description: >-
            For `question`, what it accepts. `phone` accepts only the customer's own contact, and `anyPhone` also a
            typed number. A second invalid answer reaches a person. Defaults to `text`.
          type: string
          enum: [text, number, email, phone, anyPhone]
        field:
          description: >-
            For `question`, the key of the customer field that stores the answer. A text field takes any answer, and a
            number field takes a `number`.
          type: string
        next:
          $ref: '#/components/schemas/MenuTarget'
          description: For `question`, the step after a valid answer.
        retry:
          $ref: '#/components/schemas/LocalizedText'
          description: >-
            For `question`, the message after an invalid answer. Without it, the question is repeated, and a `phone`
            question first says to press the button.
        contactLabel:
          $ref: '#/components/schemas/LocalizedText'
          description: For a `phone` or `anyPhone` question, the label of the contact button, at most 64 characters.
        allowBack:
          description: For `question`, whether it offers Back. Defaults to false.
          type: boolean
        allowSkip:
          description: >-
            For `question`, whether it offers Skip, which leads to `next` without an answer. Defaults to false.
          type: boolean
        skipLabel:
          $ref: '#/components/schemas/LocalizedText'
          description: The label of Skip, at most 64 characters. If it is empty, a built-in label is used.
        poolId: {type: [string, 'null'], description: 'For `handover`, the ID of the pool to route the session in.'}
        tags: {type: array, items: {type: string}, description: 'For `handover`, session tags to add.'}
        language: {type: string, description: 'For `handover`, the language to route by, such as `pt-br`.'}
        headStartSeconds:
          $ref: '#/components/schemas/HeadStart'
          description: For `handover`, a head start that replaces the link's. If it is 0 or omitted, the link's applies.
        whenClosed:
          $ref: '#/components/schemas/MenuTarget'
          description: >-
            For `handover`, the step to take instead outside business hours. If that leads back to this step or to
            an `end`, the conversation is handed over as this step says.
    MenuProblem:
      type: object
      required: [code, step, stepName, field, blocking, text]
      properties:
        code:
          type: string
          enum: [noStart, missingText, deadEnd, unknownStep, noWayOut, tooDeep, unreachable, unknownField, fieldType,
                 unknownPool, unknownTag, unknownLink, unknownPicture, noHours, refusedUrl, invisibleLabel,
                 buttonsTooLarge, duplicateKeyword, commandKeyword, unknownCustomerTag, fieldValue]
        step: {type: [string, 'null'], description: 'The `id` of the step, or null for a problem of the starts.'}
        stepName: {type: [string, 'null'], description: 'Its name, as in `MenuStep.name`.'}
        field: {type: string, description: 'The path in the menu, such as `steps[2].buttons[0].step`.'}
        blocking: {type: boolean, description: Whether it prevents publishing. All do but `unreachable` and `noHours`.}
        text: {type: string, description: An explanation in English.}
    MenuCheck:
      type: object
      required: [problems]
      properties:
        problems: {type: array, items: {$ref: '#/components/schemas/MenuProblem'}}
    MenuState:
      type: object
      required: [draft, published, version, enabled, hasChanges, problems]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        draft:
          oneOf: [{$ref: '#/components/schemas/Menu'}, {type: 'null'}]
        published:
          description: The latest version, even while the menu is switched off.
          oneOf: [{$ref: '#/components/schemas/Menu'}, {type: 'null'}]
        version: {type: integer, minimum: 0, description: 'The number of the latest version, or 0 if there is none.'}
        enabled: {type: boolean, description: Whether customers get the menu.}
        hasChanges: {type: boolean, description: Whether the draft differs from the latest version.}
        problems: {type: array, description: The problems of the draft., items: {$ref: '#/components/schemas/MenuProblem'}}
    MenuReport:
      type: object
      required: [from, to, conversations, steps]
      properties:
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time'}
        conversations: {type: integer, description: The conversations that entered the menu.}
        steps:
          description: The steps that were reached, including removed ones, the most frequent first.
          type: array
          items:
            type: object
            required: [step, name, reached, continued, handedOver, ended, left]
            properties:
              step: {type: string, description: The step's `id`.}
              name:
                description: Its name in the published menu, or else in the draft. Null if neither has the step.
                type: [string, 'null']
              reached: {type: integer, description: 'The sum of the other counts, plus the conversations still at the step.'}
              continued: {type: integer, description: Conversations whose last step is another one.}
              handedOver: {type: integer, description: 'Conversations that reached a person from here, for any cause.'}
              ended: {type: integer, description: Conversations that this `end` step completed.}
              left: {type: integer, description: 'Conversations that ended here otherwise, usually because the customer fell silent.'}
    ModerationChange:
      type: object
      required: [rules]
      properties:
        rules: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/ModerationRule'}}
        wallets: {$ref: '#/components/schemas/WalletRule'}
    WalletRule:
      description: >-
        The rule for TRON, Ethereum, Bitcoin and TON addresses in texts to customers. A request without it leaves it
        unchanged, and a response omits it while it is off and has no addresses. A match is recorded as the rule
        `wallet:TRON`, `wallet:Ethereum`, `wallet:Bitcoin` or `wallet:TON`. It also reads file names and the language of
        code blocks. With `block`, a member without the Manage permission cannot put an unapproved address into a
        customer field (422). Each message is checked again when it is sent, and fails with the `failureCode`
        `walletBlocked`. That applies to all messages with `block`, and to broadcasts with any action. A bot program's
        calls are not checked.
      type: object
      required: [action]
      properties:
        action:
          type: string
          enum: ['off', flag, confirm, block]
          description: What happens to a text with an address that is not approved, as for a `ModerationRule`.
        approved:
          type: array
          maxItems: 100
          items: {type: string, maxLength: 67}
          description: >-
            The project's addresses, whose checksums must be right. Each also approves the other spellings of its
            account, such as the bounceable, non-bounceable and raw forms on TON.
    Moderation:
      type: object
      required: [version, rules]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        version:
          $ref: '#/components/schemas/Index'
          description: The log index of the last change to the rules, or `"0"` if they have never changed.
        rules: {type: array, items: {$ref: '#/components/schemas/ModerationRule'}}
        wallets: {$ref: '#/components/schemas/WalletRule'}
    Buttons:
      type: array
      description: The rows of buttons.
      items:
        type: array
        items:
          type: object
          required: [text]
          properties:
            text: {type: string}
            data: {type: string, description: The callback data.}
            url: {type: string}
    DeskTranslations:
      description: >-
        The versions of the automatic messages by language. A session gets the closest version for its language: for
        `pt-br` that is `pt-br`, then `pt`, then the message's own field. A request replaces the versions of all
        messages.
      type: object
      properties:
        welcome: {$ref: '#/components/schemas/TextVersions'}
        privacyNotice: {$ref: '#/components/schemas/TextVersions'}
        nobodyAvailable: {$ref: '#/components/schemas/TextVersions'}
        outOfHours: {$ref: '#/components/schemas/TextVersions'}
    TextVersions:
      description: Texts by language code, which is stored in lower case. An empty text removes its language.
      type: object
      maxProperties: 20
      additionalProperties: {type: string, maxLength: 4096}
    DeskChange:
      description: >-
        The automatic messages (`welcome`, `privacyNotice`, `nobodyAvailable` and `outOfHours`) are limited to 4,096
        bytes each. An empty message is not sent. Automatic messages support the placeholders `{customer}`,
        `{customer.KEY}` for a customer field, `{project}` and `{minutes}`, which is the expected wait. Lines that
        contain `{minutes}` are omitted while the expected wait is unknown. A placeholder can name a fallback for an
        empty value, as in `{customer|there}`. A fallback has no braces or line breaks, and keeps a line with
        `{minutes|a few}`.
      type: object
      properties:
        tags:
          type: array
          maxItems: 64
          items: {type: string, minLength: 1, maxLength: 64}
          description: The tags available for sessions, in display order. Each tag is limited to 64 bytes.
        cannedReplies: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/CannedReply'}}
        confirm: {$ref: '#/components/schemas/ConfirmLoss'}
        welcome: {type: string, maxLength: 4096, description: Sent when a new session opens.}
        privacyNotice: {type: string, maxLength: 4096, description: 'Sent when a new session opens, after `welcome`.'}
        nobodyAvailable:
          type: string
          maxLength: 4096
          description: >-
            Sent once when a session opens or reopens and either has to wait or is assigned to an agent who is not
            `receiving`.
        outOfHours:
          type: string
          maxLength: 4096
          description: >-
            Sent instead of `nobodyAvailable` outside business hours. If this message is empty, `nobodyAvailable` is
            sent. It is also sent in open sessions, and only once per customer and closed period.
        translations: {$ref: '#/components/schemas/DeskTranslations'}
        formatting: {$ref: '#/components/schemas/DeskFormatting'}
    Desk:
      description: >-
        A project's session tags, canned replies and automatic messages. See `DeskChange` for the writable fields.
      type: object
      required: [tags, cannedReplies, welcome, privacyNotice, nobodyAvailable, outOfHours, expectedWaitSeconds]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        tags: {type: array, items: {type: string}}
        cannedReplies: {type: array, items: {$ref: '#/components/schemas/CannedReply'}}
        welcome: {type: string}
        privacyNotice: {type: string}
        nobodyAvailable: {type: string}
        outOfHours: {type: string}
        translations: {$ref: '#/components/schemas/DeskTranslations'}
        formatting: {$ref: '#/components/schemas/DeskFormatting'}
        expectedWaitSeconds:
          type: [integer, 'null']
          minimum: 0
          description: >-
            The median wait of the last 50 sessions that were assigned from the queue. Null if there are none yet.

    AssignOffline:
      description: |
        What routing does when no otherwise eligible agent is `receiving`:

        - `never`: The session waits in the queue.
        - `{"afterSeconds": n}`: After `n` seconds, the session is assigned to an agent who is hidden, away or offline.
        - `default`: The same as 0 seconds in `onlineFirst` mode, and as `never` in the other modes.
      oneOf:
        - {type: string, enum: [never, default]}
        - type: object
          required: [afterSeconds]
          properties: {afterSeconds: {type: integer, minimum: 0, maximum: 604800}}
    ProjectChange:
      description: A project's writable settings. See also docs/reference/project-settings.md.
      type: object
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: 'The display name, 1 to 100 bytes.'}
        botUsername:
          type: string
          examples: [shop_bot, '@shop_bot', 'https://t.me/shop_bot']
          description: >-
            The bot's Telegram username. If the project has a token, the username that Telegram reports replaces it.
            Each project needs its own bot.
        token:
          type: string
          examples: ['123456:ABC-DEF', 'bot123456:ABC-DEF']
          description: >-
            The bot token from BotFather. The token is stored encrypted and is never returned. A replacement token must
            belong to the same bot, or the request fails with 409 `other_bot`. A token that Telegram rejects fails with
            422 `invalid_token`. If Telegram does not respond within 5 seconds, the token is saved unchecked.
        confirm: {$ref: '#/components/schemas/ConfirmLoss'}
        webhookSecret:
          type: string
          pattern: '^[A-Za-z0-9_-]{1,256}$'
          description: >-
            The secret that authenticates Telegram's webhook requests. The secret is stored encrypted and is never
            returned. It is generated if a new project omits it. A replaced secret stays valid until the leader has
            registered the new one, or an update has arrived with it.
        intake: {$ref: '#/components/schemas/Intake'}
        mode: {$ref: '#/components/schemas/Mode'}
        balance: {$ref: '#/components/schemas/Balance'}
        backlogSeconds: {$ref: '#/components/schemas/BacklogSeconds'}
        assignOffline: {$ref: '#/components/schemas/AssignOffline'}
        scope: {$ref: '#/components/schemas/Scope'}
        seats:
          $ref: '#/components/schemas/Limit'
          description: >-
            The number of seats. Seats go to active members with the `reply` permission, in list order, and only members
            with a seat can be assigned sessions. The default of 0 means no limit.
        claim: {$ref: '#/components/schemas/Claim'}
        pushNotifications:
          type: boolean
          description: >-
            If true, agents can register devices and receive Web Push notifications about the project's sessions.
            Defaults to false.
        phoneAvailabilitySeconds:
          type: integer
          minimum: 0
          maximum: 86400
          description: >-
            The longest period for which an agent can be available on their phone. It has no effect without
            `pushNotifications`. The default of 0 does not allow it.
        phoneOpenSeconds:
          type: integer
          minimum: 0
          maximum: 3600
          description: >-
            How long an agent on their phone has to open an automatically assigned session before it is routed again. 0
            disables the timer. Defaults to 120.
        features:
          type: array
          items: {$ref: '#/components/schemas/OptionalFeature'}
          description: >-
            The optional features that are turned on in the console's navigation. The array replaces the stored one, and
            changes nothing else. Every feature works in the API regardless. Empty by default.
        preferPreviousAgent:
          type: boolean
          description: >-
            If true, a returning customer's new session goes to the agent of their previous one, provided that this
            agent is eligible and no agent whom a link or customer tag prefers is. Defaults to false.
        dedicatedAgents:
          type: boolean
          description: >-
            If true, the first assigned agent who answers a customer becomes their dedicated agent, and gets their later
            sessions whenever eligible; see docs/concepts/routing.md#dedicated-agents. Defaults to false.
        claimOnly:
          type: boolean
          description: >-
            If true, sessions are never assigned automatically and wait until they are claimed or transferred. Defaults
            to false.
        openLimit:
          $ref: '#/components/schemas/Limit'
          description: >-
            The maximum number of open sessions per agent in this project. An answered session stops counting 10 minutes
            after its last answer or assignment, until the customer writes. The default of 0 means no limit.
        newPerMinute:
          $ref: '#/components/schemas/Rate'
          description: >-
            The maximum number of new sessions per agent per minute in this project. The default of 0 means no limit.
        hiddenGraceSeconds:
          type: integer
          minimum: -1
          maximum: 86400
          description: >-
            How long a hidden console tab still counts as visible. With -1, hidden tabs always count as visible.
            Defaults to 60.
        reopenSeconds:
          type: integer
          minimum: 0
          maximum: 31536000
          description: >-
            How long after completion a customer's message reopens the session instead of opening a new one. Defaults to
            86400.
        firstReplySeconds:
          type: integer
          minimum: 0
          maximum: 31536000
          description: >-
            How long an agent has to send the first reply before the session is reassigned. The timer pauses while no
            agent is present. 0 disables the timer. Defaults to 300.
        replyTargetSeconds:
          type: integer
          minimum: 0
          maximum: 604800
          description: >-
            The time within which every customer message should be answered, counted in business hours. The default of 0
            sets no target.
        firstReplyMoves:
          type: integer
          minimum: 0
          maximum: 100
          description: >-
            How many times a missed first reply or reply target can reassign a session before it sets `isAlerted`
            instead. Defaults to 2.
        reassignOverdue:
          type: boolean
          description: >-
            Whether a missed reply target reassigns the session, once its agent has had the whole time. Defaults to
            false.
        reassignWhenAway:
          type: boolean
          description: >-
            Whether `goneSeconds` also applies to agents who are away or idle, or have only hidden or stale tabs. They
            are warned after half the time. Otherwise, managers are alerted. Defaults to true.
        goneSeconds:
          type: integer
          minimum: 0
          maximum: 31536000
          description: >-
            How long a customer waits for an absent agent before the session is routed again. An agent who does nothing
            in that time becomes `idle`. Sessions move only while another agent is present. 0 disables the timer.
            Defaults to 900.
        autoCompleteSeconds:
          type: integer
          minimum: 0
          maximum: 31536000
          description: >-
            How long after an agent's last reply the session is completed if the customer does not write again. A
            session stays open while its last reply is `failed` or `uncertain`, unless the customer has blocked the bot
            or deleted their account. 0 disables the timer. Defaults to 86400.
        messagesPerMinute:
          type: integer
          minimum: 0
          maximum: 10000
          description: >-
            The maximum number of messages accepted from one customer per minute. Excess messages are dropped. An album
            of up to 10 parts counts as one message. Edits and button presses share a separate limit of the same size.
            The default of 0 means no limit.
        clickRetentionDays:
          type: integer
          minimum: 0
          maximum: 3660
          description: How many days clicks on the project's links are kept. The default of 0 keeps clicks indefinitely.
        clickIdParameter:
          type: string
          maxLength: 64
          pattern: '^[A-Za-z0-9_.-]*$'
          description: >-
            The query parameter in which a tracker or ad network passes its click ID, such as `subid`. Letter case does
            not matter. While this is set or the project has a conversion destination, new clicks keep their `clickIds`
            and `gpc`.
        sessionRetentionSeconds:
          type: integer
          maximum: 316224000
          description: >-
            How long a session and its messages are kept after its completion. Older sessions are deleted permanently,
            starting at once. The default of 0, or a negative value, keeps sessions indefinitely.
        hours: {$ref: '#/components/schemas/Hours'}
        botProgram: {$ref: '#/components/schemas/BotProgramSettings'}
        ratings: {$ref: '#/components/schemas/RatingSettings'}
        chats: {$ref: '#/components/schemas/ChatSettings'}
    ChatSettings:
      type: object
      description: >-
        The kinds of chats that the project serves besides private chats with its bot. A manager must also approve each
        account and group. Both are initially off. An update keeps the fields that it omits.
      properties:
        business: {type: boolean, description: Chats with Telegram Business accounts that connect the bot.}
        groups: {type: boolean, description: Groups that the bot is a member of.}
    ConnectedChatStatus: {type: string, enum: [requested, approved, declined]}
    ChatOptions:
      type: object
      properties:
        automaticMessages: {type: boolean, description: Whether the project's automatic messages are sent there. Off by default.}
        signsReplies: {type: boolean, description: Whether replies in a group begin with the agent's name. Off by default.}
        mentionsOnly:
          type: boolean
          description: >-
            Whether a group opens sessions only for messages that mention the bot or a colleague, or reply to one. Other
            messages are still stored. Off by default.
        anonymousAdministrators:
          type: string
          enum: [client, staff]
          description: Whether a group's anonymous administrators open sessions (`client`, the default) or answer them.
        answeredBy:
          type: string
          enum: [agents, both]
          description: With `agents`, the default, a bot program's messages to this chat are refused.
    ConnectedChat:
      type: object
      description: A Business account that has connected the project's bot, or a group that the bot was added to.
      required: [id, kind, telegramId, title, username, status, requestedAt, addedBy, connected, customers,
        automaticMessages, signsReplies, mentionsOnly, anonymousAdministrators, answeredBy]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        kind: {type: string, enum: [business, group]}
        telegramId:
          type: string
          description: The owner's user ID, or the group's chat ID, which changes when it becomes a supergroup.
        title: {type: string, description: The owner's name or the group's title.}
        username: {type: [string, 'null']}
        status: {$ref: '#/components/schemas/ConnectedChatStatus'}
        requestedAt: {$ref: '#/components/schemas/Time'}
        addedBy:
          type: [object, 'null']
          description: Who added the bot to a group, if that is known. It is kept only until a manager decides.
          required: [telegramId, name, username]
          properties:
            telegramId: {type: string}
            name: {type: string}
            username: {type: [string, 'null']}
        connected: {type: boolean, description: Whether the connection is enabled or the bot is in the group.}
        customers: {type: integer, description: The number of people or topics whose conversations are stored.}
        forum: {type: boolean, description: Whether the group has topics. Only for groups.}
        membership: {type: string, enum: [member, administrator, restricted, removed], description: The bot's status in the group. Only for groups.}
        rights:
          type: object
          description: What the owner lets the bot do. Only for Business accounts.
          required: [reply, read, deleteSent, deleteAll]
          properties:
            reply: {type: boolean}
            read: {type: boolean}
            deleteSent: {type: boolean}
            deleteAll: {type: boolean}
        automaticMessages: {type: boolean}
        signsReplies: {type: boolean}
        mentionsOnly: {type: boolean}
        anonymousAdministrators: {type: string, enum: [client, staff]}
        answeredBy: {type: string, enum: [agents, both]}
    ConnectedChats:
      type: object
      required: [index, items, next, counts]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/ConnectedChat'}}
        next: {$ref: '#/components/schemas/Next'}
        counts:
          type: object
          description: The numbers of all the project's chats, whatever the filters.
          required: [requested, approved, declined]
          properties:
            requested: {type: integer}
            approved: {type: integer}
            declined: {type: integer}
    RatingSettings:
      type: object
      description: >-
        Whether and how customers are asked to rate completed sessions. An update keeps the fields that it omits. A text
        has at most 1,000 bytes per language; an empty one is replaced by a built-in text.
      properties:
        enabled: {type: boolean, description: Initially false.}
        askComment: {type: boolean, description: Whether `commentPrompt` follows the first score. Initially true.}
        poorAtMost:
          type: integer
          minimum: 0
          maximum: 4
          description: The highest poor score; 0 for none. Initially 2.
        delaySeconds:
          type: integer
          minimum: 0
          maximum: 3600
          description: >-
            The time from a completion to the question, which is dropped if the session has reopened by then.
            Initially 15.
        question: {$ref: '#/components/schemas/LocalizedText'}
        commentPrompt: {$ref: '#/components/schemas/LocalizedText'}
        thanks: {$ref: '#/components/schemas/LocalizedText'}
    Rating:
      type: object
      description: >-
        A step of a rating. A comment is a text, other than a command, that replies to the comment prompt. The prompt is
        not sent while the customer has an open session.
      required: [step]
      properties:
        step: {type: string, enum: [asked, scored, commented]}
        score: {type: integer, minimum: 1, maximum: 5}
        poor: {type: boolean, description: Whether `score` was at most `ratings.poorAtMost`.}
        comment:
          type: string
          description: In an event only with `includeContent`, and only if no moderation rule withholds it.
    RatingFigures:
      type: object
      required: [asked, rated, responseRate, average, satisfaction, scores]
      properties:
        asked: {type: integer, description: 'Questions, including any that Telegram did not deliver.'}
        rated: {type: integer, description: Questions with a score.}
        responseRate: {type: [number, 'null'], description: '`rated` divided by `asked`.'}
        average: {type: [number, 'null']}
        satisfaction: {type: [number, 'null'], description: The share of 4s and 5s among the scores.}
        scores: {type: array, items: {type: integer}, description: 'How often each score was given, from 1 to 5.'}
    RatingReport:
      type: object
      required: [index, from, to, enabled, whole, gaps, all, agents, links, periods]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        enabled: {type: boolean, description: Whether the project asks for ratings now.}
        whole: {type: boolean, description: False while the node builds its report index.}
        gaps: {$ref: '#/components/schemas/ReportGaps'}
        all: {$ref: '#/components/schemas/RatingFigures'}
        agents:
          type: array
          description: A rating counts for the last agent who replied before the question.
          items:
            type: object
            required: [agent, figures]
            properties:
              agent: {$ref: '#/components/schemas/Named'}
              figures: {$ref: '#/components/schemas/RatingFigures'}
        links:
          type: array
          description: A rating counts for the customer's last link before the question, or for null without one.
          items:
            type: object
            required: [link, figures]
            properties:
              link: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]}
              figures: {$ref: '#/components/schemas/RatingFigures'}
        periods:
          type: array
          items:
            type: object
            required: [from, to, figures]
            properties:
              from: {type: string, format: date-time}
              to: {type: string, format: date-time}
              figures: {$ref: '#/components/schemas/RatingFigures'}
    RatingComments:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items:
          type: array
          items:
            type: object
            required: [session, ordinal, at, customer, agent, link, score, text]
            properties:
              session: {$ref: '#/components/schemas/ID'}
              ordinal: {type: string, description: The position of the comment in the session's history.}
              at: {type: string, format: date-time}
              customer: {$ref: '#/components/schemas/Named'}
              agent: {$ref: '#/components/schemas/Named'}
              link: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]}
              score: {type: [integer, 'null'], description: The last score for the question.}
              text: {type: [string, 'null'], description: Null if a moderation rule withholds the comment.}
        next: {$ref: '#/components/schemas/Next'}
    BotProgramSettings:
      description: How the project shares its bot with your program. Omitted fields keep their values.
      type: object
      properties:
        enabled: {type: boolean, description: Whether new conversations go to the program.}
        handoverCommands:
          type: array
          maxItems: 20
          items: {type: string, pattern: '^/[A-Za-z0-9_]{1,32}$'}
          description: The commands with which a customer asks for a person. Case is ignored. Defaults to `["/agent"]`.
        unreachableSeconds:
          type: integer
          minimum: 1
          maximum: 86400
          description: How long the program may be unreachable before its customers are handed over.
        duringHandover:
          type: string
          enum: [pass, refuse]
          description: What happens to the program's messages to a chat that a person has.
        idleSeconds:
          type: integer
          minimum: 1
          maximum: 604800
          description: The time from the customer's last message or button press to the end of a bot conversation.
    Hours:
      description: A project's business hours.
      type: object
      required: [zone, week]
      properties:
        zone:
          type: string
          description: >-
            An IANA time zone, such as `Europe/Vienna`. An empty string removes the business hours, so the project is
            always open.
        week:
          description: >-
            The weekly periods in which the project is open, in local time. A period ends on the next day if `to` is
            `00:00` or earlier than `from`. Otherwise `from` and `to` must differ.
          maxItems: 100
          type: array
          items:
            type: object
            required: [day, from, to]
            properties:
              day: {type: string, enum: [mon, tue, wed, thu, fri, sat, sun]}
              from: {type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$'}
              to: {type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$|^24:00$'}
        outside:
          type: string
          enum: [route, hold]
          description: >-
            What happens outside business hours. `route` (the default) assigns sessions as usual. `hold` keeps sessions
            in the queue until the project opens, but still allows claims and transfers.
        holidays:
          description: >-
            Local days on which the project is closed from midnight to midnight. A request without this field keeps the
            current holidays. Responses omit an empty list.
          maxItems: 366
          type: array
          items:
            type: object
            required: [date]
            properties:
              date: {type: string, pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}$'}
              yearly: {type: boolean, description: Whether the month and day count in every year. Defaults to false.}
        closures:
          description: >-
            Periods in which the project is closed. Each time is a local time, such as `2026-12-24T12:00`, or an RFC
            3339 timestamp, in the years 1970 to 2100. A request without this field keeps the current closures.
            Responses omit an empty list.
          maxItems: 100
          type: array
          items:
            type: object
            required: [from, to]
            properties:
              from: {type: string, maxLength: 40}
              to: {type: string, maxLength: 40, description: The end of the closure (exclusive).}
    Tags:
      type: array
      items: {type: string}
      description: >-
        Member tags. A tag is a skill, such as `billing`, or `lang:` followed by a BCP 47 language, such as
        `lang:pt-BR`. Each tag is 1 to 64 bytes without spaces or commas and is stored in lower case. A project can use
        up to 64 distinct member tags. Routing prefers members who match the session's language exactly, then members
        who match its primary subtag, then all others.
    WhatIfQuestion:
      type: object
      required: [from]
      properties:
        from: {$ref: '#/components/schemas/Time', description: The start of the time range to replay.}
        to:
          $ref: '#/components/schemas/Time'
          description: The end of the time range. An omitted or future time means now.
        changes: {$ref: '#/components/schemas/WhatIfChanges'}
    WhatIfChanges:
      description: >-
        The settings to simulate. An omitted setting follows its actual history, including changes made during the time
        range.
      type: object
      properties:
        mode: {$ref: '#/components/schemas/Mode'}
        balance: {$ref: '#/components/schemas/Balance'}
        backlogSeconds: {$ref: '#/components/schemas/BacklogSeconds'}
        assignOffline: {$ref: '#/components/schemas/AssignOffline'}
        scope: {$ref: '#/components/schemas/Scope'}
        seats: {$ref: '#/components/schemas/Limit'}
        openLimit: {$ref: '#/components/schemas/Limit'}
        newPerMinute: {$ref: '#/components/schemas/Rate'}
        members:
          type: array
          items: {$ref: '#/components/schemas/NewMember'}
          description: A complete member list that applies from the start of the time range.
        agents:
          description: Account limits to simulate for members of the project. These limits apply across all projects.
          type: array
          items:
            type: object
            required: [agent]
            properties:
              agent: {$ref: '#/components/schemas/ID'}
              openLimit: {$ref: '#/components/schemas/Limit'}
              newPerMinute: {$ref: '#/components/schemas/Rate'}
    WhatIfFigures:
      description: >-
        The results of one replay. A wait lasts from entering the queue until assignment, and is 0 for an immediate
        assignment. The wait statistics are null if no session was assigned.
      type: object
      required: [assigned, handedOn, medianWaitSeconds, p95WaitSeconds, longestWaitSeconds, unassignedSeconds, waiting, agents]
      properties:
        assigned: {type: integer, description: The number of assignments made on arrival or from the queue.}
        handedOn: {type: integer, description: The number of times a session moved from one agent to another.}
        medianWaitSeconds: {type: [number, 'null']}
        p95WaitSeconds: {type: [number, 'null']}
        longestWaitSeconds: {type: [number, 'null']}
        unassignedSeconds:
          type: number
          description: The total time that sessions spent in the queue during the time range.
        waiting: {type: integer, description: The number of unassigned sessions at the end of the time range.}
        agents:
          description: The number of assignments per agent, including sessions received from other agents.
          type: array
          items:
            type: object
            required: [agent, assigned]
            properties: {agent: {$ref: '#/components/schemas/Named'}, assigned: {type: integer}}
    WhatIf:
      type: object
      required: [index, from, to, asItWas, asAsked, changed, differences, notRepeated, unknown, record, journal]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time'}
        asItWas: {$ref: '#/components/schemas/WhatIfFigures', description: The results with the actual settings.}
        asAsked: {$ref: '#/components/schemas/WhatIfFigures', description: The results with the requested changes.}
        changed: {type: integer, description: The number of sessions that would have been assigned to different agents.}
        differences:
          description: The first 100 sessions counted in `changed`, each with its sequence of agents in both replays.
          type: array
          items:
            type: object
            required: [session, asItWas, asAsked]
            properties:
              session: {$ref: '#/components/schemas/ID'}
              asItWas: {type: array, items: {$ref: '#/components/schemas/Named'}}
              asAsked: {type: array, items: {$ref: '#/components/schemas/Named'}}
        notRepeated:
          type: integer
          description: The number of recorded agent actions that could not be replayed with the requested changes.
        unknown:
          type: integer
          description: The number of recorded actions on sessions that are too old to be in the journal.
        record:
          description: A comparison of the `asItWas` replay with the stored session histories.
          type: object
          required: [compared, different]
          properties:
            compared: {type: integer, description: The number of replayed assignments that were compared.}
            different:
              type: integer
              description: The number of assignments that differ. This is 0 unless the journal is incomplete.
        journal:
          type: object
          required: [since, index, entries]
          properties:
            since:
              type: [string, 'null']
              format: date-time
              description: The earliest time that this node can replay.
            index:
              $ref: '#/components/schemas/Index'
              description: The last log index in the journal, which can lag slightly behind the node's state.
            entries: {type: integer, description: The number of log entries that were replayed.}
    MemberRule:
      description: Selects the members who are listed in `agents` or have at least one of the `tags`.
      type: object
      properties:
        agents: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/ID'}}
        tags: {$ref: '#/components/schemas/Tags'}
    PoolChange:
      type: object
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 100
          description: A name that is unique in the project, 1 to 100 bytes.
        only:
          $ref: '#/components/schemas/MemberRule'
          description: The members of the pool. At least one agent or tag is required.
        untilSeconds:
          type: integer
          minimum: -1
          maximum: 604800
          description: >-
            How long a session waits for the pool before all members of the project become eligible, not counting the
            time for which the project holds its sessions. After a transfer to the pool, the time starts at the transfer.
            The default of -1 keeps the restriction indefinitely.
        acceptsTransfers:
          type: boolean
          description: Whether agents can transfer sessions to the pool. Defaults to false.
    NewPool:
      allOf: [{$ref: '#/components/schemas/PoolChange'}]
      type: object
      required: [name, only]
    Pool:
      description: A subset of a project's members to which a link, customer tag, handover or transfer can restrict a session.
      type: object
      required: [id, project, name, only, untilSeconds, acceptsTransfers, manned, members]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        only: {$ref: '#/components/schemas/MemberRule'}
        untilSeconds:
          type: [integer, 'null']
          description: >-
            How long a session waits for the pool before all members become eligible. Null means indefinitely.
        acceptsTransfers: {type: boolean}
        manned:
          type: boolean
          description: >-
            Whether the pool has an active member with the `reply` permission. Routing ignores a pool that has none.
        members:
          type: array
          items: {$ref: '#/components/schemas/Named'}
          description: The members that `only` currently selects.
    Pools:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Pool'}}
        next: {$ref: '#/components/schemas/Next'}
    TransferPools:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Named'}}
        next: {$ref: '#/components/schemas/Next', description: Always null.}
    Checkup:
      type: object
      required: [index, project, at, verdict, checks, deliveries, clocks]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        project: {$ref: '#/components/schemas/ID'}
        at: {$ref: '#/components/schemas/Time'}
        verdict: {$ref: '#/components/schemas/Verdict'}
        checks:
          description: The ten project checks, always in the same order.
          type: array
          minItems: 10
          maxItems: 10
          items: {$ref: '#/components/schemas/Check'}
        deliveries: {$ref: '#/components/schemas/Check', description: The check for undelivered messages.}
        botProgram: {$ref: '#/components/schemas/Check', description: Present only if the project has a bot program.}
        chats: {$ref: '#/components/schemas/Check', description: Present only if the `chats` setting has a kind turned on.}
        clocks: {$ref: '#/components/schemas/Check', description: The check for clock skew in the cluster.}
        recommendations:
          description: Project settings that are worth turning on. They do not affect `verdict`. Absent if there are none.
          type: array
          items:
            type: object
            required: [setting, text]
            properties:
              setting: {type: string, description: 'The name of the setting, such as `reassignWhenAway`.'}
              text: {type: string}
    Verdict:
      description: >-
        The severity of a finding, in ascending order. A check or checkup has the severity of its worst finding.
        `unknown` means that the check could not be performed.
      enum: [ok, unknown, warning, problem]
    Check:
      type: object
      required: [id, title, verdict, evidence, fix]
      properties:
        id:
          description: |
            The check. Each check reports the following conditions:

            - `botToken`: The token is missing, is rejected by Telegram or belongs to a bot other than `botUsername`.
            - `webhook`: The Telegram webhook is missing, has the wrong path or does not point to a node. The check also
              reports 100 or more pending updates, a delivery failure in the last hour, an incomplete
              `allowed_updates` list, and failures of polling or of registering changed settings.
            - `links`: A link is disabled or expired, leads to a bot other than the token's, uses a deleted pool, or has
              a rule that leads to a project without a bot token. If the links work but have `dependsOnNode`, the
              finding `linksWork` is a `warning`, and its `values.url` is the node's public URL.
            - `roster`: The project or a pool has no active member with the `reply` permission.
            - `scope`: The project or a pool has no member who is in scope and has a seat. The check also reports a link
              whose language or `prefer` rule matches no such member, and members who are out of scope while sessions
              are waiting.
            - `seats`: A member with the `reply` permission has no seat.
            - `stalePages`: A visible console tab has not displayed a session that was assigned over a minute ago.
            - `notifications`: None of an online agent's tabs may show notifications. The verdict is `unknown` if no
              agent is online.
            - `completed`: One of the newest 1,000 completed sessions has a later message from a blocked customer, or a
              previously assigned session is back in the queue.
            - `signIns`: A member has never signed in or has not been online for 7 days.
            - `deliveries`: An open session, or one with `undelivered`, has `failed` or `uncertain` messages.
            - `botProgram`: The program has never connected, is not taking updates or is unreachable. The check also
              reports an update that has been in the backlog for a minute, and one dropped in the last 24 hours.
            - `chats`: BotFather does not allow Business connections or groups, privacy mode hides a group's messages,
              or the bot was disconnected, removed or restricted or lacks a right. The check also reports waiting
              requests, and chats that a bot program may answer too.
            - `clocks`: A node's clock (`warning`) or log time (`problem`) is off by more than 5 seconds. See
              docs/operating/clocks.md.
          enum: [botToken, webhook, links, roster, scope, seats, stalePages, notifications, completed, signIns, deliveries, botProgram, chats, clocks]
        title: {type: string}
        verdict: {$ref: '#/components/schemas/Verdict'}
        evidence:
          description: The findings, worst first. If there are more than 20, a final item states how many were omitted.
          type: array
          minItems: 1
          maxItems: 21
          items:
            type: object
            required: [verdict, text, code, values]
            properties:
              verdict: {$ref: '#/components/schemas/Verdict'}
              text: {type: string}
              code:
                description: The kind of finding. Later releases may add codes; show `text` for an unknown one.
                type: string
                enum: [clocksAgree, logTimeAhead, logTimeBehind, clockAhead, clockBehind, more, bot, noToken,
                  tokenRefused, botLoggedOut, otherBot, botFrozen,
                  telegramUnavailable, webhook, noWebhook, foreignWebhook, otherAddress,
                  updatesPending, webhookError, webhookNotChecked, polling, webhookBlocksPolling, pollingFails,
                  webhookBroken,
                  syncFails, missingUpdates, noLinks, linksWork, linkDisabled, linkExpired, linkToOtherBot,
                  linkToUnreadyProject, linkWithoutPool, staffed, staffedWithPools, noMembers, emptyPool, inScope,
                  nobodyInScope, poolOutOfScope, languageUnspoken, nobodyPreferred, outOfScope, outOfScopeWithQueue,
                  seatsUnlimited, seats, noSeat, noTabs, tabsCurrent, staleTab, notificationsAllowed,
                  notificationsBlocked, notificationsNotChecked, active, neverSignedIn, inactive, completedQuiet,
                  blockedCustomerWrote, waitingAgain, delivered, deliveryFailed, deliveryUncertain,
                  deliveryDelayed, botAPIDown, programConnected, programNeverConnected, programDisconnected,
                  programUnreachable, programBacklog, programDropped, chatsServed, chatRequests, businessModeOff,
                  groupsNotAllowed, privacyModeOn, privacyMode, chatDisconnected, botRemoved, botRestricted,
                  cannotReply, missingRights, programAlsoAnswers]
              values:
                description: The values in `text`. Which ones are present depends on `code`.
                type: object
                properties:
                  count: {type: integer}
                  limit: {type: integer}
                  seconds: {type: integer, description: The clock skew.}
                  at: {$ref: '#/components/schemas/Time'}
                  node: {type: string}
                  project: {type: string, description: A project's name.}
                  language: {type: string}
                  username: {type: string}
                  url: {type: string}
                  expected: {type: array, items: {type: string}, description: "Expected usernames, URLs, update types or rights."}
                  cause: {type: string, description: "The kind of a polling, webhook or delivery failure."}
                  failureCause: {type: string, description: As in the history item of a failed message.}
                  reason: {type: string, description: The failure as Telegram or the node reported it.}
              agent: {$ref: '#/components/schemas/Named'}
              link: {$ref: '#/components/schemas/Named'}
              pool: {$ref: '#/components/schemas/Named'}
              chat: {$ref: '#/components/schemas/Named'}
              session: {$ref: '#/components/schemas/ID'}
        registerURL:
          type: string
          description: Present if passing this URL to `setWebhook` repairs a finding.
        fix:
          description: Human-readable advice, or null if no action is needed.
          type: [string, 'null']
    ConfirmLoss:
      type: boolean
      description: >-
        Unless this is true, a change that would delete stored data fails with 422 `needs_confirmation`. See
        docs/reference/api.md#changes-that-delete-data.
    NewProject:
      description: Needs `botUsername`, unless it has a `token` and Telegram responds.
      allOf: [{$ref: '#/components/schemas/ProjectChange'}]
      type: object
      required: [name]
    Member:
      type: object
      required: [agent, permissions, inScope, tags, weight, staleSince]
      properties:
        agent: {$ref: '#/components/schemas/Named'}
        permissions: {type: array, items: {$ref: '#/components/schemas/Permission'}}
        inScope:
          type: boolean
          description: Whether routing considers this member when the project's `scope` is `specifiedAgents`.
        tags: {$ref: '#/components/schemas/Tags'}
        weight: {type: integer, description: The member's weight in `fairShare` mode.}
        staleSince:
          description: >-
            If the member's visible console tabs are stale, the time at which they stopped displaying new assignments.
            Otherwise null.
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
    Members: {type: array, items: {$ref: '#/components/schemas/Member'}}
    NewMember:
      type: object
      required: [agent, permissions]
      properties:
        agent: {$ref: '#/components/schemas/ID'}
        permissions: {type: array, items: {$ref: '#/components/schemas/Permission'}}
        inScope:
          type: boolean
          description: >-
            Whether routing considers this member when the project's `scope` is `specifiedAgents`. Defaults to true.
        tags:
          $ref: '#/components/schemas/Tags'
          description: The member's skills and languages. If omitted, an existing member keeps their tags.
        weight:
          type: integer
          minimum: 1
          maximum: 1000
          description: >-
            In `fairShare` mode, a member with twice the weight gets twice the leads per hour. If omitted, an existing
            member keeps their weight, and a new one gets 100.
    Project:
      description: >-
        A Telegram bot with its members and routing settings. See `ProjectChange` for the meaning of each setting. A
        disabled timer is returned as null. `assignOffline` is absent if it is set to `default`.
      type: object
      required: [id, name, botUsername, hasToken, mode, balance, scope, claim, claimOnly, openLimit, newPerMinute,
        reopenSeconds, firstReplySeconds, firstReplyMoves, goneSeconds, autoCompleteSeconds, messagesPerMinute,
        clickRetentionDays, hours, hoursKnownUntil, members, webhookPath]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        membersETag:
          $ref: '#/components/schemas/ETag'
          description: The version of the member list, for use in `If-Match` when replacing the members.
        id: {$ref: '#/components/schemas/ID'}
        status: {$ref: '#/components/schemas/Lifecycle'}
        openSessions: {type: integer, minimum: 0, description: The number of assigned and waiting sessions.}
        name: {type: string}
        botUsername: {type: string}
        hasToken: {type: boolean, description: Whether a bot token is set.}
        intake: {$ref: '#/components/schemas/Intake'}
        mode: {$ref: '#/components/schemas/Mode'}
        balance: {$ref: '#/components/schemas/Balance'}
        backlogSeconds: {type: integer}
        assignOffline: {$ref: '#/components/schemas/AssignOffline'}
        scope: {$ref: '#/components/schemas/Scope'}
        seats: {type: integer, description: Absent if there is no seat limit.}
        claim: {$ref: '#/components/schemas/Claim'}
        claimOnly: {type: boolean}
        preferPreviousAgent: {type: boolean}
        dedicatedAgents: {type: boolean}
        pushNotifications: {type: boolean}
        phoneAvailabilitySeconds: {type: [integer, 'null']}
        phoneOpenSeconds: {type: [integer, 'null']}
        features: {type: array, items: {$ref: '#/components/schemas/OptionalFeature'}}
        openLimit: {type: integer}
        newPerMinute: {type: integer}
        hiddenGraceSeconds: {type: integer, description: Absent if hidden tabs always count as visible.}
        reopenSeconds: {type: integer}
        firstReplySeconds: {type: [integer, 'null']}
        replyTargetSeconds: {type: [integer, 'null']}
        firstReplyMoves: {type: integer}
        goneSeconds: {type: [integer, 'null']}
        reassignWhenAway: {type: boolean}
        reassignOverdue: {type: boolean}
        autoCompleteSeconds: {type: [integer, 'null']}
        messagesPerMinute: {type: integer}
        clickRetentionDays: {type: [integer, 'null'], description: Null if clicks are kept indefinitely.}
        clickIdParameter: {type: string}
        sessionRetentionSeconds: {type: [integer, 'null'], description: Null if sessions are kept indefinitely.}
        hours: {oneOf: [{$ref: '#/components/schemas/Hours'}, {type: 'null'}]}
        botProgram: {$ref: '#/components/schemas/BotProgramSettings'}
        ratings: {$ref: '#/components/schemas/RatingSettings'}
        chats: {$ref: '#/components/schemas/ChatSettings'}
        hoursKnownUntil:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: >-
            The time up to which the cluster has converted the business hours to UTC. The cluster extends this time
            automatically. Beyond it, the project counts as open.
        members: {type: array, items: {$ref: '#/components/schemas/Member'}}
        webhookPath:
          type: string
          description: The path at which every node accepts Telegram updates for this project.
    Projects:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Project'}}
        next: {$ref: '#/components/schemas/Next'}

    AgentChange:
      type: object
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: 'The display name, 1 to 100 bytes.'}
        password: {type: string, minLength: 8, maxLength: 1024, description: 'The password, 8 to 1,024 bytes.'}
        currentPassword:
          type: string
          description: >-
            Checked when an account changes its own password. It is required if the account uses two-factor sign-in,
            and while company sign-in is on.
        isAdmin: {type: boolean}
        isActive:
          type: boolean
          description: >-
            Set to false to deactivate the account. Deactivation signs the agent out, disables their API tokens and
            removes them from their open sessions.
        handOver:
          description: >-
            The agent who takes over the open sessions. Allowed only when `isActive` is false. By default, the sessions
            return to the queue.
          $ref: '#/components/schemas/ID'
        openLimit:
          $ref: '#/components/schemas/Limit'
          description: The agent's maximum number of open sessions across all projects. 0 means no limit.
        newPerMinute:
          $ref: '#/components/schemas/Rate'
          description: The agent's maximum number of new sessions per minute across all projects. 0 means no limit.
    NewAgent:
      type: object
      required: [login, name, password]
      properties:
        login:
          type: string
          minLength: 1
          maxLength: 64
          description: A unique sign-in name, 1 to 64 bytes. It cannot be changed later.
        name: {type: string, minLength: 1, maxLength: 100, description: 'The display name, 1 to 100 bytes.'}
        password: {type: string, minLength: 8, maxLength: 1024, description: 'The password, 8 to 1,024 bytes.'}
        isAdmin: {type: boolean, description: Defaults to false.}
    Agent:
      type: object
      required: [id, login, name, isAdmin, isActive, away, presence, openSessions, openLimit, newPerMinute]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        id: {$ref: '#/components/schemas/ID'}
        login: {type: string}
        status: {$ref: '#/components/schemas/Lifecycle'}
        name: {type: string}
        isAdmin: {type: boolean}
        isActive: {type: boolean}
        hasTwoFactor: {type: boolean, description: Whether the account uses two-factor sign-in. Only for administrators.}
        sso: {$ref: '#/components/schemas/AgentSSO'}
        formerSso:
          description: A link that is kept while company sign-in is off or has another issuer. Only for administrators.
          type: object
          required: [issuer, subject, label]
          properties:
            issuer: {type: string}
            subject: {type: string}
            label: {type: string}
        isTokenManaged:
          type: boolean
          description: >-
            Present and true if an API token set the account up. It cannot reset a second factor or lift the requirement.
        hasChosenPassword:
          type: boolean
          description: >-
            False while the account waits for a one-time link to be used, has the password that `serve` printed, or has
            only a company sign-in.
        away: {type: boolean}
        presence: {$ref: '#/components/schemas/PresenceWord'}
        phoneUntil: {$ref: '#/components/schemas/PhoneUntil'}
        openSessions:
          type: integer
          minimum: 0
          description: The number of the agent's open sessions that are visible to the caller and not snoozed.
        snoozedSessions: {type: integer, minimum: 0, description: The same for snoozed sessions.}
        load: {type: integer, minimum: 0, description: How many of `openSessions` count towards `openLimit`.}
        openLimit:
          type: integer
          minimum: 0
          description: The agent's maximum number of open sessions across all projects. 0 means no limit.
        newPerMinute:
          type: integer
          minimum: 0
          description: The agent's maximum number of new sessions per minute across all projects. 0 means no limit.
        lastSignIn: {type: string, format: date-time, description: Absent if the agent has never signed in.}
        onlineSeconds:
          type: integer
          minimum: 0
          description: The total time that the agent has been online.
    Agents:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Agent'}}
        next: {$ref: '#/components/schemas/Next'}

    TokenScope:
      type: string
      enum: [read, sessions, manage]
      description: |
        The requests that an API token can make:

        - `read`: `GET` requests.
        - `sessions`: Other requests under `/api/v1/sessions`, `/api/v1/outbox` and `/api/v1/me`, and changes of profiles
          and outcomes.
        - `manage`: All remaining requests. A token that acts for an administrator can create accounts and set other
          agents' passwords.
    NewToken:
      type: object
      required: [name, scopes]
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: 'The display name, 1 to 100 bytes.'}
        agent:
          description: The agent that the token acts for. Defaults to the caller.
          $ref: '#/components/schemas/ID'
        scopes: {type: array, minItems: 1, items: {$ref: '#/components/schemas/TokenScope'}}
        expiresAt:
          type: string
          format: date-time
          description: When the token expires. By default, the token is valid until it is revoked.
    Token:
      type: object
      required: [id, name, agent, scopes, createdAt, expiresAt]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        agent: {$ref: '#/components/schemas/Named'}
        scopes: {type: array, items: {$ref: '#/components/schemas/TokenScope'}}
        createdAt: {$ref: '#/components/schemas/Time'}
        expiresAt: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        token:
          type: string
          pattern: '^rh_[A-Za-z0-9_-]{43}$'
          description: The secret value to send as a bearer token. Returned only when the token is created.
    Tokens:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Token'}}
        next: {$ref: '#/components/schemas/Next'}

    HookEvent:
      type: string
      enum: [session.assigned, session.completed, session.overdue, link.clicked, session.opened, session.unassigned,
        session.reopened, session.tagged, customer.updated,
        message.received, message.sent, message.failed, bot.handover, bot.resumed,
        bot.completed, rating.received, rating.poor, outcome.recorded, outcome.corrected,
        customer.erased, customer.unsubscribed, customer.subscribed, customer.blocked, customer.unblocked]
      description: |
        An event type:

        - `session.assigned`: A session was assigned to an agent by routing, a claim, a transfer, a takeover or a
          reopening.
        - `session.completed`: A session was completed.
        - `link.clicked`: A person clicked one of the project's magic links. Bots and prefetches do not trigger this
          event.
        - `session.overdue`: A session missed the reply target.
        - `session.opened`: A customer started a session.
        - `session.unassigned`: A session entered the queue. One that goes straight to an agent has only
          `session.assigned`.
        - `session.reopened`: The customer or an agent reopened a completed session.
        - `session.tagged`: A session's tags changed.
        - `customer.updated`: A customer's tags, fields or dedicated agent changed. `session` is their latest session,
          `tags` has the customer's tags, and `changedFields` the keys of the fields that changed.
        - `message.received`: A customer's message was stored. Edits, reactions, button presses and the messages of a
          customer whom the team has blocked do not trigger this event, except for an edit that is stored as a message.
        - `message.sent`: Telegram accepted a message of an agent, the project or the bot program. Edits and deletions
          do not trigger this event.
        - `message.failed`: A reply, notice or automatic message failed or became uncertain. `message.sent` follows if
          it is delivered after all.
        - `bot.handover`: A conversation went from the bot to a person.
        - `bot.resumed`: An agent returned a conversation to the bot, or the bot program took a waiting one back.
        - `bot.completed`: A session ended while the bot had it.
        - `rating.received`: A customer gave a score, changed it or commented.
        - `rating.poor`: A score was at most `ratings.poorAtMost`. Sent once per question.
        - `outcome.recorded`: A lead, sale or refund was recorded.
        - `outcome.corrected`: `agent` corrected or voided an outcome.

        These types have `customer` instead of `session`, and expire after 24 hours even if the webhook is disabled:

        - `customer.erased`: A customer was erased. The event has only their ID, and replaces their pending events of
          the next four types.
        - `customer.unsubscribed`: A customer was unsubscribed from broadcasts.
        - `customer.subscribed`: An unsubscribe was undone.
        - `customer.blocked`: The team blocked a customer, or the customer blocked the bot. `cause` says which.
        - `customer.unblocked`: One of those blocks was lifted.
    HookChange:
      type: object
      properties:
        url:
          type: string
          minLength: 1
          maxLength: 1024
          description: >-
            The HTTP or HTTPS URL that receives events. The URL must be ASCII and have no credentials or fragment. A
            loopback or private address fails with 422 `private_address` unless the node sets `hooks.allowPrivate`.
        events: {type: array, minItems: 1, items: {$ref: '#/components/schemas/HookEvent'}}
        enabled:
          type: boolean
          description: Defaults to true. A disabled webhook queues no new events but keeps its pending deliveries.
        includeContent:
          type: boolean
          description: >-
            Whether events have message text, file names and the customer's name and username. Defaults to false.
            Turning it off also applies to pending deliveries. Notes are never included.
    NewHook:
      allOf:
        - {$ref: '#/components/schemas/HookChange'}
        - {type: object, required: [url, events]}
    Hook:
      description: An outgoing webhook and its delivery statistics.
      type: object
      required: [id, project, url, events, enabled, createdAt, waiting, delivered, givenUp, dropped, failures, nextTry,
        lastDelivered, lastFailed, lastError]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        url: {type: string}
        events: {type: array, items: {$ref: '#/components/schemas/HookEvent'}}
        enabled: {type: boolean}
        includeContent: {type: boolean}
        createdAt: {$ref: '#/components/schemas/Time'}
        waiting: {type: integer, minimum: 0, maximum: 10000, description: The number of pending deliveries.}
        delivered: {type: integer, minimum: 0, description: The number of successful deliveries.}
        givenUp:
          type: integer
          minimum: 0
          description: The number of deliveries that were skipped, or abandoned after 24 hours.
        dropped:
          type: integer
          minimum: 0
          description: The number of deliveries that were discarded because the queue was full.
        failures: {type: integer, minimum: 0, description: The current number of consecutive failed attempts.}
        nextTry:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: When the delivery that failed last is retried. Null if a delivery has succeeded since.
        lastDelivered: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        lastFailed: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        lastError: {type: [string, 'null']}
        secret:
          type: string
          pattern: '^rhs_[A-Za-z0-9_-]{43}$'
          description: The signing secret. Returned only when the webhook is created or the secret is rotated.
        etag: {$ref: '#/components/schemas/ETag'}
    Hooks:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Hook'}}
        next: {$ref: '#/components/schemas/Next'}
    HookPing:
      type: object
      required: [delivery]
      properties:
        delivery: {type: string, description: The ID of the queued delivery.}
    HookPost:
      description: |
        The JSON body that Roundhouse posts to an outgoing webhook. Each request has these headers:

        - `Roundhouse-Event`: The event type.
        - `Roundhouse-Delivery`: The delivery ID, which equals `id`.
        - `Roundhouse-Signature`: `t=TIMESTAMP,v1=SIGNATURE`. The timestamp is in Unix seconds. The signature is the
          hex-encoded HMAC-SHA-256 of the timestamp, a period and the raw body. The key is the whole secret, including
          its `rhs_` prefix. Reject a request if its signature is wrong or its timestamp is more than a few minutes old.

        Respond with any 2xx status within 10 seconds. A 410 response disables the webhook. Any other result, including
        a redirect, is retried after 5 seconds, 30 seconds, 2 minutes, 10 minutes and then every hour. When an attempt
        fails, all deliveries older than 24 hours are abandoned.

        Events arrive at least once, and each customer's in order. Up to 64 requests are in flight; see
        docs/guides/integrations.md#retries. Pending deliveries survive node failures, within the limits of
        docs/reference/limits.md#replicated-tables.

        Erasure and retention remove text, names, failure reasons and `tags` from pending events. The list of pending
        deliveries never shows text or customers' names.
      type: object
      required: [id, event, at, project, data]
      properties:
        id:
          type: string
          description: The delivery ID. It is the same for every attempt, so use it to detect duplicates.
        event: {oneOf: [{$ref: '#/components/schemas/HookEvent'}, {type: string, enum: [ping]}]}
        failures: {type: integer, minimum: 0, description: The failed attempts. Only in the list of pending deliveries.}
        at: {$ref: '#/components/schemas/Time'}
        project: {$ref: '#/components/schemas/Named'}
        data:
          description: >-
            Session, message and bot events have `session`. `link.clicked` has `link` and `click`, and `session.opened`
            has `link` if the customer came through one. For `ping`, this object is empty.
          type: object
          properties:
            session:
              type: object
              required: [id, version, customer]
              properties:
                id: {$ref: '#/components/schemas/ID'}
                version: {type: integer, description: The session's version immediately after the event.}
                customer:
                  type: [string, 'null']
                  description: >-
                    The session's `customer.id`, which in a private chat is the Telegram user ID. A negative pseudonym
                    after erasure, or null if the session was deleted before the event was delivered.
                kind: {$ref: '#/components/schemas/CustomerKind'}
                telegramId: {$ref: '#/components/schemas/CustomerTelegramID'}
                chat: {$ref: '#/components/schemas/CustomerChat'}
                name: {type: string, description: The customer's name at delivery. Requires `includeContent`.}
                username: {type: string, description: The customer's username at delivery. Requires `includeContent`.}
                withBot:
                  type: boolean
                  description: >-
                    Whether this is a conversation with the bot. Absent from `session.assigned`, `session.completed`
                    and `session.overdue`.
            customer:
              type: object
              description: For all `customer.*` events except `customer.updated`.
              required: [id]
              properties:
                id: {type: string, description: The `customer.id` of their sessions before any erasure.}
            agent:
              $ref: '#/components/schemas/Named'
              description: >-
                The assigned agent, or the last agent of a completed or unassigned session. In other events, the agent
                who wrote the message or made the change. Absent if there is none.
            cause:
              type: string
              description: >-
                For `session.unassigned`: `new`, `reopen`, `giveBack`, `leaving`, `gone`, `unopened`, `handover` or
                `transfer`. For `bot.handover`: the `cause` of a history item's `handover`. For a block or a subscription,
                who made the change: `customer`, `staff` or `import`.
            message:
              type: object
              required: [ordinal, from, kind]
              properties:
                ordinal: {type: string, description: The message's position in the session's history.}
                from:
                  type: string
                  enum: [customer, agent, system, bot, staff]
                  description: >-
                    `staff` answered in Telegram itself, in a Business chat or a group. Greetings, channel posts and
                    other bots' messages there are from `system`.
                author: {$ref: '#/components/schemas/Author'}
                kind:
                  type: string
                  description: >-
                    As a history item's `messageKind`, or `withheld` if a moderation rule hides the message, which then
                    has no text.
                text: {type: string, description: The text or caption. Requires `includeContent`.}
                fileName: {type: string, description: Requires `includeContent`.}
                delivery: {type: string, enum: [failed, uncertain], description: Only in `message.failed`.}
                failure: {type: string, description: As in the history item.}
                failureCode: {type: string, description: As in the history item.}
                outbox:
                  $ref: '#/components/schemas/ID'
                  description: Only for a notice. Each of its parts has the `outbox` ID that its sender got.
            changedFields: {type: array, items: {type: string}}
            dedicatedAgent:
              $ref: '#/components/schemas/MaybeNamed'
              description: For `customer.updated`, the new dedicated agent. Absent unless the event changed it.
            previousDedicatedAgent:
              $ref: '#/components/schemas/MaybeNamed'
              description: The dedicated agent before that change. Present only together with `dedicatedAgent`.
            fields:
              $ref: '#/components/schemas/ProfileFields'
              description: For `customer.updated`, the customer's values at delivery. Requires `includeContent`.
            rating: {$ref: '#/components/schemas/Rating', description: 'For `rating.*` events, whose `agent` is the rated one.'}
            outcome: {$ref: '#/components/schemas/Outcome', description: 'For `outcome.*` events.'}
            tags:
              type: object
              required: [added, removed, current]
              properties:
                added: {type: array, items: {type: string}}
                removed: {type: array, items: {type: string}}
                current: {type: array, items: {type: string}}
            link:
              type: object
              required: [id, code, name]
              properties:
                id: {$ref: '#/components/schemas/ID'}
                code: {type: string}
                name: {type: string}
            click:
              type: object
              required: [id, at]
              properties:
                id: {type: string}
                at: {$ref: '#/components/schemas/Time'}
    DeliveryAttempt:
      type: object
      required: [at, delivery, event, attempt, outcome, status, error, durationMilliseconds, nextTry]
      properties:
        at: {$ref: '#/components/schemas/Time', description: When the result was recorded.}
        delivery: {type: string, description: The delivery ID.}
        event: {type: string, description: The event type.}
        attempt: {type: integer, minimum: 1, description: 1 for the first recorded attempt of the delivery.}
        outcome:
          type: string
          enum: [delivered, failed, gone]
          description: '`gone` means that the receiver returned 410, which disabled the webhook.'
        status: {type: [integer, 'null'], description: The HTTP status. Null if there was no response.}
        error: {type: [string, 'null'], description: 'Why the attempt failed, cut to 300 bytes.'}
        durationMilliseconds:
          type: [integer, 'null']
          minimum: 0
          description: The time for connecting and the response. Null if no request could be built.
        nextTry:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: >-
            The retry that this attempt scheduled. Null if the delivery succeeded or expired, or the webhook was
            disabled.
    DeliveryAttempts:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/DeliveryAttempt'}}
        next: {$ref: '#/components/schemas/Next'}
    ConversionEvent:
      description: |
        An event to report, for the customer's last click within the attribution window that has an ID for the platform:

        - `started`: the visitor started the bot. Once per click.
        - `reachedPerson`: an agent was assigned for the first time after the click. Once per click.
        - `outcome`: an outcome of this type was recorded. A correction applies to a conversion that still waits. One
          that was sent is neither repeated nor recalled, but a change of type sends the new type's event. Meta gets a
          `Purchase` when its amount is added, and each event once for an order. A postback with net amounts gets every
          correction and refund, also if the refund's type is not among its events.
      type: object
      required: ['on', name]
      properties:
        'on': {type: string, enum: [started, reachedPerson, outcome]}
        outcome: {type: [string, 'null'], description: The key of the outcome type. Only with `outcome`.}
        name:
          type: string
          minLength: 1
          maxLength: 100
          description: The status or event name that the platform receives, such as `sale` or `Purchase`.
    ConversionDestinationChange:
      type: object
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: Unique in the project. Up to 100 bytes.}
        type:
          type: string
          enum: [postback, meta, google]
          description: |
            Cannot be changed.

            - `postback` makes a GET request to `url`. Any 2xx status is a success, and redirects are not followed.
            - `meta` posts one event with the action source `chat` to the Conversions API. It has the `fbclid` as `fbc`,
              the click's IP address and user agent as far as they are kept, the transaction ID as `order_id`, and the
              amount. One whose currency is not in ISO 4217 is converted to the reporting currency, if it has a rate.
            - `google` sends nothing, and offers a CSV file.

            Failures are retried like those of outgoing webhooks, for 24 hours. The conversions of one click are sent in
            order, at least once each, and always with the same event ID. An event that Meta refuses with `is_transient:
            false` fails at once, unless the error concerns the token, the pixel or a rate limit.
        enabled:
          type: boolean
          description: >-
            True by default. A disabled destination's queue waits. It gets no new conversions, except for a postback's
            refunds and corrections.
        events: {type: array, minItems: 1, maxItems: 32, items: {$ref: '#/components/schemas/ConversionEvent'}}
        sendContactDetails:
          type: boolean
          description: >-
            Whether the Telegram ID and the customer fields with the keys `email` and `phone` may be sent. Meta gets
            their SHA-256 hashes, and only phone numbers with a country code. False by default. Not for `google`.
        url:
          type: string
          minLength: 1
          maxLength: 2048
          writeOnly: true
          description: |
            A postback's URL template, which is a secret. Required while it is enabled. Values are percent-encoded, and
            empty if there is none. The path and the query can have these placeholders:

            - `{click_id}` (the project's `clickIdParameter`), `{fbclid}`, `{gclid}`, `{gbraid}`, `{wbraid}` and
              `{ttclid}`. A conversion is skipped if the URL has some of these and all are empty.
            - `{event}` (the event's `name`), `{event_id}`, `{time}` (Unix seconds) and `{link}` (its code).
            - `{amount}` (never negative or converted), `{currency}` and `{transaction_id}`.
            - `{order_id}`, which an order's lead, sale and refunds share; `{status}`, `{net_amount}` and
              `{net_currency}` for the order; and `{click_status}`, `{click_net_amount}` and `{click_net_currency}` for
              all orders of the click. A status is the `name` of the sale, or `rejected` once refunds and corrections
              leave 0. A net amount can be negative.
            - With `sendContactDetails`: `{email}`, `{phone}` and `{telegram_id}`, not hashed.
        pixelId: {type: string, pattern: '^[0-9]{1,32}$', description: Meta's pixel or dataset ID. Required for `meta`.}
        accessToken:
          type: string
          minLength: 1
          maxLength: 2048
          writeOnly: true
          description: Meta's access token, which is a secret. Required while the destination is enabled.
        testEventCode:
          type: string
          maxLength: 64
          description: The code from Meta's Events Manager, which only test conversions carry. Empty removes it.
    NewConversionDestination:
      allOf:
        - {$ref: '#/components/schemas/ConversionDestinationChange'}
        - {type: object, required: [name, type, events]}
    ConversionDestination:
      type: object
      required: [id, project, name, type, enabled, events, sendContactDetails, host, pixelId, testEventCode, hasSecret,
        createdAt, waiting, delivered, skipped, givenUp, dropped, lastDelivered, lastFailed, lastError]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        type: {type: string, enum: [postback, meta, google]}
        enabled: {type: boolean}
        events: {type: array, items: {$ref: '#/components/schemas/ConversionEvent'}}
        sendContactDetails: {type: boolean}
        host: {type: [string, 'null'], description: The host and port of a postback's URL.}
        pixelId: {type: [string, 'null']}
        testEventCode: {type: [string, 'null']}
        hasSecret: {type: boolean, description: Whether a URL or an access token is stored.}
        createdAt: {$ref: '#/components/schemas/Time'}
        waiting: {type: integer, minimum: 0, description: The number of queued conversions.}
        delivered: {type: integer, minimum: 0, description: 'The number of accepted conversions, without tests.'}
        skipped: {type: integer, minimum: 0, description: The number that could not or must not be sent.}
        givenUp: {type: integer, minimum: 0, description: The number that were refused or abandoned after 24 hours.}
        dropped:
          type: integer
          minimum: 0
          description: The number that found the queue full. It holds 10,000, and from 5,000 on takes only outcomes.
        lastDelivered: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        lastFailed: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        lastError: {type: [string, 'null'], description: Why the latest request failed. Null after a success.}
        etag: {type: string, description: The version for `If-Match`.}
    ConversionDestinations:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/ConversionDestination'}}
        next: {$ref: '#/components/schemas/Next'}
    ConversionAttempt:
      type: object
      required: [at, delivery, event, attempt, outcome, status, error, durationMilliseconds, nextTry]
      properties:
        at: {$ref: '#/components/schemas/Time', description: When the result was recorded.}
        delivery: {type: string, description: The delivery ID.}
        event: {type: string, enum: [started, reachedPerson, outcome, test]}
        attempt: {type: integer, minimum: 1, description: 1 for the first recorded attempt of the delivery.}
        outcome: {type: string, enum: [delivered, failed, skipped]}
        reason:
          type: string
          enum: [noClick, shared, gpc, erased, expired, notKept, noClickId, corrected, notChosen, tooOld, noAmount,
            noRate, alreadySent]
          description: Why the conversion was skipped. `error` explains it.
        customer:
          type: object
          description: Absent for a test, after erasure or retention, and if it ended before release 0.4.0.
          required: [id, name, username]
          properties:
            id: {type: string, description: The session's `customer.id`.}
            name: {type: string}
            username: {type: string}
        sessionId: {$ref: '#/components/schemas/ID', description: The conversion's session. Present with `customer`.}
        canResend:
          type: boolean
          description: Whether the conversion ended with this failure, `noAmount` or `noRate`, and was not resent yet.
        isResent: {type: boolean, description: Whether the conversion was queued again after this attempt.}
        status: {type: [integer, 'null'], description: The HTTP status. Null if there was no response.}
        error: {type: [string, 'null'], description: Why the attempt failed or was skipped.}
        durationMilliseconds: {type: [integer, 'null'], minimum: 0, description: Null if no request was made.}
        nextTry: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
    ConversionAttempts:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, maxItems: 190, items: {$ref: '#/components/schemas/ConversionAttempt'}}
        next: {$ref: '#/components/schemas/Next'}
    HookDeliveries:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/HookPost'}}
        next: {$ref: '#/components/schemas/Next'}

    BotProgramStatus:
      type: object
      required: [index, enabled, connected, unreachable, mode, lastSeenAt, webhookUrl, lastError, lastErrorAt, backlog]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        enabled: {type: boolean}
        connected:
          type: boolean
          description: Whether the program has polled in the last 30 seconds, or has a webhook that fails for no update.
        unreachable:
          type: boolean
          description: Whether it has been silent or failing for `unreachableSeconds`, so that customers get a person.
        mode: {type: string, enum: [none, polling, webhook]}
        lastSeenAt: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        webhookUrl:
          type: [string, 'null']
          description: >-
            The program's webhook. A bot token in it is masked. A token without the `manage` scope gets only the scheme,
            host and port.
        lastError: {type: [string, 'null'], description: Why a delivery to the webhook last failed.}
        lastErrorAt: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        backlog:
          type: object
          required: [updates, bytes, oldestAt, dropped, lastDroppedAt]
          properties:
            updates: {type: integer, minimum: 0}
            failing: {type: integer, minimum: 0, description: The updates that the webhook has failed to accept.}
            bytes: {type: integer, minimum: 0}
            oldestAt: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
            dropped: {type: integer, minimum: 0, description: The total number of updates lost to the backlog's limits.}
            lastDroppedAt: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}

    LinkChange:
      type: object
      properties:
        code:
          type: string
          pattern: '^[A-Za-z0-9_-]{1,64}$'
          description: >-
            The path of the link's URL, unique in the cluster. A new link gets a random 8-character code by default.
            Paths that Roundhouse uses itself, such as `api`, are reserved.
        name: {type: string, minLength: 1, maxLength: 100, description: 'The display name, 1 to 100 bytes.'}
        enabled: {type: boolean, description: A disabled link responds with 410.}
        expires:
          type: string
          description: >-
            The RFC 3339 timestamp from which the link responds with 410. An empty string means that the link never
            expires. Set a later time to renew an expired link.
        open:
          type: string
          enum: [web, app]
          description: >-
            `web` (the default) redirects to a `https://t.me/` URL. `app` redirects to a `tg://` URL, which opens the
            Telegram app directly.
        pool:
          type: string
          description: >-
            The ID of the pool to which the link's sessions are restricted. An empty string removes the restriction.
            Cannot be combined with `prefer`.
        prefer:
          $ref: '#/components/schemas/MemberRule'
          description: >-
            The members that routing considers first. If none of them is eligible, routing considers the other members
            immediately.
        language:
          type: string
          maxLength: 35
          description: >-
            The BCP 47 language used to route the link's sessions. An empty string means the customer's Telegram
            language.
        headStartSeconds:
          $ref: '#/components/schemas/HeadStart'
          description: The head start of the link's sessions. If omitted, the link keeps its own.
        utm: {$ref: '#/components/schemas/LinkUTM'}
        rules:
          type: array
          maxItems: 32
          items: {$ref: '#/components/schemas/LinkRule'}
          description: >-
            Rules that override the link's target based on a click's query parameters. The first matching rule applies.
        addresses:
          type: string
          enum: [whole, truncated, dropped]
          description: >-
            How much of a visitor's IP address is stored: all of it (`whole`, the default), only the /24 IPv4 or /48
            IPv6 network (`truncated`), or nothing (`dropped`).
        programStart:
          type: string
          pattern: '^[A-Za-z0-9_-]{0,64}$'
          description: >-
            The start value that the project's bot program receives, as in `/start spring`. With an empty string, the
            default, it receives a plain `/start`.
        version:
          type: integer
          minimum: 0
          description: >-
            The link's `version` as last seen by the caller. If provided, an update fails with 409 `version_conflict`
            when the link has changed.
    LinkUTM:
      description: >-
        Default UTM values for clicks that lack the corresponding `utm_` parameter. Each value is limited to 100 bytes.
        An omitted field keeps its value, and an empty string clears it.
      type: object
      properties:
        source: {type: string, maxLength: 100}
        medium: {type: string, maxLength: 100}
        campaign: {type: string, maxLength: 100}
        term: {type: string, maxLength: 100}
        content: {type: string, maxLength: 100}
    LinkRule:
      type: object
      required: [name, value, project]
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: The name of the query parameter to match.}
        value: {type: string, maxLength: 100, description: The value that the parameter must have.}
        match:
          type: string
          enum: [exact, language]
          description: >-
            With `language`, `value` is a language that also matches its variants, in any case: `zh` matches `zh-CN` and
            `zh_TW`. Responses omit `exact`, which is the default.
        project:
          $ref: '#/components/schemas/ID'
          description: The project whose bot the click is redirected to. The caller must manage this project.
        pool:
          type: string
          pattern: '^([1-9][0-9]{0,17})?$'
          description: The ID of a pool in that project. If empty or omitted, the rule does not set a pool.
        language:
          type: string
          maxLength: 35
          description: >-
            The BCP 47 language used to route the session. If empty or omitted, the rule does not set a language.
        headStartSeconds:
          $ref: '#/components/schemas/HeadStart'
          description: >-
            A head start that replaces the link's, read when the customer presses Start. If it is 0 or omitted, the rule
            does not set one.
    ClickProperty:
      description: >-
        A property by which clicks are grouped. `source`, `medium`, `campaign`, `term` and `content` are UTM parameters.
        `referrer` is the referring host. `network` is the visitor's /24 or /48 network. `system` is the operating
        system. Units of time are in the report's `zone`. An hour includes its offset, as in
        `2026-10-25T02:00+01:00`, so an hour that occurs twice has two rows. A week is named as in ISO 8601, such as
        `2026-W53`, and a month as `2026-12`.
      type: string
      enum: [source, medium, campaign, term, content, referrer, network, language, browser, system, device, node,
        hour, day, week, month]
    ClickCount:
      type: object
      required: [total, human, unique, unidentified]
      properties:
        value:
          type: string
          description: The value of the `by` property. Present only when clicks are grouped.
        total: {type: integer, minimum: 0}
        human: {type: integer, minimum: 0, description: The number of clicks by people.}
        other:
          type: integer
          minimum: 0
          description: The number of `HEAD` requests, prefetches and bot requests. Present only if `value` is absent.
        unique:
          type: integer
          minimum: 0
          description: >-
            The number of human clicks with no other click by the same visitor in the preceding `uniqueHours`.
            Clicks before the time range, or before the period of a row, are not considered. Periods can therefore add
            up to more than the total.
        unidentified:
          type: integer
          minimum: 0
          description: >-
            The number of human clicks without a visitor fingerprint. Each such click counts as unique. A click has no
            fingerprint if the browser sent `Sec-GPC: 1` or the link's `addresses` is `dropped`.
    FirstAndLast:
      type: object
      required: [first, last]
      properties:
        first: {type: integer, minimum: 0, description: The first-touch count.}
        last: {type: integer, minimum: 0, description: The last-touch count.}
    LinkReport:
      type: object
      required: [index, link, uniqueHours, whole, keptSince, clicks, funnel, attribution, by, items]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        link: {$ref: '#/components/schemas/ID'}
        uniqueHours: {type: integer}
        whole: {type: boolean, description: False while the node is still building its report index.}
        gaps: {$ref: '#/components/schemas/ReportGaps'}
        keptSince:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: >-
            The start of the click retention period, or null if clicks are kept indefinitely. Older clicks count through
            their totals, or not at all where none are kept (see `gaps`).
        clicks: {$ref: '#/components/schemas/ClickCount'}
        funnel: {$ref: '#/components/schemas/LinkFunnel'}
        attribution: {$ref: '#/components/schemas/LinkAttribution'}
        by: {oneOf: [{$ref: '#/components/schemas/ClickProperty'}, {type: 'null'}]}
        items:
          type: array
          items: {$ref: '#/components/schemas/ClickCount'}
          description: >-
            The click counts for the 1,000 most frequent values of `by`. For units of time, the counts cover the
            newest 10,000 values in chronological order. All other values are combined under `(rest)`.
            Clicks that retention has deleted keep only their time, and otherwise appear under `(deleted)`.
        interval: {type: [string, 'null'], enum: [hour, day, week, month, null]}
        periods: {$ref: '#/components/schemas/ClickPeriods'}
        outcomes: {$ref: '#/components/schemas/RevenueReport'}
    RevenueReport:
      type: object
      description: |
        Outcomes and revenue. Present only if the project has outcome types or the range has outcomes or ad spend.

        `from` and `to` select outcomes by their `happenedAt`, not by the time of the click. A correction changes
        the figures of that time, and a voided outcome is not counted. `links`, `groups` and `agents` each add up to
        `total`. They are sorted by net revenue in the order of `currencies`, with unattributed outcomes last.

        A link's report covers the outcomes that credit the link. A project's report covers all of its outcomes. If a
        link's rule sends customers to another project, both also cover the outcomes there that credit the link, provided
        that the caller manages that project.

        Ad spend counts in full for each day in `zone` that the range touches. It is not divided among `groups` or
        `agents`.
      required: [touch, types, currencies, total, attributed, links, groups, agents]
      properties:
        touch: {type: string, enum: [first, last]}
        types:
          description: The project's outcome types, followed by any other type that is counted. Each key appears once.
          type: array
          items:
            type: object
            required: [key, name, kind]
            properties:
              key: {type: string}
              name: {type: string}
              kind: {type: string, enum: [lead, sale, refund]}
        currencies:
          description: The currencies of the revenue, the one with the most sales and refunds first.
          type: array
          items: {type: string}
        total: {$ref: '#/components/schemas/RevenueFigures'}
        attributed:
          $ref: '#/components/schemas/RevenueFigures'
          description: The outcomes that credit a link.
        paid:
          $ref: '#/components/schemas/RevenueFigures'
          description: The sum of the links that have ad spend in the range. Absent if none has.
        funnel:
          description: >-
            For each type of lead or sale, the customers with such an outcome that credits one of the report's clicks.
            Unlike the other figures, it follows the time of the click.
          type: array
          items:
            type: object
            required: [type, customers, unidentified]
            properties:
              type: {type: string, description: The key of the type.}
              customers: {type: integer}
              unidentified:
                type: integer
                description: >-
                  The part of `customers` that comes from sessions deleted by retention. Each of their outcomes counts
                  as one customer, at the time it happened.
        days:
          description: >-
            The days in `zone` with an outcome or ad spend, in chronological order. Those before the newest 10,000 are
            combined under `(rest)`.
          type: array
          items:
            type: object
            required: [day, figures]
            properties:
              day: {type: string}
              figures: {$ref: '#/components/schemas/RevenueFigures'}
        weeks:
          description: The sums of `days` by ISO week, such as `2026-W53`.
          type: array
          items:
            type: object
            required: [week, figures]
            properties:
              week: {type: string}
              figures: {$ref: '#/components/schemas/RevenueFigures'}
        months:
          description: The sums of `days` by month, such as `2026-12`.
          type: array
          items:
            type: object
            required: [month, figures]
            properties:
              month: {type: string}
              figures: {$ref: '#/components/schemas/RevenueFigures'}
        links:
          description: >-
            The links with outcomes or ad spend. `link` is null for the outcomes without a link in the attribution window.
          type: array
          items:
            type: object
            required: [link, figures]
            properties:
              link: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]}
              figures: {$ref: '#/components/schemas/RevenueFigures'}
        groups:
          description: >-
            The outcomes by the property `by` of the credited click; empty without `by`. Values beyond the first 1,000
            are combined under `(rest)`. Outcomes appear under `(deleted)` once retention has deleted their click or
            session, and under `(unattributed)` if they credit no link. By day, week or month, the groups equal
            `days`, `weeks` or `months`. By hour, they are the newest 10,000 hours with outcomes, and have no spend.
          type: array
          items:
            type: object
            required: [value, figures]
            properties:
              value: {type: string}
              figures: {$ref: '#/components/schemas/RevenueFigures'}
        agents:
          description: >-
            The credited agents. `agent` is null for the outcomes of customers whom no agent served or, with
            `agentCredit=dedicated`, who had no dedicated agent.
          type: array
          items:
            type: object
            required: [agent, figures]
            properties:
              agent: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]}
              figures: {$ref: '#/components/schemas/RevenueFigures'}
    RevenueFigures:
      type: object
      required: [counts, revenue]
      properties:
        counts:
          description: The number of outcomes by the key of their type. Types without outcomes are omitted.
          type: object
          additionalProperties: {type: integer, minimum: 1}
        revenue:
          description: Exact decimal sums for each currency. The amounts of leads are not revenue.
          type: array
          items:
            type: object
            required: [currency, gross, refunds, net]
            properties:
              currency: {type: string}
              gross: {type: string, description: The sum of the sales.}
              refunds: {type: string, description: The sum of the refunds.}
              net: {type: string, description: '`gross` minus `refunds`, which can be negative.'}
        spend: {$ref: '#/components/schemas/SpendTotals'}
        returns: {$ref: '#/components/schemas/Returns'}
    ClickPeriods:
      description: >-
        Every interval of the range in chronological order, including those without clicks. The first and the last
        period may be partial. Empty without the parameter `interval`. The periods add up to the report's `clicks`.
      type: array
      items:
        type: object
        required: [from, to, clicks]
        properties:
          from: {$ref: '#/components/schemas/Time'}
          to: {$ref: '#/components/schemas/Time'}
          clicks: {$ref: '#/components/schemas/ClickCount'}
          gaps: {$ref: '#/components/schemas/ReportGaps'}
    LinkFunnel:
      type: object
      description: |
        The conversion funnel of a link. Each click issues a start token, which Telegram passes to the bot. Each step
        after `clicks` counts a subset of the tokens in the previous step.

        A token counts once, in the first session in which it was used. Two tokens in one session count twice. Tokens
        with the status `shared` or `foreignToken` are not counted, and neither are tokens after the 15th in a session.
      required: [clicks, starts, assigned, firstReplies, completed]
      properties:
        clicks: {type: integer, minimum: 0, description: The number of human clicks.}
        starts: {type: integer, minimum: 0, description: The number of tokens with which a customer started the bot.}
        assigned: {type: integer, minimum: 0, description: The number of tokens whose session was assigned to an agent.}
        firstReplies:
          type: integer
          minimum: 0
          description: >-
            The number of tokens whose session also received an agent's reply. Automatic messages do not count.
        completed:
          type: integer
          minimum: 0
          description: The number of tokens whose session received a reply and is now completed.
        bot:
          $ref: '#/components/schemas/BotOutcomes'
          description: >-
            The `starts` whose session began with the bot. Present only if the report has one. The steps above count
            only agents' work, while attribution includes sessions with the bot.
    LinkAttribution:
      type: object
      description: First-touch and last-touch attribution.
      required: [sessions, customers]
      properties:
        sessions:
          $ref: '#/components/schemas/FirstAndLast'
          description: The number of sessions for which this link was the first or the last link.
        customers:
          $ref: '#/components/schemas/FirstAndLast'
          description: >-
            The number of customers for whom this link was the first or the last link across all their sessions.
    LinksReport:
      type: object
      required: [index, project, uniqueHours, whole, keptSince, clicks, funnel, attribution, items]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        project: {$ref: '#/components/schemas/ID'}
        uniqueHours: {type: integer}
        whole: {type: boolean, description: False while the node is still building its report index.}
        gaps: {$ref: '#/components/schemas/ReportGaps'}
        keptSince:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: >-
            The start of the click retention period, or null if clicks are kept indefinitely. Older clicks count through
            their totals, or not at all where none are kept (see `gaps`).
        clicks:
          $ref: '#/components/schemas/ClickCount'
          description: >-
            The counts for all links combined. A visitor who clicked several links counts as unique only once.
        funnel: {$ref: '#/components/schemas/LinkFunnel'}
        attribution: {$ref: '#/components/schemas/LinkAttribution'}
        by: {oneOf: [{$ref: '#/components/schemas/ClickProperty'}, {type: 'null'}]}
        groups:
          type: array
          items: {$ref: '#/components/schemas/ClickCount'}
          description: The clicks on all links by the values of `by`, like the `items` of a link's report.
        interval: {type: [string, 'null'], enum: [hour, day, week, month, null]}
        periods: {$ref: '#/components/schemas/ClickPeriods'}
        outcomes: {$ref: '#/components/schemas/RevenueReport'}
        items:
          description: One entry per link, most clicked first.
          type: array
          items:
            type: object
            required: [link, name, code, clicks, funnel, attribution]
            properties:
              link: {$ref: '#/components/schemas/ID'}
              name: {type: string}
              status: {$ref: '#/components/schemas/Lifecycle'}
              code: {type: string}
              clicks: {$ref: '#/components/schemas/ClickCount'}
              funnel: {$ref: '#/components/schemas/LinkFunnel'}
              attribution: {$ref: '#/components/schemas/LinkAttribution'}
    AuditLine:
      description: An entry in the audit log.
      type: object
      required: [index, at, actor, token, act, subject, project, changes, more]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        at: {$ref: '#/components/schemas/Time'}
        actor:
          oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]
          description: >-
            The agent who made the change. Null for an operator command or an automatic change, such as a Telegram
            webhook failover.
        token:
          oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]
          description: The API token used for the change, or null.
        act:
          type: string
          enum: [createdAgent, changedAgent, forcedOffline, createdProject, changedProject, changedMembers,
            archivedProject, restoredProject, deletedProject, archivedLink, restoredLink, deletedLink,
            archivedAgent, restoredAgent, deletedAgent,
            enabledTwoFactor, removedTwoFactor, replacedRecoveryCodes, usedRecoveryCode, changedTwoFactorPolicy,
            changedSSO, changedSSOAccount, suspendedAgent, signedIn, signedOut, failedSignIns, changedClusterMembers,
            restoredCluster, recoveredCluster,
            changedPushDevices, changedTelegramAccount, changedColleagues, changedChatTags, testedBot,
            createdBroadcast, changedBroadcast, removedBroadcast, startedBroadcast, pausedBroadcast, resumedBroadcast,
            cancelledBroadcast, sentBroadcastTrial,
            approvedChat, changedChat, declinedChat, removedChat,
            createdSegment, changedSegment, removedSegment, exportedCustomers, exportedConversions,
            importedCustomers,
            resentConversion, startedCustomerAction, cancelledCustomerAction, changedSubscription,
            endedSignIns, storedFile, deletedFile, changedMenuDraft, publishedMenu, unpublishedMenu,
            changedDesk, createdPool, changedPool, removedPool, createdLink, changedLink, createdToken,
            revokedToken, raisedLevel, rotatedKey, changedWebhook, changedCustomerSchema,
            changedOutcomeTypes, changedSpend, correctedOutcome, changedTranslation,
            changedModeration, createdHook, changedHook, removedHook,
            createdDestination, changedDestination, removedDestination,
            erasedCustomer]
        subject:
          description: The resource that was changed.
          type: object
          required: [kind, id, name]
          properties:
            kind: {type: string, enum: [agent, project, pool, link, token, hook, conversionDestination, broadcast, chat, erasure, session, cluster]}
            status: {type: string, enum: [archived, deleted], description: Absent for anything in use.}
            id: {type: string}
            name: {type: string}
        project: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]}
        changes:
          description: Up to 64 changed fields. Values are truncated to 400 bytes.
          type: array
          items:
            type: object
            required: [field, before, after, secret]
            properties:
              field: {type: string}
              before: {type: [string, 'null']}
              after: {type: [string, 'null']}
              secret:
                type: boolean
                description: >-
                  True for a password, token or secret. The `before` and `after` values of such a field are always null.
        more: {type: integer, minimum: 0, description: The number of changed fields omitted from `changes`.}
    AuditLines:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/AuditLine'}}
        next: {type: [string, 'null'], description: 'The cursor of the next page, or null on the last page.'}
    Erasure:
      description: The progress of erasing one customer's data.
      type: object
      required: [index, id, project, by, askedAt, customer, sessions, finishedAt, finishedIndex, nodes, done]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/Named'}
        by: {$ref: '#/components/schemas/Named', description: The manager who requested the erasure.}
        askedAt: {$ref: '#/components/schemas/Time'}
        customer:
          type: string
          description: >-
            The pseudonym that replaces the Telegram user ID. It is a negative number derived only from the erasure's
            ID.
        sessions: {type: integer, minimum: 0, description: The number of sessions erased so far.}
        finishedAt:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: When the data was removed from the replicated state. Null while the erasure is in progress.
        finishedIndex:
          oneOf: [{$ref: '#/components/schemas/Index'}, {type: 'null'}]
          description: The log index that corresponds to `finishedAt`.
        nodes:
          type: array
          items:
            type: object
            required: [node, erasedThrough, done]
            properties:
              node: {type: string}
              erasedThrough:
                $ref: '#/components/schemas/Index'
                description: The log index up to which the node has purged erased data from its files.
              done:
                type: boolean
                description: >-
                  Whether the node has purged the data from its database, search index, routing journal and log. A node
                  compacts its log within `limits.erasureMinutes` (60 by default) of `finishedAt`. Free pages are
                  overwritten. See operating/privacy.md for what can remain.
        done: {type: boolean, description: Whether the erasure has finished and every node is done.}
    Erasures:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Erasure'}}
        next: {$ref: '#/components/schemas/Next'}
    CustomerField:
      type: object
      required: [key, type]
      properties:
        key:
          type: string
          pattern: '^[A-Za-z][A-Za-z0-9_]{0,31}$'
          description: The field's name in profiles and in the placeholder `{customer.KEY}`.
        label: {type: string, minLength: 1, maxLength: 64, description: 'Up to 64 bytes. Defaults to the key.'}
        type: {type: string, enum: [text, number, date, choice, boolean, link]}
        choices:
          type: array
          maxItems: 100
          items: {type: string, minLength: 1, maxLength: 64}
          description: Required for the type `choice`, and empty for the others.
    CustomerTag:
      description: >-
        A customer's first tag that has a `pool` or a `prefer` rule routes their sessions, unless a link or a handover
        has set either. A tag cannot have both, and can prefer up to 100 agents by ID.
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 64, description: Up to 64 bytes.}
        previousName: {type: string, description: 'Only in requests. Renames that tag, which its customers keep.'}
        pool: {type: [string, 'null'], description: The ID of one of the project's pools.}
        prefer: {$ref: '#/components/schemas/MemberRule'}
        headStartSeconds:
          $ref: '#/components/schemas/HeadStart'
          description: >-
            The head start of the tag's customers; the largest of a customer's tags applies. If omitted, an existing tag
            keeps its own.
    CustomerSchemaChange:
      type: object
      properties:
        fields: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/CustomerField'}}
        tags: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/CustomerTag'}}
        confirm: {$ref: '#/components/schemas/ConfirmLoss'}
    CustomerSchema:
      type: object
      required: [fields, tags]
      properties:
        fields: {type: array, items: {$ref: '#/components/schemas/CustomerField'}}
        tags: {type: array, items: {$ref: '#/components/schemas/CustomerTag'}}
        etag: {type: string, description: The value for `If-Match`.}
    OutcomeKind:
      type: string
      enum: [lead, sale, refund]
      description: The amount of a sale adds to revenue, and that of a refund subtracts. That of a lead is not revenue.
    OutcomeType:
      type: object
      required: [key, kind]
      properties:
        key: {type: string, pattern: '^[A-Za-z][A-Za-z0-9_]{0,31}$', description: Identifies the type in the API.}
        name: {type: string, minLength: 1, maxLength: 64, description: At most 64 bytes. Defaults to the key.}
        kind: {$ref: '#/components/schemas/OutcomeKind'}
    SpendChange:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 500
          description: Each pair of a link and a day can appear once.
          items:
            type: object
            required: [link, day, amount, currency]
            properties:
              link: {$ref: '#/components/schemas/ID'}
              day: {type: string, format: date, description: From 2000 to a year from now.}
              amount: {type: [string, integer], description: 'A decimal string such as `"19.90"`, or an integer.'}
              currency: {type: string, description: As for an outcome.}
    SpendEntry:
      type: object
      required: [day, link, code, amount, currency]
      properties:
        day: {type: string, format: date}
        link: {$ref: '#/components/schemas/Named'}
        code: {type: string, description: The link's code.}
        amount: {type: [string, 'null'], description: Null only for a zero in the `sample` of an import.}
        currency: {type: [string, 'null']}
    SpendEntries:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/SpendEntry'}}
        next: {$ref: '#/components/schemas/Next'}
    SpendTotals:
      description: Exact decimal sums of ad spend for each currency.
      type: array
      items:
        type: object
        required: [currency, amount]
        properties:
          currency: {type: string}
          amount: {type: string}
    Campaign:
      type: object
      required: [name, link]
      properties:
        name: {type: string, description: Up to 400 bytes. Letter case and repeated spaces do not matter.}
        link: {type: string, description: 'The link ID. In a request, an empty string removes the campaign.'}
    Campaigns:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Campaign'}}
        next: {$ref: '#/components/schemas/Next'}
    CampaignChange:
      type: object
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Campaign'}}
    PossibleTotal:
      description: A row of ad spend that may be the total of other rows, or that the request names by its line.
      type: object
      required: [line, label, amount]
      properties:
        line: {type: integer}
        label: {type: string, description: Its day and its first names.}
        amount: {type: string, description: As written in the file.}
        decision: {type: string, enum: [skip, count], description: Absent if the request made none.}
    ImportCampaign:
      description: >-
        A campaign in a file of ad spend whose link is missing, ambiguous, chosen or remembered.
      type: object
      required: [name, line, isRemembered]
      properties:
        name: {type: string, description: Its first 100 characters.}
        line: {type: integer, description: Its first row.}
        link: {$ref: '#/components/schemas/ID'}
        isRemembered: {type: boolean, description: Whether the project had the campaign before this request.}
    ImportColumn:
      description: A column of an imported file.
      type: object
      additionalProperties: false
      required: [number, header, target, samples]
      properties:
        number: {type: integer, description: From 1.}
        header: {type: string}
        target: {type: string, description: As in the parameter `mapping`.}
        samples: {type: array, items: {type: string}, description: The first different values.}
    ImportWarning:
      description: Something that may have been misread. It never stops an import.
      type: object
      required: [code, column, count, detail]
      properties:
        code: {type: string, description: docs/reference/api.md lists the codes. Later releases may add some.}
        column: {type: string, description: The column's header.}
        line: {type: integer, description: The first row concerned. Absent for a whole column.}
        value: {type: string, description: The start of the cell in that row.}
        count: {type: integer, description: 'The rows concerned, or 1 for a whole column.'}
        detail: {type: string, description: 'What is doubtful, and what to do.'}
    OptOutValues:
      description: A column that says who opted out, with its first 200 different values and those of `optOutValues`.
      type: object
      required: [number, header, values]
      properties:
        number: {type: integer}
        header: {type: string}
        values:
          type: array
          items:
            type: object
            required: [value, count]
            properties:
              value: {type: string, description: 'Empty for a missing value. `(date)` replaces each date in it.'}
              count: {type: integer}
              optedOut: {type: boolean, description: Absent if the value is not understood.}
    CustomerImportPreview:
      type: object
      additionalProperties: false
      required: [columns, rows, valid, existing, unsubscribed, sample, newTags, newFields, newChoices, rejectedCount,
        rejected]
      properties:
        columns: {type: array, items: {$ref: '#/components/schemas/ImportColumn'}}
        optOuts: {type: array, items: {$ref: '#/components/schemas/OptOutValues'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/ImportWarning'}}
        rows: {type: integer, description: The sum of `valid` and `rejectedCount`.}
        valid: {type: integer}
        existing: {type: integer, description: The valid rows of customers whom the project already has.}
        unsubscribed: {type: integer, description: The customers whom a valid or a rejected row unsubscribes.}
        sample:
          type: array
          description: The first 10 valid rows, as they were understood.
          items:
            type: object
            additionalProperties: false
            required: [line, telegramId, name, username, language, tags, fields, unsubscribed]
            properties:
              line: {type: integer}
              telegramId: {type: string}
              name: {type: string}
              username: {type: string}
              language: {type: string}
              tags: {type: array, items: {type: string}}
              fields: {type: object, additionalProperties: {type: [string, number, boolean]}}
              unsubscribed: {type: boolean}
              lastActiveAt: {$ref: '#/components/schemas/Time'}
              dedicatedAgent: {type: string, description: "The agent's name, or `(none)`. Absent if the row does not set it."}
        newTags: {type: array, items: {type: string}}
        newFields:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [key, label, type]
            properties: {key: {type: string}, label: {type: string}, type: {type: string}}
        newChoices:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [field, choices]
            properties: {field: {type: string}, choices: {type: array, items: {type: string}}}
        rejectedCount: {type: integer}
        rejected: {type: array, items: {$ref: '#/components/schemas/RejectedRow'}, description: The first 10000.}
    CustomerImportProgress:
      type: object
      description: One line of an import's response. The counts of results cover this request so far.
      additionalProperties: false
      required: [total, processed, created, updated, unchanged, rejectedCount, rejected, done]
      properties:
        total: {type: integer, description: The file's valid rows.}
        processed: {type: integer, description: 'The valid rows that are finished, including the skipped ones.'}
        checkedIndex: {type: string, description: The log index up to which erasures were compared with the file.}
        created: {type: integer}
        updated: {type: integer}
        unchanged: {type: integer}
        rejectedCount: {type: integer}
        rejected:
          type: array
          description: >-
            The first line has the rejected rows of the preview, unless `skip` is positive. A later line has the rows
            that do not fit beside their customer's stored values (`profile_full`).
          items: {$ref: '#/components/schemas/RejectedRow'}
        warnings:
          type: array
          description: Only in the first line.
          items: {$ref: '#/components/schemas/ImportWarning'}
        done: {type: boolean, description: True in the last line of a complete import.}
        error: {$ref: '#/components/schemas/Problem'}
    RejectedRow:
      type: object
      additionalProperties: false
      required: [line, column, value, reason, detail]
      properties:
        line: {type: integer}
        column: {type: string, description: The header of the cell at fault. Empty if the whole row is.}
        value: {type: string}
        reason:
          type: string
          enum: [missing_id, invalid_id, group_id, unknown_customer, missing_chat_customer_id,
            id_in_scientific_notation, duplicate_id, extra_cells, too_long,
            lost_characters, scientific_notation, invalid_username, invalid_language, invalid_boolean, invalid_number,
            ambiguous_number, invalid_date, ambiguous_date, short_year, invalid_link, invalid_name, too_many_tags,
            too_many_choices, profile_full, unknown_agent]
        detail: {type: string, description: 'What is wrong, and what to do.'}
        firstLine: {type: integer, description: 'For `duplicate_id`, the line that is imported.'}
    SpendResult:
      type: object
      description: >-
        Only an import has the fields from `sample` on. `sample`, `skippedLines` and `unknownLinks` have at most 20
        elements, `campaigns` 200, and `possibleTotals` 500.
      required: [entries, changed, totals, firstDay, lastDay]
      properties:
        entries: {type: integer, description: The pairs of a link and a day in the request.}
        changed: {type: integer, description: How many of them differed from the stored spend.}
        totals: {$ref: '#/components/schemas/SpendTotals'}
        firstDay: {type: [string, 'null']}
        lastDay: {type: [string, 'null']}
        sample: {type: array, items: {$ref: '#/components/schemas/SpendEntry'}}
        skippedRows: {type: integer, description: 'Totals, rows without an amount, and rows of skipped unknown links.'}
        skippedLines: {type: array, items: {type: integer}}
        unknownLinks: {type: array, items: {type: string}}
        columns: {type: array, items: {$ref: '#/components/schemas/ImportColumn'}}
        campaigns: {type: array, items: {$ref: '#/components/schemas/ImportCampaign'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/ImportWarning'}}
        possibleTotals: {type: array, items: {$ref: '#/components/schemas/PossibleTotal'}}
        possibleTotalRows: {type: integer, description: 'The number of possible totals, listed or not.'}
        undecidedRows: {type: integer, description: How many of them have no decision.}
    Returns:
      type: object
      description: >-
        Figures in the reporting currency, or in a currency of the row's spend if the project has none. They are decimal
        strings, rounded half away from zero. A figure is null if it needs a missing rate or would divide by zero, and
        all but `net` are null without spend. Present if the project has a reporting currency or the range has spend.
        The costs and `roas` count only the outcomes of the links that have spend in the same row, so a day, week or
        month has the figures of a report on that period alone.
      required: [currency, net, spend, costPerLead, costPerSale, roas, converted, missingRates]
      properties:
        currency: {type: string}
        net: {type: [string, 'null']}
        paidNet: {type: [string, 'null'], description: The part of `net` that links with spend have earned.}
        spend: {type: [string, 'null']}
        costPerLead: {type: [string, 'null'], description: '`spend` divided by the outcomes of kind `lead`.'}
        costPerSale: {type: [string, 'null'], description: '`spend` divided by the outcomes of kind `sale`.'}
        roas: {type: [string, 'null'], description: '`paidNet` divided by `spend`, with four decimal places.'}
        converted:
          description: The figures that depend on an exchange rate. `paidNet` is not listed.
          type: array
          items: {type: string, enum: [net, spend, costPerLead, costPerSale, roas]}
        missingRates: {type: array, items: {type: string}, description: The currencies that could not be converted.}
    OutcomeTypesChange:
      type: object
      properties:
        types:
          type: array
          maxItems: 50
          items: {$ref: '#/components/schemas/OutcomeType'}
          description: Without any type, no outcome can be recorded.
        attributionDays:
          type: integer
          minimum: 1
          maximum: 365
          description: >-
            The customer's first link and their last link are each credited with an outcome if they were clicked at most
            this many days before it. Defaults to 30.
        payment:
          type: [string, 'null']
          description: >-
            The key of a type of kind `sale` that Telegram's `successful_payment` messages record, with Telegram's charge
            ID as the transaction ID, unless that is empty or `_`. A message to an open session that is full records
            nothing.
        refund:
          type: [string, 'null']
          description: The key of a type of kind `refund` that Telegram's `refunded_payment` messages record.
        reportingCurrency:
          type: [string, 'null']
          description: >-
            The currency to which reports and conversions convert amounts. Null removes it with its rates, and another
            currency requires new `rates`.
        rates:
          type: object
          maxProperties: 200
          additionalProperties: {type: [string, integer]}
          description: >-
            Replaces all rates. For each other currency, the value of one unit in the reporting currency, as a decimal
            string above zero with at most 15 significant digits and 18 places, such as `{"XTR": "0.013"}`.
    OutcomeTypes:
      type: object
      required: [types, attributionDays, payment, refund]
      properties:
        types: {type: array, items: {$ref: '#/components/schemas/OutcomeType'}}
        attributionDays: {type: integer}
        payment: {type: [string, 'null']}
        refund: {type: [string, 'null']}
        reportingCurrency: {type: [string, 'null']}
        rates: {type: object, additionalProperties: {type: string}}
        etag: {type: string, description: The value for `If-Match`.}
    OutcomeAmount:
      type: [string, integer, 'null']
      description: >-
        A decimal string such as `"19.90"`, or an integer, in whole units of the currency. It is never rounded: more
        decimal places than the currency has are refused. It is not negative, and has at most 15 digits including those
        places.
    OutcomeCurrency:
      type: [string, 'null']
      description: >-
        An ISO 4217 code, `XTR` for Telegram Stars, `USDT`, `USDC` or `TRX` (6 decimal places), `BTC` or `LTC` (8), or
        `TON`, `ETH`, `BNB` or `SOL` (9). Case is ignored. An amount and a currency require each other.
    NewOutcome:
      type: object
      required: [type]
      properties:
        type: {type: string, description: The key of an outcome type.}
        amount: {$ref: '#/components/schemas/OutcomeAmount'}
        currency: {$ref: '#/components/schemas/OutcomeCurrency'}
        transactionId:
          type: [string, 'null']
          minLength: 1
          maxLength: 255
          description: >-
            The order's ID, of at most 255 bytes. An order has one lead, one sale, and one refund for each `refundId`. A
            repeated request returns the first outcome, even if that was corrected or voided. Another customer, type or
            amount fails with `transaction_conflict`, unless the outcomes in the way are voided. Refunds are credited as
            their sale is, in any order of arrival, and must have its currency (422 with the field `currency` and the
            rule `conflict`). An ID has at most 100 outcomes, and is forgotten when their sessions are erased or
            deleted. A refund has no credit while no sale has its ID.
        refundId:
          type: [string, 'null']
          minLength: 1
          maxLength: 255
          description: >-
            Tells the partial refunds of one order apart. At most 255 bytes. Requires a type of kind `refund`, a
            `transactionId`.
        happenedAt:
          type: [string, 'null']
          format: date-time
          description: >-
            When it happened, if that was not now. Attribution, reports and conversions use this time. It must not be
            before the year 2000. Up to 5 minutes in the future counts as now, and more is refused. A repeated
            `transactionId` returns the first outcome, whatever its time.
    OutcomeChange:
      type: object
      description: An absent field stays as it is. A null `amount` removes the amount and the currency.
      properties:
        type: {type: string, description: The key of an outcome type.}
        amount: {$ref: '#/components/schemas/OutcomeAmount'}
        currency: {$ref: '#/components/schemas/OutcomeCurrency'}
        voided: {type: boolean, description: Whether reports leave the outcome out.}
        happenedAt:
          type: [string, 'null']
          format: date-time
          description: As for a new outcome. Null resets it to the time of recording.
    OutcomeSource:
      type: string
      enum: [agent, api, telegram]
      description: Whether it was recorded in a session, by Telegram ID, or by Telegram's payment or refund message.
    Outcome:
      type: object
      required: [id, sessionId, type, name, kind, amount, currency, transactionId, at, source, agentId, agent, voided]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        sessionId: {$ref: '#/components/schemas/ID'}
        type: {type: string, description: The key of its type. A project remembers its last 500 removed types.}
        name: {type: string, description: The current name of its type.}
        kind: {$ref: '#/components/schemas/OutcomeKind'}
        amount: {type: [string, 'null'], description: A decimal with all of the currency's places.}
        currency: {type: [string, 'null']}
        transactionId: {type: [string, 'null']}
        refundId: {type: [string, 'null']}
        at: {$ref: '#/components/schemas/Time', description: When it was recorded.}
        happenedAt: {$ref: '#/components/schemas/Time', description: 'The time that was stated, or else `at`.'}
        source: {$ref: '#/components/schemas/OutcomeSource'}
        agentId:
          type: [string, 'null']
          description: >-
            The account that recorded it. Reports credit the agent who had the session at `happenedAt` or last before
            it. Without one, they credit an agent who recorded it in the session, if that had opened by then.
        agent: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}], description: The same account.}
        voided: {type: boolean}
    Outcomes:
      type: object
      required: [outcomes, next]
      properties:
        outcomes: {type: array, items: {$ref: '#/components/schemas/Outcome'}}
        next: {type: [string, 'null'], description: The value for `before`. Null on the last page.}
    OutcomeDetails:
      type: object
      description: An outcome as it was recorded, or as a correction left it.
      required: [id, type, name, kind, amount, currency, source, voided, corrected]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        type: {type: string}
        name: {type: string}
        kind: {$ref: '#/components/schemas/OutcomeKind'}
        amount: {type: [string, 'null']}
        currency: {type: [string, 'null']}
        source: {$ref: '#/components/schemas/OutcomeSource'}
        voided: {type: boolean}
        corrected: {type: boolean, description: Whether this item is a correction.}
        happenedAt: {$ref: '#/components/schemas/Time', description: Present only if a time was stated.}
    ProfileFields:
      description: >-
        Values by field key; unset fields are absent. A number has at most 15 digits, a date has the form `2026-12-25`,
        and a link is an HTTP or HTTPS URL. In a placeholder, a boolean becomes `yes` or `no`.
      type: object
      additionalProperties: {type: [string, number, boolean]}
    Profile:
      type: object
      required: [id, kind, telegramId, tags, fields, updatedAt, revision]
      properties:
        id: {$ref: '#/components/schemas/ID', description: The customer's key in the API.}
        kind: {$ref: '#/components/schemas/CustomerKind'}
        telegramId: {$ref: '#/components/schemas/CustomerTelegramID'}
        chat: {$ref: '#/components/schemas/CustomerChat'}
        chatTags: {type: array, items: {type: string}, description: The tags of the account or group. Absent if none.}
        tags: {type: array, items: {type: string}}
        fields: {$ref: '#/components/schemas/ProfileFields'}
        dedicatedAgent:
          $ref: '#/components/schemas/MaybeNamed'
          description: >-
            Present only if the project has `dedicatedAgents`, except that a customer's export always has a stored one.
        updatedAt: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        revision: {type: [string, 'null'], description: Changes with the profile. Null if the profile is empty.}
    ProfileChange:
      type: object
      properties:
        fields:
          description: >-
            Values by field key, as in `ProfileFields`. Null or a blank string clears a field, and a number can be sent
            as a string. A value can have 1,024 bytes, and all values of a customer 8,192.
          type: object
          maxProperties: 50
          additionalProperties: {type: [string, number, boolean, 'null']}
        tags:
          type: array
          maxItems: 100
          items: {type: string}
          description: Replaces all tags. Cannot be combined with `addTags` or `removeTags`.
        addTags: {type: array, maxItems: 100, items: {type: string}}
        removeTags: {type: array, maxItems: 100, items: {type: string}}
        dedicatedAgent:
          type: string
          pattern: '^([1-9][0-9]{0,17})?$'
          description: >-
            The ID of a member with the `reply` permission, or an empty string for none. Requires the `manage` permission
            and the project setting `dedicatedAgents`.
    CustomerData:
      type: object
      required: [index, project, user, isBarred, whole, next, sessions]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        project: {$ref: '#/components/schemas/Named'}
        user: {$ref: '#/components/schemas/ID', description: The Telegram user ID or `customer.id` that was exported.}
        isBarred: {type: boolean, description: Whether the team has blocked the customer.}
        isUnsubscribed: {type: boolean, description: True if the customer has unsubscribed from broadcasts; otherwise absent.}
        unsubscribedBy:
          type: string
          enum: [customer, staff, import]
          description: Who unsubscribed the customer; absent if the customer is subscribed.
        lastBroadcast:
          type: object
          description: >-
            The last broadcast that the customer got or may have got; absent if there is none. A broadcast to a customer
            whose session is evicted adds no history item.
          required: [broadcast, sentAt]
          properties:
            broadcast: {$ref: '#/components/schemas/Named'}
            sentAt: {$ref: '#/components/schemas/Time'}
        broadcasts:
          type: array
          description: The broadcasts whose reports list the customer, oldest first; absent if there are none.
          items:
            type: object
            required: [broadcast, lists, pressed]
            properties:
              broadcast: {$ref: '#/components/schemas/Named'}
              lists:
                type: array
                items: {type: string, enum: [sent, uncertain, failed, blocked, skipped, answered, unsubscribed]}
              pressed: {type: array, items: {type: string}, description: The default labels of the buttons that they pressed.}
        whole: {type: boolean, description: False if more data follows this response.}
        next:
          type: [string, 'null']
          description: >-
            The cursor of the next page, or null on the last page. If the last session on this page was truncated, the
            next page repeats that session with its remaining items.
        profile: {$ref: '#/components/schemas/Profile', description: Absent if the customer has none.}
        chats:
          type: array
          description: >-
            The Business account that the person owns, and the requests of groups to which they added the bot. Absent if
            there are none.
          items:
            type: object
            required: [id, kind, status, name, username]
            properties:
              id: {$ref: '#/components/schemas/ID'}
              kind: {type: string, enum: [business, group]}
              status: {type: string, enum: [requested, approved, declined]}
              name: {type: string, description: The person's name as it is stored with the chat.}
              username: {type: string}
        colleague:
          type: object
          description: Absent unless the project lists the person as a colleague.
          required: [name, username]
          properties:
            name: {type: string}
            username: {type: string}
        removedValues:
          type: array
          items: {type: string}
          description: >-
            The values of removed fields and choices that are not deleted yet.
        programUpdates:
          type: array
          items: {type: string}
          description: >-
            The JSON of the customer's updates in the bot program's backlog. Only on the last page, if any wait.
            A nested message that somebody else wrote outside the customer's own chat has at most `message_id`, `date`
            and `chat`, and its `quote` is omitted.
        parkedUpdates:
          type: array
          items: {type: string}
          description: Like `programUpdates`, for the updates that wait for the repair of a damaged session.
        sessions:
          type: array
          items:
            type: object
            required: [id, kind, state, openedAt, completedAt, name, username, language, tags, links, items]
            properties:
              id: {$ref: '#/components/schemas/ID'}
              kind: {type: string, enum: [private, business, group]}
              isPartial:
                type: boolean
                description: >-
                  True if the session is a group's or another customer's, and `items` has only this person's messages;
                  otherwise absent.
              profile: {$ref: '#/components/schemas/Profile', description: 'The profile in a Business chat, if any.'}
              state: {type: string, enum: [unassigned, assigned, completed, bot]}
              openedAt: {$ref: '#/components/schemas/Time'}
              completedAt: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
              name: {type: string}
              username: {type: string}
              language: {type: string}
              importedActiveAt:
                $ref: '#/components/schemas/Time'
                description: The last activity according to an imported list, if any.
              chosenLanguage: {type: string, description: 'The language that the customer chose in a menu, if any.'}
              suggestion: {type: string, description: 'The text of the suggested reply, if one is on offer.'}
              tags: {type: array, items: {type: string}}
              links:
                description: The magic links that led to the session.
                type: array
                items:
                  type: object
                  required: [link, clickedAt, startedAt, click]
                  properties:
                    link: {$ref: '#/components/schemas/Named'}
                    clickedAt: {$ref: '#/components/schemas/Time'}
                    startedAt:
                      $ref: '#/components/schemas/Time'
                      description: When the customer started the bot from this link.
                    click:
                      oneOf: [{$ref: '#/components/schemas/Click'}, {type: 'null'}]
                      description: The click's details. Null if the click is not stored or belongs to another visitor.
                    userAgent:
                      type: [string, 'null']
                      description: The click's `User-Agent` header as stored. Null if `click` is null.
              outcomes:
                description: Absent if the session has none.
                type: array
                items: {$ref: '#/components/schemas/Outcome'}
              items: {type: array, items: {$ref: '#/components/schemas/HistoryItem'}}
    Lengths:
      type: object
      description: >-
        A distribution of durations in seconds. Percentiles use the nearest-rank method and are null if `count` is 0.
      required: [count, median, p90]
      properties:
        count: {type: integer, minimum: 0}
        median: {type: [number, 'null'], minimum: 0}
        p90: {type: [number, 'null'], minimum: 0}
    BusinessLengths:
      type: object
      description: >-
        The part of some durations in which the project was open, in seconds. `count`, `outside` and `unrecorded` add up
        to the `count` of the same durations in clock time.
      required: [count, median, p90, outside, unrecorded]
      properties:
        count: {type: integer, minimum: 0, description: The number of durations in `median` and `p90`.}
        median: {type: [number, 'null'], minimum: 0}
        p90: {type: [number, 'null'], minimum: 0}
        outside: {type: integer, minimum: 0, description: The number that lay wholly outside business hours.}
        unrecorded:
          type: integer
          minimum: 0
          description: The number that began or ended while the project had no hours, or before release 0.6.0.
    BusinessHoursTimes:
      description: >-
        `firstReply` and `resolution` without the time in which the project was closed, by the hours that applied then.
        Present only if the project has business hours, or has such times from earlier ones. CSV files then have the
        columns `businessFirstReplyMedian`, `businessFirstReplyP90`, `businessFirstReplyOutside` and
        `businessFirstReplyUnrecorded`, and the same four for `businessResolution`.
      type: object
      required: [firstReply, resolution]
      properties:
        firstReply: {$ref: '#/components/schemas/BusinessLengths'}
        resolution: {$ref: '#/components/schemas/BusinessLengths'}
    ReportGaps:
      description: |
        The reasons why a period is incomplete; empty if it is complete. Do not compute a change from an incomplete
        period. More values may be added.

        - `deleted`: retention may have deleted data of the period without keeping totals.
        - `splitTotals`: the period begins or ends inside a quarter of an hour of which only totals are left. They count
          on the side of their earliest event. Use `from` and `to` on whole quarters to avoid this.
        - `beforeCreation`: `from` is before the project or link was created.
        - `running`: `to` is in the future.
        - `visitorsDeleted` (link reports): `unique` may be too high, because deleted clicks count as unidentified.
        - `newAgent` (agents): the agent had no session in the project before the period.

        A CSV file gets a last column `gaps` if one of its rows has `deleted` or `splitTotals`.
      type: array
      items: {type: string, enum: [deleted, splitTotals, beforeCreation, running, visitorsDeleted, newAgent]}
    ReplyTargetShare:
      description: >-
        Waits for a reply that met or missed `replyTargetSeconds`, each dated at its start. A wait counts for the agent
        who answered, or who had the session at the miss. Present only if the project has a target, or has results from
        an earlier one. CSV files then have the columns `targetsMet`, `targetsMissed` and `targetShare`.
      type: object
      required: [met, missed, share]
      properties:
        met: {type: integer, minimum: 0}
        missed: {type: integer, minimum: 0}
        share: {type: [number, 'null'], minimum: 0, maximum: 1, description: Null if both counts are 0.}
    BotOutcomes:
      description: >-
        Conversations that began with the bot, by whether they were handed over. CSV files with these counts have the
        columns `botAlone` and `botReachedPerson`.
      type: object
      required: [alone, reachedPerson]
      properties:
        alone: {type: integer, minimum: 0, description: Includes conversations that the bot still has.}
        reachedPerson: {type: integer, minimum: 0, description: "Includes conversations that wait for an agent, or were returned to the bot."}
    Figures:
      description: >-
        Statistics for a project or for one agent. An *opening* is a customer message that opens or reopens a session. A
        measurement that starts at an opening belongs to the time range that contains the opening, even if it ends
        later. For an agent, `inTime`, `judged`, `offline` and `assignment` cover the openings that were first assigned
        to that agent. All durations are measured in log time.

        A completion does not count if an agent reopens the session within 10 minutes, as Undo does. That reopening is
        no assignment if the session had an agent, and it is by that agent or by the person who completed it.
      type: object
      required: [sessions, inTime, judged, successRate, offline, assignment, firstReply, resolution, openNow,
        meanOpen, handedOn, received, bounces]
      properties:
        sessions:
          type: integer
          minimum: 0
          description: For a project, the number of openings. For an agent, the number of assignments.
        opened:
          type: integer
          minimum: 0
          description: The number of openings. For an agent, those that were first assigned to the agent.
        assigned: {type: integer, minimum: 0, description: 'The number of assignments, including claims and transfers.'}
        completed: {type: integer, minimum: 0, description: 'The number of completions, each dated when it happened.'}
        inTime:
          type: integer
          minimum: 0
          description: >-
            The number of evaluated openings that were claimed, or assigned to a `receiving` agent, within 60 seconds.
        judged:
          type: integer
          minimum: 0
          description: >-
            The number of openings evaluated for `successRate`. This excludes openings counted in `offline` and openings
            held outside business hours. It also excludes unassigned openings that are less than 60 seconds old or that
            ended within 60 seconds.
        successRate:
          type: [number, 'null']
          minimum: 0
          maximum: 1
          description: '`inTime` divided by `judged`. Null if `judged` is 0.'
        offline:
          type: integer
          minimum: 0
          description: The number of openings first assigned to an agent who was not `receiving`.
        assignment:
          $ref: '#/components/schemas/Lengths'
          description: The time from an opening to its first assignment.
        firstReply:
          $ref: '#/components/schemas/Lengths'
          description: >-
            For a project, the time from an opening to the first reply by an agent. For an agent, the time from an
            assignment to that agent's first reply. Automatic messages do not count.
        resolution:
          $ref: '#/components/schemas/Lengths'
          description: >-
            The time from an opening to completion. For an auto-completed session, the time ends at the last reply. A
            completion does not count if an agent then reopened the session.
        openNow: {type: integer, minimum: 0, description: The number of sessions that are currently assigned.}
        meanOpen:
          type: [number, 'null']
          minimum: 0
          description: The average number of assigned sessions over the elapsed part of the time range.
        handedOn:
          type: integer
          minimum: 0
          description: The number of sessions transferred or handed over to another agent. Takeovers do not count.
        received:
          type: integer
          minimum: 0
          description: The number of sessions received through such a transfer or handover.
        bounces:
          type: integer
          minimum: 0
          description: >-
            The number of times a session returned to routing because its agent unassigned it or left the project, or a
            timer took it. The session may have gone straight to another agent.
        missed:
          type: integer
          minimum: 0
          description: >-
            The part of `bounces` in which a timer took the session, because its agent did not reply, was offline or
            away, or did not open it on a phone.
        businessHours: {$ref: '#/components/schemas/BusinessHoursTimes'}
        replyTarget: {$ref: '#/components/schemas/ReplyTargetShare'}
        bot:
          $ref: '#/components/schemas/BotOutcomes'
          description: >-
            Each conversation is dated at its first message. Present only for a whole project that has or had a bot
            program. The other figures ignore time with the bot: for them, the handover is the opening.
    NumberSeries:
      type: object
      required: [index, project, agent, from, to, interval, whole, exactPercentiles, periods]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        project: {$ref: '#/components/schemas/Named'}
        agent: {type: [string, 'null'], description: The ID of the requested agent.}
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time'}
        interval: {type: string, enum: [hour, day, week, month]}
        whole: {type: boolean, description: As in `Numbers`.}
        exactPercentiles: {type: boolean, description: True if the percentiles of every period are exact.}
        periods:
          description: Every period of the time range, oldest first. `Figures` defines the fields.
          type: array
          items:
            type: object
            required: [from, to, opened, assigned, completed, inTime, judged, successRate, offline, assignment,
              firstReply, resolution, handedOn, received, bounces, onlineSeconds]
            properties:
              from: {$ref: '#/components/schemas/Time'}
              to: {$ref: '#/components/schemas/Time'}
              opened: {type: integer, minimum: 0}
              assigned: {type: integer, minimum: 0}
              completed: {type: integer, minimum: 0}
              inTime: {type: integer, minimum: 0}
              judged: {type: integer, minimum: 0}
              offline: {type: integer, minimum: 0}
              handedOn: {type: integer, minimum: 0}
              received: {type: integer, minimum: 0}
              bounces: {type: integer, minimum: 0}
              missed: {type: integer, minimum: 0}
              businessHours: {$ref: '#/components/schemas/BusinessHoursTimes'}
              replyTarget: {$ref: '#/components/schemas/ReplyTargetShare'}
              bot: {$ref: '#/components/schemas/BotOutcomes'}
              gaps: {$ref: '#/components/schemas/ReportGaps'}
              successRate: {type: [number, 'null'], minimum: 0, maximum: 1}
              assignment: {$ref: '#/components/schemas/Lengths'}
              firstReply: {$ref: '#/components/schemas/Lengths'}
              resolution: {$ref: '#/components/schemas/Lengths'}
              onlineSeconds:
                type: integer
                minimum: 0
                description: The agent's online time, or the sum for the agents whom the period's statistics list.
    Numbers:
      type: object
      required: [index, project, from, to, whole, unassignedNow, all, before, alert, agents]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        project: {$ref: '#/components/schemas/Named'}
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time'}
        whole:
          type: boolean
          description: >-
            False if the statistics are incomplete because the node's report index was not ready within 20 seconds, as
            after an upgrade. A CSV request then fails with 503 `reports_building`.
        gaps: {$ref: '#/components/schemas/ReportGaps'}
        exactPercentiles:
          type: boolean
          description: >-
            False if the time range has so many sessions that percentiles are approximate. Counts are always exact. See
            docs/reference/limits.md#reports.
        hasBusinessHours: {type: boolean, description: Whether the project currently has business hours.}
        unassignedNow: {type: integer, minimum: 0, description: The number of sessions that are currently in the queue.}
        all: {$ref: '#/components/schemas/Figures', description: The statistics for the whole project.}
        before:
          type: object
          description: >-
            The success rate in the preceding period, which has the same length. With `calendarRange`, it is the
            preceding week, month or year. `previousFrom` overrides its start.
          required: [inTime, judged, successRate]
          properties:
            inTime: {type: integer, minimum: 0}
            judged: {type: integer, minimum: 0}
            successRate: {type: [number, 'null'], minimum: 0, maximum: 1}
            gaps: {$ref: '#/components/schemas/ReportGaps'}
        alert:
          description: >-
            Set when the success rate is 20 or more percentage points below that of the preceding period. Both periods
            need at least 20 evaluated openings, and neither may have the gap `deleted`. Otherwise null.
          oneOf:
            - type: object
              required: [code, text]
              properties:
                code: {type: string, enum: [successRateFell]}
                text: {type: string}
            - {type: 'null'}
        agents:
          description: The current members in list order, followed by former members who had sessions in the time range.
          type: array
          items:
            type: object
            required: [agent, isMember, figures, onlineSeconds, lastSignIn, isInactive]
            properties:
              agent: {$ref: '#/components/schemas/Named'}
              isMember: {type: boolean}
              figures: {$ref: '#/components/schemas/Figures'}
              gaps: {$ref: '#/components/schemas/ReportGaps'}
              onlineSeconds:
                type: integer
                minimum: 0
                description: The time that the agent was online during the time range.
              lastSignIn: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
              isInactive:
                type: boolean
                description: True for a current member whose account is active but who has not signed in for 7 days.
    Click:
      description: One request for a magic link. Visitor details that were not stored are empty.
      type: object
      required: [at, node, kind, address, browser, system, device, referrer, language, query, utm, fingerprint]
      properties:
        at: {$ref: '#/components/schemas/Time'}
        node: {type: string, description: "The ID of the node that served the redirect, or `0` for a link's `startUrl`."}
        kind:
          type: string
          enum: [human, head, prefetch, bot]
          description: >-
            `human` is a click by a person. `head` is a `HEAD` request, `prefetch` is a browser prefetch or preview, and
            `bot` is a crawler or another automated client.
        address: {type: string, description: "The visitor's IP address, as limited by the link's `addresses` setting."}
        browser: {type: string}
        system: {type: string, description: 'The operating system, derived from the `User-Agent` header.'}
        device: {type: string}
        referrer: {type: string}
        language: {type: string, description: The `Accept-Language` header.}
        query: {type: string, description: "The query string, with the link's default UTM values added."}
        utm:
          type: object
          required: [source, medium, campaign, term, content]
          additionalProperties: {type: string}
        fingerprint:
          type: [string, 'null']
          description: >-
            A keyed hash of the stored address, user agent and language, used to count unique visitors. Null if the
            visitor could not be identified.
        clickIds:
          type: object
          additionalProperties: {type: string}
          description: >-
            The click's `fbclid`, `gclid`, `gbraid`, `wbraid` and `ttclid`, and as `custom` the value of the project's
            `clickIdParameter`. An ID is percent-decoded and kept whole, or dropped if it exceeds 2,048 bytes or is an
            unreplaced placeholder such as `{subid}`. Names match in any letter case. Absent
            unless the project kept click IDs at the time. If the click led to a session, click retention spares them
            until the attribution window ends. Erasure and the deletion of that session remove them.
        gpc:
          type: boolean
          description: 'Whether the browser sent `Sec-GPC: 1`, in which case `clickIds` is empty. Absent with `clickIds`.'
    Clicks:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Click'}}
        next: {type: [string, 'null'], description: 'The cursor of the next page, or null on the last page.'}
    NewLink:
      allOf: [{$ref: '#/components/schemas/LinkChange'}]
      type: object
      required: [name, project]
      properties:
        project: {$ref: '#/components/schemas/ID'}
    Link:
      description: >-
        A magic link, which redirects visitors to the project's bot. See `LinkChange` for the writable fields.
      type: object
      required: [id, code, url, name, project, enabled, expires, open, pool, prefer, language,
        humanClicks, otherClicks, starts, version, utm, rules, addresses]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        id: {$ref: '#/components/schemas/ID'}
        code: {type: string}
        url: {type: string, description: "The link's URL, based on the public URL of the responding node."}
        dependsOnNode:
          type: boolean
          description: >-
            True if the cluster has several nodes and no other one shares that public URL, so that `url` fails while the
            responding node is down. Otherwise absent.
        startUrl:
          type: string
          description: >-
            `https://t.me/BOT?start=CODE`, for ads that cannot use a redirect. While the link is active, enabled and not
            expired, each start with exactly its code counts, attributes and routes as a click without parameters.
            `start=CODE__ID` also passes a click ID, which is kept as `custom`; Telegram allows 64 characters in all. A
            bot program receives the start value unchanged. A repeated ID is the same click.
        status: {$ref: '#/components/schemas/Lifecycle'}
        projectStatus: {$ref: '#/components/schemas/Lifecycle'}
        name: {type: string}
        project: {$ref: '#/components/schemas/ID'}
        enabled: {type: boolean}
        expires: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        open: {type: string, enum: [web, app]}
        pool: {type: [string, 'null']}
        prefer: {$ref: '#/components/schemas/MemberRule'}
        language: {type: string}
        humanClicks: {type: integer, minimum: 0, description: The total number of clicks by people.}
        otherClicks:
          type: integer
          minimum: 0
          description: The total number of `HEAD` requests, prefetches and bot requests.
        starts:
          type: integer
          minimum: 0
          description: The total number of clicks after which a customer started the bot.
        version: {type: integer, minimum: 1, description: Increases with each update to the link.}
        utm: {$ref: '#/components/schemas/LinkUTM'}
        rules: {type: array, items: {$ref: '#/components/schemas/LinkRule'}}
        addresses: {type: string, enum: [whole, truncated, dropped]}
        programStart: {type: string, description: Absent if the link has none.}
        headStartSeconds: {$ref: '#/components/schemas/HeadStart'}
    Links:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Link'}}
        next: {$ref: '#/components/schemas/Next'}

    Board:
      type: object
      required: [index, at, rule, waiting, waitingSince, agents, sessions]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        at: {$ref: '#/components/schemas/Time'}
        rule:
          description: |
            How a new session without a pool or a preference would be assigned now:

            - `inTurn`, `leastLoaded`, `random`, `fairShare`: To an eligible agent, by that strategy.
            - `phone`: To an agent on their phone, because no agent at a console is eligible.
            - `offline`: To agents who are not online, because no eligible agent is.
            - `claimOnly`, `closed`, `nobody`: It would wait for a claim, for business hours or for an eligible agent.
          type: string
          enum: [inTurn, leastLoaded, random, fairShare, phone, offline, claimOnly, closed, nobody]
        waiting: {type: integer, description: The number of waiting sessions.}
        waitingSince: {type: [string, 'null'], description: The start of the longest wait in the queue.}
        unanswered: {type: integer, description: 'The number of customers who wait for an answer, in the queue or assigned.'}
        unansweredSince: {type: [string, 'null'], description: When the oldest unanswered message arrived.}
        undelivered:
          type: integer
          description: The number of sessions that are completed or with the bot and have `undelivered` replies.
        undeliveredSessions:
          description: The newest of those, at most `limit`. `agent` does not restrict them.
          type: array
          items: {$ref: '#/components/schemas/Session'}
        unansweredSessions:
          description: The assigned sessions among them, or those of `agent`, longest wait first and at most `limit`.
          type: array
          items: {$ref: '#/components/schemas/Session'}
        agents:
          description: The project's members in list order.
          type: array
          items:
            type: object
            required: [agent, reasons, openSessions, load, limit, place]
            properties:
              agent:
                type: object
                required: [id, name, presence]
                properties:
                  id: {$ref: '#/components/schemas/ID'}
                  name: {type: string}
                  presence: {$ref: '#/components/schemas/PresenceWord'}
                  phoneUntil: {$ref: '#/components/schemas/PhoneUntil'}
              reasons: {type: array, items: {$ref: '#/components/schemas/Reason'}}
              openSessions: {type: integer, description: The agent's open sessions in this project that are not snoozed.}
              unanswered: {type: integer, description: How many of them wait for an answer.}
              unansweredSince: {type: [string, 'null'], description: When their oldest unanswered message arrived.}
              snoozedSessions: {type: integer, description: The agent's snoozed sessions in this project.}
              load:
                type: integer
                description: >-
                  The open sessions that count towards `limit`. Below the limit, sessions that the caller cannot see
                  are left out.
              limit:
                type: [integer, 'null']
                description: The account's or the project's open session limit, whichever leaves less capacity.
              place:
                type: [integer, 'null']
                description: The place in the rotation, where 1 is next. Null if the agent is skipped or `rule` has no order.
        sessions:
          description: The first waiting sessions, or the oldest open sessions of `agent`.
          type: array
          items: {$ref: '#/components/schemas/Session'}
    AssignmentReason:
      description: |
        Why the session needed an agent, whether or not it then waited in the queue:

        - `new`, `handover`: A customer opened it, or the bot handed it over.
        - `returning`: The same, but it went to the agent whom the customer already had.
        - `reopen`, `reopenByHand`: The customer or an agent reopened it.
        - `transfer`, `giveBack`: It was transferred or taken from `previous`, or they unassigned it.
        - `leaving`: `previous` can no longer reply in the project.
        - `unanswered`, `overdue`, `unopened`: `previous` missed the first reply, the reply target or the time to open it.
        - `gone`, `away`: `previous` was offline, or was away or idle or had a hidden tab.
      type: string
      enum: [new, returning, reopen, handover, transfer, giveBack, leaving, unanswered, overdue, gone, away, unopened,
        reopenByHand]
    AssignmentCause:
      description: >-
        The event that made the assignment; see `cause` of a `Decision`. After a wait in the queue, that is `drain`,
        `claim` or `transfer`, whatever put the session there.
      type: string
      enum: [new, reopen, drain, transfer, giveBack, leaving, unanswered, gone, claim, reopenByHand, handover, unopened]
    Assignments:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        next: {type: [string, 'null']}
        leaderChanges:
          type: array
          description: >-
            The elections in the time that this page covers, newest first, whatever the filters. An election precedes
            the records of its millisecond. The cluster keeps the last 200. Absent if there are none.
          items:
            type: object
            required: [at, term]
            properties:
              at: {type: string, format: date-time, description: When the leader took office.}
              term: {type: integer, description: The leader's Raft term.}
        items:
          type: array
          items:
            type: object
            required: [at, session, ordinal, customer, agent, cause, mode, previous, actor, override]
            properties:
              at: {$ref: '#/components/schemas/Time'}
              session: {$ref: '#/components/schemas/ID'}
              ordinal: {type: string, description: The position of the assignment in the session's history.}
              customer: {$ref: '#/components/schemas/MaybeNamed', description: Null if the customer was erased.}
              agent: {$ref: '#/components/schemas/Named'}
              cause: {$ref: '#/components/schemas/AssignmentCause'}
              reason: {$ref: '#/components/schemas/AssignmentReason'}
              method:
                description: How the agent was chosen; see `method` of a `Decision`.
                type: string
                enum: [mode, phone, offline, lastAgent, previousAgent, dedicatedAgent, manual]
              mode:
                description: The project's routing mode, also if `method` says that it did not choose. Null if a person did.
                enum: [roundRobin, onlineFirst, fairShare, null]
              previous:
                $ref: '#/components/schemas/MaybeNamed'
                description: The agent who had the session until then, or until it joined the queue.
              actor: {$ref: '#/components/schemas/MaybeNamed', description: The person who made the assignment.}
              override: {type: boolean, description: Whether the assignment overrode the agent's presence or limits.}
              onPhone: {type: boolean, description: Present and true if the agent was available only on their phone.}
              isLead: {type: boolean, description: Present and true if the mode `fairShare` counted it as a lead.}
    FairShares:
      type: object
      required: [index, items]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items:
          type: array
          items:
            type: object
            required: [agent, leads, fairShare]
            properties:
              agent: {$ref: '#/components/schemas/Named'}
              leads: {type: integer, description: The leads that were counted for the agent.}
              fairShare: {type: number, description: "The agent's share of all leads in the time range, to one decimal."}
        gaps:
          description: Whether retention or another mode left leads uncounted.
          type: array
          items: {type: string, enum: [deleted, otherMode]}
    CertificateExpiry:
      type: string
      format: date-time
      description: >-
        When a node's certificate expires or expired. Present from 60 days before its CA or a certificate from that CA
        expires, or once another public certificate has expired. If several apply, it is the earliest.
    ClusterOverview:
      type: object
      required: [cluster, node, leader, term, level, nodes, elections]
      properties:
        cluster: {type: string, description: The name of the cluster.}
        node: {type: integer, description: The ID of the responding node.}
        leader: {type: [integer, 'null']}
        term: {type: integer}
        level: {type: integer, description: The cluster's current feature level.}
        levelRisesAt:
          type: string
          format: date-time
          description: >-
            When the feature level rises by itself, which ends the time for a rollback. Absent unless every member is
            connected and supports a higher level.
        nodes:
          description: The members. A null field is unknown to the responding node.
          type: array
          items:
            type: object
            required: [node, role, isReachable, isReady, peer, lag, disk, diskFreeBytes, version, newestLevel,
              clockSkewMilliseconds]
            properties:
              node: {type: integer}
              role: {type: string, enum: [leader, follower, learner]}
              isReachable: {type: boolean}
              isReady: {type: [boolean, 'null']}
              reason: {type: string, description: 'Why the node is not ready, in English. The wording can change.'}
              fault:
                type: string
                enum: [disk, certificate, telegram, key]
                description: |
                  Present if the node is not ready for one of these reasons:

                  - `disk`: Its disk completes no writes.
                  - `certificate`: Its certificate has expired.
                  - `telegram`: It cannot reach Telegram, although other nodes can.
                  - `key`: It cannot decrypt the cluster's secrets, and another node has the key that it lacks.
              certificateExpiresAt: {$ref: '#/components/schemas/CertificateExpiry'}
              peer: {type: [string, 'null'], description: The address at which other nodes reach that node.}
              lag: {type: [integer, 'null'], description: The number of log entries by which the node trails the leader.}
              disk: {enum: [ok, low, full, null]}
              diskFreeBytes: {type: [integer, 'null']}
              version: {type: [string, 'null']}
              newestLevel: {type: [integer, 'null'], description: The highest feature level that the node supports.}
              clockSkewMilliseconds: {type: [integer, 'null'], description: Positive if the node's clock is ahead.}
        elections:
          description: The last 20 elections, newest first. They are lost when all nodes stop.
          type: array
          items:
            type: object
            required: [term, leader, at]
            properties:
              term: {type: integer}
              leader: {type: integer}
              at: {$ref: '#/components/schemas/Time'}
        backup: {$ref: '#/components/schemas/BackupHealth'}
    BackupHealth:
      type: object
      description: The scheduled backups of the whole cluster. Absent in a rehearsal.
      required: [state]
      properties:
        state:
          type: string
          enum: [recent, pending, unknown, overdue, unscheduled]
          description: |
            The first of these that applies to any member.

            - `recent`: It has a backup, and the next one is at most two hours late.
            - `pending`: It started in the last two hours, and its first backup has neither succeeded nor failed.
            - `unknown`: It is unreachable.
            - `overdue`: It has a schedule, but no recent backup.
            - `unscheduled`: Its backups are turned off.
        newestAt:
          $ref: '#/components/schemas/Time'
          description: When the newest successful backup of a reachable member began. Absent if there is none.
        offSiteStoppedAt:
          $ref: '#/components/schemas/Time'
          description: Since when no member copies backups off-site. Absent if one does, or none did in the last 14 days.
    Cluster:
      type: object
      required: [cluster, node, version, role, term, commit, applied, durable, last, base, digest, stateWritten,
        statePendingRows, spooledClicks, waitingRequests, consoles, connections, reachablePeers, members, membership,
        isMembershipCommitted, ready, logTime, publicURL]
      properties:
        cluster: {type: string, description: The name of the cluster.}
        node: {type: integer, description: The ID of the responding node.}
        version: {type: string, description: The node's Roundhouse release.}
        role: {type: string, description: "The node's Raft role: `leader`, `follower`, `candidate` or `preCandidate`."}
        leader: {type: integer, description: The ID of the leader. Absent if the node knows of no leader.}
        term: {type: integer, description: The current Raft term.}
        commit: {type: integer, description: The last log index known to be committed.}
        applied: {type: integer, description: The last log index applied to the node's state.}
        durable: {type: integer, description: The last log index persisted on the node's disk.}
        last: {type: integer, description: The last index in the node's log.}
        base: {type: integer, description: The index just before the first entry in the node's log.}
        digest:
          type: string
          description: A checksum of the state changes up to `applied`. Nodes at the same index have the same digest.
        stateWritten: {type: integer, description: The last log index written to `state.db`.}
        statePendingRows: {type: integer, description: The number of rows waiting to be written to `state.db`.}
        spooledClicks:
          type: integer
          description: The number of clicks that this node has stored locally and not yet replicated.
        waitingRequests: {type: integer, description: The number of requests waiting for a result from the cluster.}
        consoles: {type: integer, description: The number of open console WebSockets.}
        connections: {type: integer, description: The number of open connections on the public listener.}
        reachablePeers: {type: array, items: {type: integer}}
        members:
          description: The replication progress of each node. Empty unless the responding node is the leader.
          type: array
          items:
            type: object
            required: [id, match, lag]
            properties:
              id: {type: integer}
              match: {type: integer, description: The last log index known to be persisted on that node.}
              lag: {type: integer, description: The number of log entries by which that node is behind the leader.}
        membership:
          description: The nodes in the latest cluster membership that this node knows.
          type: array
          items:
            type: object
            required: [node, isVoter, isReachable]
            properties:
              node: {type: integer}
              peer: {type: string, description: The address at which other nodes reach that node.}
              isVoter: {type: boolean}
              isRejoining:
                type: boolean
                description: Whether this voter does not count yet, because its data directory is new or outdated.
              isReachable: {type: boolean}
              isReady: {type: boolean, description: Absent if unknown to the responding node.}
              reason: {type: string, description: 'Why the node is not ready, in English. The wording can change.'}
              certificateExpiresAt: {$ref: '#/components/schemas/CertificateExpiry'}
              newestLevel: {type: integer, description: 'The highest feature level that the member supports, if known.'}
        isMembershipCommitted: {type: boolean, description: Whether the membership in `membership` is committed.}
        disk:
          type: string
          enum: [ok, low, full]
          description: The free disk space on the node. A node with a `full` disk rejects writes.
        diskFreeBytes: {type: integer}
        storageNotes:
          type: array
          items: {type: string}
          description: Human-readable warnings about disk space or corrupt rows.
        ready: {type: boolean}
        reason: {type: string, description: Why the node is not ready. Absent if `ready` is true.}
        logTime:
          $ref: '#/components/schemas/Time'
          description: The cluster's replicated clock, which drives timestamps and timers.
        publicURL: {type: string}
        level: {type: integer, description: The cluster's current feature level.}
        newestLevel: {type: integer, description: The highest feature level that this node supports.}
        levelRisesAt:
          type: string
          format: date-time
          description: >-
            When the feature level rises by itself, which ends the time for a rollback. Absent unless every member is
            connected and supports a higher level.
        erasedThrough:
          type: integer
          description: The log index up to which the node has purged erased data from its files.
        lastErasure: {type: integer, description: 'The log index at which the most recent erasure finished, or 0.'}
        electionTimeoutMilliseconds: {type: integer, description: The node's current election timeout.}
        clocks:
          description: >-
            The offset of each known wall clock from cluster time. A positive offset means that the clock is ahead.
          type: array
          items:
            type: object
            required: [node, skewMilliseconds]
            properties:
              node: {type: integer}
              skewMilliseconds: {type: integer}
        logTimeSkewMilliseconds:
          type: integer
          description: How far log time is ahead of the majority's clocks. Absent if too few clocks are known.
        clockNotes:
          type: array
          items: {type: string}
          description: A human-readable warning and remedy for each clock skew above 5 seconds.
        isRehearsal:
          type: boolean
          description: True if the node belongs to a rehearsal, which contacts no outside service. Otherwise absent.
        indexed:
          type: object
          description: The log index through which each of the node's derived files is complete.
          required: [search, reports, journal]
          properties:
            search: {type: integer}
            reports: {type: integer}
            journal: {type: integer}
        archive:
          type: string
          enum: [current, behind, gap, withheld]
          description: >-
            The state of this node's log archive, if it has one. `gap` means a gap in the last hour, and `withheld` that
            no backup command runs because the cluster has never had a project.
        restorableSince:
          $ref: '#/components/schemas/Time'
          description: The earliest time from which this node's log archive can restore any minute.
        queuedLogLines: {type: integer, description: The number of log lines that the node has not written yet.}
        backup: {$ref: '#/components/schemas/BackupHealth'}

    ExportedSession:
      type: object
      required: [id, project, user, state, version, owner, whole, messages, events, decisions]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        user: {type: string, description: 'The session''s `customer.id`, which in a private chat is the Telegram user ID.'}
        kind: {$ref: '#/components/schemas/CustomerKind'}
        state: {type: string, enum: [unassigned, assigned, completed, bot]}
        botOnly: {type: boolean, description: Present and true if it began with the bot and never reached a person.}
        version: {type: integer, minimum: 0}
        owner: {type: [string, 'null']}
        whole:
          type: boolean
          description: >-
            False if the session was too large for one page and was truncated. Use the history operation to read the
            rest.
        messages:
          type: array
          items: {type: integer}
          description: The Telegram message IDs of the customer's messages, in order of arrival.
        events:
          description: A condensed form of the session's history items, oldest first. Agents are given by ID.
          type: array
          items:
            type: object
            required: [index, kind, from]
            properties:
              index: {type: integer}
              kind: {type: string}
              from: {type: string, enum: [customer, agent, system, bot, staff]}
              message: {type: integer, description: The Telegram message ID of a message from the customer or staff.}
              author: {type: string, description: The `id` of the history item's `author`.}
              agent: {type: string}
              to: {type: string}
              text: {type: string}
              delivery: {type: string}
              opening: {type: string}
              cause: {type: string, description: The cause of a `handover`.}
        decisions:
          type: array
          items:
            type: object
            required: [index, event, cause, way, chosen, override, cursorBefore, cursorAfter, candidates, roster, rosterVersion]
            properties:
              index: {type: integer}
              event: {type: integer, description: The zero-based position of the corresponding item in `events`.}
              cause: {type: string}
              way:
                type: string
                description: |
                  How the decision ended:

                  - `mode`: The routing mode chose an eligible agent.
                  - `phone`: The routing mode chose among `onPhone`. These agents take turns separately.
                  - `offline`: `assignOffline` chose an agent who was not `receiving`.
                  - `lastOwner`: The session returned to its previous agent.
                  - `named`: The session was assigned manually.
                  - `behindQueue`: The session was queued behind earlier sessions.
                  - `held`: The session was held outside business hours.
                  - `none`: No agent was chosen.
              chosen: {type: [string, 'null']}
              override: {type: boolean}
              cursorBefore:
                type: [string, 'null']
                description: >-
                  The round-robin position before the decision, given as the ID of the agent who was chosen last.
              cursorAfter: {type: [string, 'null'], description: The round-robin position after the decision.}
              candidates:
                type: array
                items: {type: string}
                description: The IDs of the eligible members, in list order.
              onPhone:
                type: array
                items: {type: string}
                description: The IDs of the members who could take the session on their phones. Absent if there are none.
              roster: {type: array, items: {type: string}, description: 'The IDs of all members, in list order.'}
              rosterVersion:
                type: integer
                description: The version of the project's settings and member list that the decision used.
    ExportedSessions:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/ExportedSession'}}
        next: {$ref: '#/components/schemas/Next'}
