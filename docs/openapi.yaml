openapi: 3.1.0
info:
  title: Roundhouse
  version: 0.1.0
  summary: Which agent answers which Telegram user.
  description: |
    Every path is served by every node alike. Identifiers are strings of digits, times are RFC 3339 in UTC with
    milliseconds. Answers may get further fields in a later release; a client passes over those that it does not know.
    Besides the answers listed, any request may get 405 `method_not_allowed`, and what is no proper request of HTTP/1.1
    gets 400 `malformed`, 413 `too_large`, 414 `target_too_long`, 417, 501 and 505 `not_supported`, or 431
    `head_too_large`. What stands behind sign-ins, keys, the three outcomes of a change and how new an answer is: docs/API.md.
  license: {name: Apache 2.0, identifier: Apache-2.0}
servers:
  - url: /
    description: The public listener of any node.
security:
  - cookie: []
  - secureCookie: []
  - token: []
tags:
  - {name: signing in}
  - {name: sessions, description: What agents do.}
  - {name: administration, description: 'Projects, agents and links.'}
  - {name: live, description: 'What happens, as it happens.'}

paths:
  /api/v1/sign-in:
    post:
      operationId: signIn
      tags: [signing in]
      summary: Signs an agent in and sets the cookie.
      security: []
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SignIn'}}}
      responses:
        '200':
          description: Signed in. The cookie counts at every node.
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

  /api/v1/sign-in/move:
    post:
      operationId: moveSignIn
      tags: [signing in]
      summary: Goes on with a sign-in at this node's address.
      description: |
        For a console whose node is gone. The ticket is one of `/me/move`, `from` the origin of the page that brought it. Where
        the browser has a cookie of the same agent already, nothing changes; else the sign-in gets a new cookie here and
        the old one counts no more.
      security: []
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Move'}}}
      responses:
        '200':
          description: Signed in.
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

  /api/v1/sign-out:
    post:
      operationId: signOut
      tags: [signing in]
      summary: Ends this sign-in at every node.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: Signed out.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJSON'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/live:
    get:
      operationId: live
      tags: [live]
      summary: A WebSocket with everything that happens in the caller's sight.
      description: The `Origin` must be this site. The messages are described in docs/API.md.
      parameters:
        - name: after
          in: query
          description: The last log index that the page has shown.
          schema: {type: string, pattern: '^[0-9]{1,20}$'}
        - name: hidden
          in: query
          description: For how many seconds the page has been hidden; without it, it is visible.
          schema: {type: string, pattern: '^[0-9]{1,10}$'}
      responses:
        '101': {description: Messages follow.}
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
      summary: The caller and the projects that they see.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The caller.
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
      summary: A ticket with which this page may go on at another node.
      description: For pages at a node's public URL, which send it as their `Origin`; not for API tokens.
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

  /api/v1/me/presence:
    put:
      operationId: setAway
      tags: [sessions]
      summary: Says whether the caller wants new sessions.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Presence'}}}
      responses:
        '200':
          description: The caller, as they are now.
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

  /api/v1/sessions:
    get:
      operationId: listSessions
      tags: [sessions]
      summary: Sessions that the caller may see.
      parameters:
        - name: list
          in: query
          description: |
            The caller's open ones, those that wait, completed or all ones of the caller's projects, or open ones that got no
            first reply in the projects that the caller manages.
          schema: {type: string, enum: [mine, waiting, completed, all, alerted], default: mine}
        - name: project
          in: query
          description: Of this project alone.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: |
            A page. `mine` begins with the newest message, `waiting` with the head of the queue.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Sessions'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: session
      tags: [sessions]
      summary: One session, why its owner was chosen, and what keeps it waiting.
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
      summary: What happened in a session, the newest page first, the oldest item of a page first.
      parameters:
        - name: before
          in: query
          description: Only items with a smaller ordinal.
          schema: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
        - name: from
          in: query
          description: |
            A later session of the same customer that the caller sees: the earlier one in the path is then read together with
            it, whoever had it.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page; `next` is the `before` of the page further back.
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
      summary: Changes the text of a message that the caller wrote, or the caption of a file; at Telegram, or before it goes.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Reply'}}}
      responses: &revised
        '202':
          description: It waits in the outbox; the session's history shows what becomes of it.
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
      summary: Deletes a message that the caller wrote, within 48 hours; or withdraws it before it goes.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses: *revised

  /api/v1/sessions/{id}/typing:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: tellTyping
      tags: [sessions]
      summary: Lets the customer see for five seconds that the session's agent is typing.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '204':
          description: Told to Telegram, or not, every four seconds at most; nothing says which.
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
      summary: The file in a message, of the customer or, once it is sent, of an agent; brought from Telegram, 20 MB at most.
      parameters:
        - name: size
          in: query
          description: Of a picture, the whole or a small one.
          schema: {type: string, enum: [large, thumbnail], default: large}
        - name: from
          in: query
          description: |
            A later session of the same customer that the caller sees: the earlier one in the path is then read together with
            it, whoever had it.
          schema: {$ref: '#/components/schemas/ID'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: |
            The bytes, as an attachment. The type is what they are by their beginning: a picture, a sound or a film that
            browsers show, else application/octet-stream.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            Content-Disposition: {schema: {type: string}}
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
        '502': {$ref: '#/components/responses/Telegram'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/files:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: sendFile
      tags: [sessions]
      summary: Sends a photo or document to the customer; claims a waiting session first.
      description: |
        The body is the file itself, with its own Content-Type and, above 256 KiB, with a Content-Length: whether the sender
        may send it is decided before it is read. A photo has 10 MB at most, a document 20 MB. The node that takes it keeps
        it in memory until it is delivered; when that node is gone before, the message fails and says so.
      parameters:
        - name: kind
          in: query
          required: true
          description: A photo is a picture that Telegram makes smaller; a document goes as it is.
          schema: {type: string, enum: [photo, document]}
        - name: name
          in: query
          required: true
          description: The file's name, without slashes and control characters; 255 bytes of UTF-8 at most.
          schema: {type: string, minLength: 1, maxLength: 255}
        - name: caption
          in: query
          description: What stands under the file.
          schema: {type: string, maxLength: 1024}
        - name: entities
          in: query
          description: How the caption looks, as the JSON of the field `entities` of a reply.
          schema: {type: string, maxLength: 8192}
        - name: confirm
          in: query
          description: That a caption of which a rule of the project speaks is to be sent all the same.
          schema: {type: string, enum: ['true']}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnclaimed'}
      requestBody:
        required: true
        content: {'*/*': {schema: {type: string, format: binary}}}
      responses:
        '201':
          description: The file is in the outbox.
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
      summary: Answers the customer; claims a waiting session first.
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
          description: The answer is in the outbox.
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
      summary: Writes a private note; nobody but its author ever reads it.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/About'}}}
      responses:
        '201':
          description: The note is written.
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
      summary: The caller's own notes, also on sessions that went out of their sight.
      description: With a sign-in alone; API tokens read no notes, in histories neither.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page, newest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Notes'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sessions/{id}/remarks:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: addRemark
      tags: [sessions]
      summary: Writes a remark for all who see the session.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/About'}}}
      responses:
        '201':
          description: The remark is written.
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

  /api/v1/sessions/{id}/tags:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: setTags
      tags: [sessions]
      summary: Sets and removes tags.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TagsChange'}}}
      responses:
        '200':
          description: The session, as it is now.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: Done, and the session went out of the caller's sight.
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

  /api/v1/sessions/{id}/canned:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: cannedReplies
      tags: [sessions]
      summary: The project's canned replies, filled in for this customer and agent.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: All of them.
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
      summary: Finds texts, or sessions where no text is asked for, that the caller may see.
      parameters:
        - name: text
          in: query
          description: All of these words; by their beginning, one letter as a whole word, Chinese, Japanese and Korean anywhere.
          schema: {type: string, maxLength: 200}
        - name: project
          in: query
          description: Of this project alone.
          schema: {$ref: '#/components/schemas/ID'}
        - name: status
          in: query
          description: In this state alone.
          schema: {type: string, enum: [unassigned, assigned, completed]}
        - name: agent
          in: query
          description: Whose it is or was last.
          schema: {$ref: '#/components/schemas/ID'}
        - name: link
          in: query
          description: That this link led to.
          schema: {$ref: '#/components/schemas/ID'}
        - name: tag
          in: query
          description: With this tag.
          schema: {type: string}
        - name: from
          in: query
          description: Not before this moment.
          schema: {$ref: '#/components/schemas/Time'}
        - name: to
          in: query
          description: Before this moment.
          schema: {$ref: '#/components/schemas/Time'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page, newest first; it may be short and another one follow.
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
      summary: Takes a waiting session.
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
          description: The session, as it is now.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: Done, and the session went out of the caller's sight.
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
      summary: Hands a session to an agent, or to whom the mode chooses.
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
          description: The session, as it is now.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: Done, and the session went out of the caller's sight.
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
      summary: Makes another's session, or a waiting one, a manager's own.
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
          description: The session, as it is now.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: Done, and the session went out of the caller's sight.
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
      summary: Puts a session back into the queue, at its old place.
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
          description: The session, as it is now.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: Done, and the session went out of the caller's sight.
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
      summary: Ends a session.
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
          description: The session, as it is now.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: Done, and the session went out of the caller's sight.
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
      summary: Opens a completed session again.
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
          description: The session, as it is now.
          headers:
            Roundhouse-Index: {$ref: '#/components/headers/Index'}
            ETag: {$ref: '#/components/headers/ETag'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        '204':
          description: Done, and the session went out of the caller's sight.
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
        description: The customer's number at Telegram.
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: exportCustomer
      tags: [administration]
      summary: Everything that is kept of a customer.
      description: All sessions with their messages, and the links and clicks that led to them, without agents'
        private notes and decisions. Some megabytes an answer; `next` leads to the rest.
      parameters:
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The data.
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
      summary: Erases what is kept of a customer, on every node.
      description: For managers. An open session is completed. A pseudonym stands in the place of the customer's number;
        who writes again is somebody new. The answer tells how far it is; it goes on by itself.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '202':
          description: It has begun.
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

  /api/v1/projects/{id}/erasures:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listErasures
      tags: [administration]
      summary: The project's customers who were erased, by pseudonym, with how far each node is.
      description: For managers. The last 1000 of the cluster are remembered; the audit log goes further back.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The erasures, from the oldest on.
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
        schema: {$ref: '#/components/schemas/ID'}
    get:
      operationId: showErasure
      tags: [administration]
      summary: How far the erasure of a customer is, node by node.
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

  /api/v1/projects/{id}/customers/{user}/block:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: user
        in: path
        required: true
        description: The customer's number at Telegram.
        schema: {$ref: '#/components/schemas/ID'}
    post:
      operationId: blockCustomer
      tags: [sessions]
      summary: Blocks a customer, or lets them write again.
      description: |
        For managers, and the agent who has the session. An open session is completed. With the version of the session that
        the caller saw it is refused when an open one has changed since.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Block'}}}
      responses:
        '204':
          description: Done.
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
      summary: Sends a message again that failed or whose fate is uncertain.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: It is queued again.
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
      summary: The projects that the caller manages.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page, oldest first.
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
      summary: Makes a project.
      description: For administrators. `name`, `botUsername` and `webhookSecret` are needed here.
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
      summary: A project's settings and members.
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
      summary: Changes settings; absent fields stay.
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
          description: The project, as it is now.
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
      summary: A project's ordered list of agents.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The members.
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
      summary: Sets the whole ordered list of a project's agents.
      parameters:
        - name: handOver
          in: query
          description: Which member gets the sessions of who leaves; without it the queue does.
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
          description: The project, as it is now.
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
      summary: Where Telegram delivers a project's updates, and who pointed it there.
      description: >-
        Asks Telegram. When a node at which a webhook is registered is gone for 10 seconds, the leader registers a living
        node's public URL instead.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The webhook; `problem` says why Telegram could not be asked.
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
      summary: Points Telegram at this cluster.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Webhook'}}}
      responses:
        '200':
          description: Telegram took it.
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

  /api/v1/projects/{id}/moderation:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: getModeration
      tags: [administration]
      summary: What a project does not want said.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: All rules.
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
      summary: Replaces what a project does not want said.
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
          description: All rules, as they are now.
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
      summary: What a project's desk says and files by.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: All of it.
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
      summary: Changes what a project's desk says and files by; absent fields stay.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/DeskChange'}}}
      responses:
        '200':
          description: All of it, as it is now.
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

  /api/v1/search/rebuild:
    post:
      operationId: rebuildSearch
      tags: [administration]
      summary: Makes the search index of the node that is asked anew.
      description: For administrators.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: It has begun.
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
      summary: Looks a project over, and asks Telegram about its bot.
      description: |
        Answers within some seconds, also when Telegram does not: what it would have told is `unknown` then. Nothing is
        kept.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: Every check, whatever it found.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Checkup'}}}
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
      summary: How a time would have looked under other rules.
      description: |
        The node that is asked plays its routing journal twice, as it was and under the changes, which nothing follows: no rule
        and no session is changed by it. Absent changes leave what was.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/WhatIfQuestion'}}}
      responses:
        '200':
          description: Both, and what differs.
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
      summary: The named pools of a project.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page, oldest first.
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
      summary: Makes a pool.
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

  /api/v1/pools/{id}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: pool
      tags: [administration]
      summary: One named pool.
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
      summary: Changes a pool; absent fields stay.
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
          description: The pool, as it is now.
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
      summary: Removes a pool; links that name it use the project's own.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: It is gone.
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

  /api/v1/projects/{id}/hooks:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: listHooks
      tags: [administration]
      summary: Where the project's events are posted to.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page, oldest first.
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
      summary: Makes a hook.
      description: 'Events of these kinds are posted there from now on, signed with the secret in this answer, which is never shown again.'
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewHook'}}}
      responses:
        '201':
          description: The new hook; without `secret` when this repeats an earlier request under its key.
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
      summary: A hook, and how it fares.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The hook.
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
      summary: Changes a hook; absent fields stay.
      description: What waits is tried at once.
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
          description: The hook, as it is now.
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
      summary: Removes a hook, with what waits for it.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '204':
          description: It is gone.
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
      summary: Makes a new secret; the old one signs nothing more.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
        - {$ref: '#/components/parameters/IfUnchanged'}
      responses:
        '200':
          description: The hook; without `secret` when this repeats an earlier request under its key.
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
      summary: Tries a hook with an event that says nothing.
      description: It goes behind what waits already.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '202':
          description: It waits.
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
      summary: What waits for a hook.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page, oldest first.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/HookDeliveries'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/hooks/{id}/deliveries/{delivery}:
    parameters:
      - {$ref: '#/components/parameters/ID'}
      - name: delivery
        in: path
        required: true
        description: The `id` of a delivery.
        schema: {type: string, pattern: '^[0-9]{1,19}-[0-9]{1,19}$'}
    delete:
      operationId: passOverDelivery
      tags: [administration]
      summary: Gives a delivery up, so that those behind it are tried.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: It is not tried any more.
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

  /api/v1/cluster:
    get:
      operationId: cluster
      tags: [administration]
      summary: This node's view of the cluster.
      description: For administrators; the same as `/status` on the operations listener.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The status.
          headers: {Roundhouse-Index: {$ref: '#/components/headers/Index'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}
        '400': {$ref: '#/components/responses/Malformed'}
        '401': {$ref: '#/components/responses/NotSignedIn'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/Invalid'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/agents:
    get:
      operationId: listAgents
      tags: [administration]
      summary: Every agent, for administrators and managers.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page, oldest first.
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
      summary: Makes an account.
      description: For administrators.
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
      summary: One account.
      description: For who manages a project.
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
      summary: Changes an account; absent fields stay.
      description: |
        For administrators; agents may change their own name and password. A new password ends every sign-in of the agent but the
        one that asks. An API token does not change the password of the agent for whom it acts.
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
          description: The agent, as they are now.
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

  /api/v1/agents/{id}/offline:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    post:
      operationId: forceOffline
      tags: [administration]
      summary: Signs an agent out everywhere.
      description: For administrators.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '200':
          description: The agent, as they are now.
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
      summary: The API tokens, without the tokens themselves.
      description: For signed-in administrators.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page, oldest first.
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
      summary: Makes an API token.
      description: For signed-in administrators. The token is in this answer and never again.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewToken'}}}
      responses:
        '201':
          description: The new token; without `token` when this repeats an earlier request under its key.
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
      summary: Ends an API token, at every node.
      description: For signed-in administrators.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
        - {$ref: '#/components/parameters/Key'}
      responses:
        '204':
          description: It counts no more.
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
      summary: The links of the projects that the caller manages.
      parameters:
        - {$ref: '#/components/parameters/Things'}
        - {$ref: '#/components/parameters/Behind'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page, oldest first.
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
      summary: Makes a magic link.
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
      summary: A link.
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
      summary: Changes a link; absent fields stay.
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
          description: The link, as it is now.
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
      summary: A link's address as a QR symbol.
      parameters:
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The picture.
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
      summary: Who changed what of the configuration, newest first.
      parameters:
        - {name: project, in: query, description: Only of this project., schema: {$ref: '#/components/schemas/ID'}}
        - {name: actor, in: query, description: Only by this account., schema: {$ref: '#/components/schemas/ID'}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
        - {$ref: '#/components/parameters/Behind'}
        - name: format
          in: query
          description: A table has all lines from the cursor on, one row for each field.
          schema: {type: string, enum: [json, csv], default: json}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page.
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

  /api/v1/projects/{id}/numbers:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: countNumbers
      tags: [administration]
      summary: What managers measure a project and its agents by.
      parameters:
        - name: from
          in: query
          description: From this time on; absent is 24 hours before `to`.
          schema: {type: string}
        - {name: to, in: query, description: Until before this time; absent is now., schema: {type: string}}
        - {name: format, in: query, schema: {type: string, enum: [json, csv], default: json}}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: The numbers.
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

  /api/v1/links/{id}/report:
    parameters:
      - {$ref: '#/components/parameters/ID'}
    get:
      operationId: reportLink
      tags: [administration]
      summary: How often a link was clicked, and what became of it.
      parameters:
        - {name: from, in: query, description: Only clicks from this time on., schema: {type: string}}
        - {name: to, in: query, description: Only clicks before this time., schema: {type: string}}
        - name: uniqueHours
          in: query
          description: A visitor is unique again after so many hours without a click.
          schema: {type: integer, minimum: 1, maximum: 8784, default: 24}
        - name: by
          in: query
          schema: {$ref: '#/components/schemas/ClickProperty'}
        - {name: format, in: query, schema: {type: string, enum: [json, csv], default: json}}
        - name: what
          in: query
          description: The part that a table has; JSON has all.
          schema: {type: string, enum: [breakdown, totals, funnel, attribution], default: breakdown}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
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
      summary: The links of a project side by side.
      parameters:
        - {name: from, in: query, description: Only clicks from this time on., schema: {type: string}}
        - {name: to, in: query, description: Only clicks before this time., schema: {type: string}}
        - name: uniqueHours
          in: query
          description: A visitor is unique again after so many hours without a click.
          schema: {type: integer, minimum: 1, maximum: 8784, default: 24}
        - {name: format, in: query, schema: {type: string, enum: [json, csv], default: json}}
        - name: what
          in: query
          description: The part that a table has; JSON has all.
          schema: {type: string, enum: [breakdown, totals, funnel, attribution], default: breakdown}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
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
      summary: The clicks on a link, in no order of time.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
        - name: cursor
          in: query
          description: The `next` of the page before.
          schema: {type: string, pattern: '^-?[0-9]{1,19}[.][0-9]{1,19}$'}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page.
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
      summary: Every session with its events and decisions, oldest first.
      description: For administrators, and for programs that check a cluster. A page has some megabytes at most, and
        so may have fewer sessions than asked for and yet a next one.
      parameters:
        - name: after
          in: query
          description: Only sessions behind this one; the `next` of the page before.
          schema: {type: string, pattern: '^[0-9]{1,18}$', default: '0'}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 1000, default: 200}
        - {$ref: '#/components/parameters/Fresh'}
        - {$ref: '#/components/parameters/AtLeast'}
      responses:
        '200':
          description: A page.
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
      description: Over plain HTTP.
    secureCookie:
      type: apiKey
      in: cookie
      name: __Host-roundhouse
      description: Over TLS.

    token:
      type: http
      scheme: bearer
      description: An API token, `rh_...`. It acts for an agent, within its scopes.

  headers:
    ETag:
      description: The version in quotes, for If-Match.
      schema: {type: string, pattern: '^"[0-9]+"$'}
    SettingETag:
      description: |
        The version of what is configured, a dash, and a digest of this answer. If-Match compares the version alone. From
        feature level 2 on.
      schema: {type: string, pattern: '^"[0-9]+-[0-9a-f]+"$'}
    Index:
      description: The log index up to which the answering node had applied the log.
      schema: {type: string, pattern: '^[0-9]+$'}

  parameters:
    ID:
      name: id
      in: path
      required: true
      schema: {$ref: '#/components/schemas/ID'}
    Limit:
      name: limit
      in: query
      description: Most items on the page.
      schema: {type: integer, minimum: 1, maximum: 200, default: 50}
    Cursor:
      name: cursor
      in: query
      description: The `next` of the page before.
      schema: {type: string, pattern: '^[0-9]{1,16}-[0-9]{1,18}$|^[1-9][0-9]{0,17}$'}
    Fresh:
      name: fresh
      in: query
      description: The answer shows all that was decided anywhere when the request arrived.
      schema: {type: string, enum: ['1']}
    AtLeast:
      name: Roundhouse-At-Least
      in: header
      description: The node answers once it has applied this log index, or says `behind`.
      schema: {type: string, pattern: '^[0-9]{1,19}$'}
    IfMatch:
      name: If-Match
      in: header
      description: The ETag of the session, instead of the field `version` or the same.
      schema: {type: string, pattern: '^"[0-9]{1,16}"$'}
    IfUnclaimed:
      name: If-Match
      in: header
      description: |
        The ETag of the session: where it waits, and so is claimed with this, it must be as it was then. Without one it must be
        as the node knows it. `*` is any.
      schema: {type: string, pattern: '^"[0-9]{1,16}"$|^[*]$'}
    IfUnchanged:
      name: If-Match
      in: header
      description: |
        The ETag, or the field `etag` in quotes: the change is made if nobody has changed it since. `*` is any.
      schema: {type: string, pattern: '^"[0-9]{1,16}(-[0-9a-f]{1,16})?"$|^[*]$'}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: The ETag that the client has.
      schema: {type: string, pattern: '^"[0-9]{1,16}-[0-9a-f]{1,16}"$'}
    Things:
      name: limit
      in: query
      description: Most items on the page.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
    Behind:
      name: cursor
      in: query
      description: The `next` of the page before.
      schema: {$ref: '#/components/schemas/ID'}
    Ordinal:
      name: ordinal
      in: path
      required: true
      description: The `ordinal` of an item of the session's history.
      schema: {type: string, pattern: '^(0|[1-9][0-9]{0,17})$'}
    Key:
      name: Idempotency-Key
      in: header
      description: Under one key a change is done once, however often it is sent.
      schema: {type: string, minLength: 1, maxLength: 128}

  responses:
    NotModified:
      description: As If-None-Match has it; without a body.
      headers:
        Roundhouse-Index: {$ref: '#/components/headers/Index'}
        ETag: {$ref: '#/components/headers/SettingETag'}
    Malformed:
      description: Not a request of HTTP. `malformed`.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotSignedIn:
      description: '`not_signed_in` or `wrong_password`.'
      headers: {WWW-Authenticate: {schema: {type: string}}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Forbidden:
      description: '`forbidden`, `needs_scope` (of an API token), `owned` (names the `owner`) or `cross_site`.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotFound:
      description: '`not_found`: nothing here, or not for the caller.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Conflict:
      description: |
        `version_conflict` (has `owner` and `version`), `already_exists`, `wrong_state`, `not_head`, `refused` (has
        `reasons`), `no_candidate`, `owned`, `other_bot`, `hook_off` or `needs_level`. Nothing was changed.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    PreconditionFailed:
      description: |
        `version_conflict`: changed since If-Match saw it. Of a session it has `owner` and `version`, of a setting `version`
        and, where the audit log knows, `changedBy` and `changedAt`.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    PreconditionRequired:
      description: '`version_missing`: neither the field `version` nor If-Match.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TooLarge:
      description: '`too_large`: the body is larger than this node takes.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    HeadTooLarge:
      description: '`target_too_long` or `head_too_large`: a caption with many entities, say.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotJSON:
      description: '`not_json`: the body is not declared as application/json.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotRaw:
      description: '`not_raw`: the body is a form; it must be the file itself.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Invalid:
      description: |
        `invalid` (names the field or parameter), `needs_confirmation` (has `reasons`), `confirm_text`, `text_blocked`,
        `private_address` or `file_too_large` (above the 20 MB that Telegram gives bots).
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    UpgradeRequired:
      description: '`upgrade_required`: a WebSocket is wanted here.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    AccountLimit:
      description: '`account_limit`: the account has reached one of its own limits.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TooManySignIns:
      description: '`too_many_sign_ins`: wait a minute.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Storage:
      description: '`storage`: this node can not read its files.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Telegram:
      description: '`telegram`: the Bot API refused, or could not be reached.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Unavailable:
      description: |
        `no_quorum`, `overloaded`, `not_ready`, `joining`, `behind`, `repairing`, `disk_full` or `disks_full`. Nothing
        was changed; another node, or this one in a moment, may do it.
      headers: {Retry-After: {schema: {type: string}}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    JournalBeginsLater:
      description: '`journal_begins_later`: the routing journal of this node does not go back that far, or the project whose rules are to change was not there yet; `detail` says which.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    WhatIfInvalid:
      description: '`invalid` (names the field) or `stretch_too_long` (`detail` says how many log entries it has, and how many may be).'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    WhatIfUnavailable:
      description: |
        `journal_fails` (this node's routing journal does not read), `overloaded` (others are being played), `not_ready`,
        `joining`, `behind` or `repairing`.
      headers: {Retry-After: {schema: {type: string}}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    UnknownOutcome:
      description: '`unknown_outcome`: the change may still take effect. Look before you repeat it.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}

  schemas:
    Problem:
      description: What went wrong, as RFC 9457 writes it.
      type: object
      required: [type, title, status, code, detail, hint]
      properties:
        type: {type: string, format: uri-reference}
        title: {type: string}
        status: {type: integer, minimum: 400, maximum: 599}
        code:
          description: Stable, for programs.
          type: string
          enum:
            - account_limit
            - already_exists
            - behind
            - confirm_text
            - cross_site
            - disk_full
            - disks_full
            - file_too_large
            - forbidden
            - head_too_large
            - hook_off
            - invalid
            - joining
            - journal_begins_later
            - journal_fails
            - malformed
            - method_not_allowed
            - needs_confirmation
            - needs_level
            - needs_scope
            - no_candidate
            - no_quorum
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
            - refused
            - repairing
            - search_fails
            - storage
            - stretch_too_long
            - target_too_long
            - telegram
            - text_blocked
            - too_large
            - too_many_sign_ins
            - unknown_outcome
            - upgrade_required
            - version_conflict
            - version_missing
            - wrong_password
            - wrong_state
        detail: {type: string, description: What happened.}
        hint: {type: string, description: What to do.}
        reasons:
          type: array
          items: {$ref: '#/components/schemas/Reason'}
        owner: {$ref: '#/components/schemas/Named'}
        version: {type: integer, minimum: 0}
        changedBy: {$ref: '#/components/schemas/Named'}
        changedAt: {$ref: '#/components/schemas/Time'}

    ID: {type: string, pattern: '^[1-9][0-9]{0,17}$'}
    Time: {type: string, format: date-time}
    Index: {type: string, pattern: '^[0-9]+$', description: A log index.}
    ETag: {type: string, pattern: '^[0-9]+$', description: 'What If-Match takes, in quotes; absent before feature level 2.'}
    Next: {type: [string, 'null'], description: Where the next page begins; null on the last.}
    Limit: {type: integer, minimum: 0, maximum: 1000000, description: '0: no limit.'}
    Rate: {type: integer, minimum: 0, maximum: 240, description: 'New sessions in a minute; 0: no limit.'}
    Presence: {type: object, required: [away], properties: {away: {type: boolean}}}
    PresenceWord: {type: string, enum: [receiving, hidden, away, offline]}
    Permission: {type: string, enum: [view, reply, transfer, manage]}
    Mode: {type: string, enum: [roundRobin, onlineFirst]}
    Balance: {type: string, enum: [roundRobin, leastLoaded, random]}
    Scope: {type: string, enum: [allAgents, specifiedAgents]}
    Claim: {type: string, enum: [any, head]}
    Named:
      type: object
      required: [id, name]
      properties: {id: {$ref: '#/components/schemas/ID'}, name: {type: string}}
    MaybeNamed:
      oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]

    Move:
      type: object
      required: [ticket, from]
      properties:
        ticket: {type: string}
        from: {type: string, description: The origin of the page that brought the ticket.}
    MoveTicket:
      type: object
      required: [ticket, seconds, nodes]
      properties:
        ticket: {type: string}
        seconds: {type: integer, description: How long it is good.}
        nodes: {type: array, items: {type: string}, description: Where browsers reach the other nodes.}
    SignIn:
      type: object
      required: [login, password]
      properties: {login: {type: string}, password: {type: string}}
    Reply:
      type: object
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 65536, description: At most 65536 bytes.}
        entities: {$ref: '#/components/schemas/Entities'}
        confirm: {type: boolean, description: Sends it although a rule of the project speaks of it.}
        replyTo:
          description: Of a reply alone. The ordinal of the message of this session that it answers.
          type: string
          pattern: '^[0-9]+$'
    Versioned:
      description: Without `version` the request carries If-Match.
      type: object
      properties:
        version: {$ref: '#/components/schemas/Version'}
    Version:
      description: Changes with owner or state only; a change carries the one it saw.
      type: integer
      minimum: 0
      maximum: 9007199254740991
    Transfer:
      description: Without `version` the request carries If-Match.
      type: object
      required: [to]
      properties:
        version: {$ref: '#/components/schemas/Version'}
        to: {type: string, pattern: '^([1-9][0-9]{0,17}|any)$', description: 'An agent''s id or `any`.'}
        remark: {type: string, maxLength: 4096}
        confirm: {type: boolean, description: 'Needed when the agent is offline, away or full.'}
    Block:
      type: object
      required: [blocked]
      properties:
        blocked: {type: boolean}
        version: {$ref: '#/components/schemas/Version'}
    Outbox:
      type: object
      required: [outbox]
      properties: {outbox: {$ref: '#/components/schemas/ID'}}
    Webhook:
      type: object
      properties:
        url: {type: string, maxLength: 1024, description: 'An http or https URL; without it this node''s own address.'}
    WebhookSet:
      type: object
      required: [url, description]
      properties: {url: {type: string}, description: {type: string}}
    WebhookState:
      type: object
      required: [url, nodes, pending, lastError, lastErrorAt, problem, pointed, entrances]
      properties:
        url: {type: [string, 'null'], description: 'As Telegram tells it; empty: none; null: Telegram could not be asked.'}
        nodes:
          type: array
          items: {type: integer}
          description: The nodes whose public URL it is; none of a foreign one, which is never replaced unasked.
        pending: {type: [integer, 'null'], description: Updates that wait at Telegram.}
        lastError: {type: [string, 'null'], description: Why a delivery failed last.}
        lastErrorAt: {type: [string, 'null'], format: date-time}
        problem: {type: [string, 'null'], description: Why Telegram could not be asked.}
        pointed:
          oneOf: [{$ref: '#/components/schemas/WebhookPoint'}, {type: 'null'}]
          description: Who pointed it where, through the cluster; null when nobody did.
        entrances:
          type: array
          description: The nodes' public URLs.
          items:
            type: object
            required: [node, url]
            properties: {node: {type: integer}, url: {type: string}}
    WebhookPoint:
      type: object
      required: [url, node, gone, by, at, confirmed]
      properties:
        url: {type: string}
        node: {type: [integer, 'null'], description: The node whose public URL it is.}
        gone: {type: [integer, 'null'], description: 'The node that was gone, when the cluster itself chose.'}
        by:
          $ref: '#/components/schemas/MaybeNamed'
          description: >-
            Who pointed it there; null when the cluster itself did, or, without `gone`, when the cluster found it there.
        at: {type: string, format: date-time}
        confirmed: {type: boolean, description: Whether Telegram has confirmed it.}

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
        projects: {type: array, items: {$ref: '#/components/schemas/OwnProject'}}
        nodes: {type: array, items: {type: string}, description: 'The public addresses, this node''s first.'}
        node: {type: string}
        index: {$ref: '#/components/schemas/Index'}

    OwnProject:
      type: object
      description: A project as an agent has it who sees it.
      required: [id, name, botUsername, mode, permissions, members, tags]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        botUsername: {type: string}
        mode: {$ref: '#/components/schemas/Mode'}
        permissions: {type: array, items: {$ref: '#/components/schemas/Permission'}}
        tags: {type: array, items: {type: string}, description: What its sessions can be tagged with.}
        members:
          type: array
          items:
            type: object
            required: [id, name, presence]
            properties:
              id: {$ref: '#/components/schemas/ID'}
              name: {type: string}
              presence: {$ref: '#/components/schemas/PresenceWord'}

    Source:
      type: [object, 'null']
      description: A link that led here; of a session the last and the first, of a customer those over all sessions.
      required: [link, name, status]
      properties:
        link: {type: string}
        name: {type: string}
        status: {type: string, enum: [click, pending, shared, foreignToken]}
    Session:
      type: object
      required: [id, project, state, version, owner, customer, source, firstSource, openedAt, waitingSince, lastMessage, unread,
        canClaim, isAlerted, pool, spokenLanguage, tags, previous]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        state: {type: string, enum: [unassigned, assigned, completed]}
        version: {type: integer, minimum: 0}
        owner: {$ref: '#/components/schemas/MaybeNamed'}
        customer:
          type: object
          required: [id, name, username, language, isBlocked, unreachable, isBarred, firstSource, lastSource]
          properties:
            id: {type: string}
            name: {type: string}
            username: {type: string}
            language: {type: string}
            isBlocked: {type: boolean, description: The customer has blocked the bot.}
            unreachable:
              description: Why Telegram delivers nothing to them; null where it does, as far as is known.
              type: [string, 'null']
              enum: [blockedBot, deactivated, chatNotFound, notAllowed, null]
            isBarred: {type: boolean, description: The desk has blocked the customer.}
            firstSource: {$ref: '#/components/schemas/Source'}
            lastSource: {$ref: '#/components/schemas/Source'}
        source: {$ref: '#/components/schemas/Source'}
        firstSource: {$ref: '#/components/schemas/Source'}
        openedAt: {$ref: '#/components/schemas/Time'}
        waitingSince: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        lastMessage:
          type: [object, 'null']
          required: [text, kind, at, from]
          properties:
            text: {type: string}
            kind: {type: string, description: "withheld, without a text, where a rule hides it until an agent asks for it."}
            at: {$ref: '#/components/schemas/Time'}
            from: {type: string, enum: [customer, agent]}
        unread: {type: integer, minimum: 0}
        canClaim: {type: boolean}
        isAlerted: {type: boolean, description: Nobody whom it went to gave a first reply in time.}
        pool: {$ref: '#/components/schemas/MaybeNamed'}
        spokenLanguage: {type: string}
        tags: {type: array, items: {type: string}}
        previous:
          description: The customer's session before this one, from feature level 2 on and unless it was erased.
          oneOf: [{$ref: '#/components/schemas/ID'}, {type: 'null'}]
        decision: {$ref: '#/components/schemas/Decision'}
        blockers: {type: array, items: {$ref: '#/components/schemas/Candidate'}}
        releases: {type: array, items: {$ref: '#/components/schemas/Release'}}
        triedAll: {type: boolean, description: False where more changes might release it than are tried.}
    Release:
      description: A single change that would release a waiting session.
      type: object
      required: [code, text]
      properties:
        code:
          type: string
          enum: [openLimit, newPerMinute, notAway, pageVisible, online, activated, mayReply, inScope, inPool,
            projectOpenLimit, projectNewPerMinute, seats, assignedOffline, assigned, routedOutsideHours, time]
        text: {type: string}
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
    Reason:
      type: object
      required: [code, text]
      properties:
        code:
          type: string
          enum: [deactivated, cannotReply, overSeat, notInScope, linkRestricted, atCapacity, rateLimited, excluded,
            away, notReceiving, offline, neverSignedIn]
        text: {type: string}
    Candidate:
      type: object
      required: [agent, reasons, chosen]
      properties:
        agent: {$ref: '#/components/schemas/Named'}
        reasons: {type: array, items: {$ref: '#/components/schemas/Reason'}}
        chosen: {type: boolean}
    Decision:
      type: object
      required: [index, at, cause, mode, chosen, override, candidates]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        at: {$ref: '#/components/schemas/Time'}
        cause:
          type: string
          enum: [new, reopen, drain, transfer, giveBack, leaving, question, unanswered, gone, claim, reopenByHand]
        mode: {$ref: '#/components/schemas/Mode'}
        pool: {$ref: '#/components/schemas/Named'}
        tier: {type: integer, minimum: 0, description: 'The tier that had a candidate; 0 is the most wanted.'}
        chosen: {$ref: '#/components/schemas/MaybeNamed'}
        override: {type: boolean, description: Given by a person's word although load or presence spoke against it.}
        candidates: {type: array, items: {$ref: '#/components/schemas/Candidate'}}
    HistoryItem:
      type: object
      required: [ordinal, at, kind, from]
      properties:
        ordinal: {type: string, pattern: '^[0-9]+$'}
        at: {$ref: '#/components/schemas/Time'}
        kind:
          type: string
          enum: [message, revised, deleted, edited, callback, assigned, claimed, transferred, gaveBack, requeued, completed, reopened,
            blocked, unblocked, unreachable, rerouted, alerted, autoCompleted, tookOver, handedOver, barred, unbarred, flooded,
            noted, remarked, tagged, moderated]
        from: {type: string, enum: [customer, agent, system]}
        agent: {$ref: '#/components/schemas/Named'}
        to: {$ref: '#/components/schemas/Named'}
        text: {type: string}
        messageKind: {type: string}
        unsupported: {type: boolean, description: True where the message is of a kind that can't be shown.}
        number: {type: string, pattern: '^[0-9]+$', description: Telegram's number of the message in its chat.}
        album: {type: string, maxLength: 64, description: The parts of one album have this in common.}
        replyTo:
          description: The ordinal of the message that it answers, where that is in this session and was looked for.
          type: string
          pattern: '^[0-9]+$'
        replyToNumber:
          description: Telegram's number of the message that a customer's message answers.
          type: string
          pattern: '^[0-9]+$'
        location: {$ref: '#/components/schemas/Location'}
        contact: {$ref: '#/components/schemas/Contact'}
        entities: {$ref: '#/components/schemas/Entities'}
        file:
          description: What is told of the file in the message; the path .../messages/{ordinal}/file gives it, an agent's once it is sent.
          type: object
          required: [hasThumbnail]
          properties:
            name: {type: string}
            mimeType: {type: string, description: What the sender's app says it is.}
            size: {type: integer, minimum: 1, description: In bytes; what is above 20 MB can't be had.}
            hasThumbnail: {type: boolean}
        opening: {type: string, enum: [opened, reopened]}
        source: {type: string, description: The name of the link that led here.}
        delivery: {type: string, enum: [queued, sending, sent, failed, uncertain, withdrawn]}
        failure: {type: string, description: Why it failed or is uncertain.}
        failureCode:
          description: What the failure means; only where delivery is failed.
          type: string
          enum: [blockedBot, deactivated, chatNotFound, notAllowed, badToken, refused]
        advice: {type: string, description: 'What to do about the failure, for people.'}
        outbox: {$ref: '#/components/schemas/ID'}
        of:
          description: The ordinal of the message that was changed or deleted; of a customer's where it is in this session and was looked for.
          type: string
          pattern: '^[0-9]+$'
        ofNumber: {type: string, pattern: '^[0-9]+$', description: Telegram's number of the message that a customer changed.}
        changed: {type: boolean, description: Whether the text was changed before it went.}
        override: {type: boolean, description: True where a person gave or took it although load or presence spoke against it.}
        remark: {type: string}
        added: {type: array, items: {type: string}, description: Tags that were set.}
        removed: {type: array, items: {type: string}, description: Tags that were removed.}
        moderation:
          description: What a rule says of the text of the item before, or, when it was blocked, of one not taken.
          type: object
          required: [action, rule, version]
          properties:
            action: {type: string, enum: [flag, confirm, block]}
            rule: {type: string}
            version: {$ref: '#/components/schemas/Index'}
        decision: {$ref: '#/components/schemas/Decision'}
    Location:
      description: The place that a message (location, venue) consists of, in degrees of WGS 84.
      type: object
      required: [latitude, longitude]
      properties:
        latitude: {type: number, minimum: -90, maximum: 90}
        longitude: {type: number, minimum: -180, maximum: 180}
        live: {type: boolean, description: True where it follows its sender.}
        title: {type: string, maxLength: 255}
        address: {type: string, maxLength: 255}
    Contact:
      description: The person that a message consists of, as the sender's telephone knows them.
      type: object
      required: [phoneNumber, firstName]
      properties:
        phoneNumber: {type: string, maxLength: 255}
        firstName: {type: string, maxLength: 255}
        lastName: {type: string, maxLength: 255}
    Entities:
      description: How the text looks, in MessageEntities of the Bot API; overlapping ones are allowed.
      type: array
      maxItems: 100
      items: {$ref: '#/components/schemas/Entity'}
    Entity:
      type: object
      required: [type, offset, length]
      properties:
        type:
          type: string
          enum: [bold, italic, underline, strikethrough, spoiler, code, pre, blockquote, text_link, url]
        offset: {type: integer, minimum: 0, maximum: 65536, description: In UTF-16 units.}
        length: {type: integer, minimum: 1, maximum: 65536, description: In UTF-16 units.}
        url: {type: string, maxLength: 2048, description: Where a text_link leads; http or https.}
        language: {type: string, maxLength: 64, description: Of a pre.}
    History:
      type: object
      required: [index, items, next, previous]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/HistoryItem'}}
        next: {$ref: '#/components/schemas/Next'}
        previous:
          description: The customer's session before the one that was read, which is read with `from`.
          oneOf: [{$ref: '#/components/schemas/ID'}, {type: 'null'}]

    About:
      type: object
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 4096, description: At most 4096 bytes.}
    Written:
      type: object
      required: [index]
      properties:
        index: {$ref: '#/components/schemas/Index'}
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
              index: {$ref: '#/components/schemas/Index'}
              session: {$ref: '#/components/schemas/ID'}
              at: {$ref: '#/components/schemas/Time'}
              text: {type: string}
        next: {$ref: '#/components/schemas/Next'}
    TagsChange:
      type: object
      properties:
        add: {type: array, maxItems: 80, items: {type: string}, description: Tags of the project's list.}
        remove: {type: array, maxItems: 80, items: {type: string}}
    CannedReply:
      type: object
      required: [name, text]
      properties:
        name: {type: string, minLength: 1, maxLength: 64}
        text: {type: string, minLength: 1, maxLength: 4096}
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
              item: {$ref: '#/components/schemas/HistoryItem'}
        next: {$ref: '#/components/schemas/Next'}
        searchIndex: {type: string, pattern: '^[0-9]+$', description: Texts of entries up to this index are found.}
    ModerationRule:
      type: object
      required: [text, match, direction, action]
      properties:
        text: {type: string, minLength: 1, maxLength: 64, description: 1 to 64 bytes.}
        match:
          type: string
          enum: [word, pattern]
          description: Whole words, or a pattern in which * is anything, ? one character and # a digit.
        direction: {type: string, enum: [in, out, both]}
        action: {type: string, enum: [flag, confirm, block]}
    ModerationChange:
      type: object
      required: [rules]
      properties:
        rules: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/ModerationRule'}}
    Moderation:
      type: object
      required: [version, rules]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        version: {$ref: '#/components/schemas/Index'}
        rules: {type: array, items: {$ref: '#/components/schemas/ModerationRule'}}
    DeskChange:
      type: object
      properties:
        tags: {type: array, maxItems: 64, items: {type: string, minLength: 1, maxLength: 64}}
        cannedReplies: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/CannedReply'}}
        welcome: {type: string, maxLength: 4096}
        privacyNotice: {type: string, maxLength: 4096}
        nobodyAvailable: {type: string, maxLength: 4096}
        outOfHours: {type: string, maxLength: 4096}
    Desk:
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
        expectedWaitSeconds: {type: [integer, 'null'], minimum: 0}

    AssignOffline:
      oneOf:
        - {type: string, enum: [never, default]}
        - type: object
          required: [afterSeconds]
          properties: {afterSeconds: {type: integer, minimum: 0, maximum: 604800}}
    ProjectChange:
      type: object
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: 1 to 100 bytes.}
        botUsername: {type: string, pattern: '^@?[A-Za-z0-9_]{5,32}$'}
        token:
          type: string
          pattern: '^[1-9][0-9]{0,15}:[A-Za-z0-9_-]{1,63}$'
          description: Sealed, never given out.
        webhookSecret: {type: string, pattern: '^[A-Za-z0-9_-]{1,256}$', description: 'Sealed, never given out.'}
        mode: {$ref: '#/components/schemas/Mode'}
        balance: {$ref: '#/components/schemas/Balance'}
        assignOffline: {$ref: '#/components/schemas/AssignOffline'}
        scope: {$ref: '#/components/schemas/Scope'}
        seats: {$ref: '#/components/schemas/Limit'}
        claim: {$ref: '#/components/schemas/Claim'}
        claimOnly: {type: boolean}
        openLimit: {$ref: '#/components/schemas/Limit'}
        newPerMinute: {$ref: '#/components/schemas/Rate'}
        hiddenGraceSeconds:
          type: integer
          minimum: -1
          maximum: 86400
          description: 'Negative: hidden pages count as visible.'
        reopenSeconds: {type: integer, minimum: 0, maximum: 31536000}
        firstReplySeconds: {type: integer, minimum: 0, maximum: 31536000, description: '0: never.'}
        firstReplyMoves: {type: integer, minimum: 0, maximum: 100}
        goneSeconds: {type: integer, minimum: 0, maximum: 31536000, description: '0: never.'}
        autoCompleteSeconds: {type: integer, minimum: 0, maximum: 31536000, description: '0: never.'}
        messagesPerMinute: {type: integer, minimum: 0, maximum: 10000, description: 'Of one customer; 0: no limit.'}
        clickRetentionDays: {type: integer, minimum: 0, maximum: 3660, description: '0: clicks are kept for ever.'}
        hours: {$ref: '#/components/schemas/Hours'}
    Hours:
      type: object
      required: [zone, week]
      properties:
        zone: {type: string, description: 'A time zone such as Europe/Vienna; empty: always open.'}
        week:
          maxItems: 100
          type: array
          items:
            type: object
            required: [day, from, to]
            properties:
              day: {type: string, enum: [mon, tue, wed, thu, fri, sat, sun]}
              from: {type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$'}
              to: {type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$|^24:00$'}
        outside: {type: string, enum: [route, hold]}
    Tags: {type: array, items: {type: string}, description: 'Languages (`lang:` and BCP 47) and skills.'}
    WhatIfQuestion:
      type: object
      required: [from]
      properties:
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time', description: 'Absent, or later than now: now.'}
        changes: {$ref: '#/components/schemas/WhatIfChanges'}
    WhatIfChanges:
      description: What is absent stays as it was, with every change that was made to it meanwhile.
      type: object
      properties:
        mode: {$ref: '#/components/schemas/Mode'}
        balance: {$ref: '#/components/schemas/Balance'}
        assignOffline: {$ref: '#/components/schemas/AssignOffline'}
        scope: {$ref: '#/components/schemas/Scope'}
        seats: {$ref: '#/components/schemas/Limit'}
        openLimit: {$ref: '#/components/schemas/Limit'}
        newPerMinute: {$ref: '#/components/schemas/Rate'}
        members: {type: array, items: {$ref: '#/components/schemas/NewMember'}, description: 'The whole ordered list, from the beginning on.'}
        agents:
          description: Limits of members over all projects.
          type: array
          items:
            type: object
            required: [agent]
            properties:
              agent: {$ref: '#/components/schemas/ID'}
              openLimit: {$ref: '#/components/schemas/Limit'}
              newPerMinute: {$ref: '#/components/schemas/Rate'}
    WhatIfFigures:
      type: object
      required: [assigned, handedOn, medianWaitSeconds, p95WaitSeconds, longestWaitSeconds, unassignedSeconds, waiting, agents]
      properties:
        assigned: {type: integer, description: 'Sessions that became an agent''s, from the queue or at once.'}
        handedOn: {type: integer, description: Sessions that went from one agent to another.}
        medianWaitSeconds: {type: [number, 'null'], description: Over the assigned ones; null where there is none.}
        p95WaitSeconds: {type: [number, 'null']}
        longestWaitSeconds: {type: [number, 'null']}
        unassignedSeconds: {type: number, description: What all sessions together waited within the time.}
        waiting: {type: integer, description: Sessions that waited at the end.}
        agents:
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
        asItWas: {$ref: '#/components/schemas/WhatIfFigures'}
        asAsked: {$ref: '#/components/schemas/WhatIfFigures'}
        changed: {type: integer, description: Sessions that would have come to other agents.}
        differences:
          description: The first 100 of them, with their agents in order.
          type: array
          items:
            type: object
            required: [session, asItWas, asAsked]
            properties:
              session: {$ref: '#/components/schemas/ID'}
              asItWas: {type: array, items: {$ref: '#/components/schemas/Named'}}
              asAsked: {type: array, items: {$ref: '#/components/schemas/Named'}}
        notRepeated: {type: integer, description: What people did for which there was no place under the changes.}
        unknown: {type: integer, description: What was done with sessions older than the journal knows.}
        record:
          description: How true the play is.
          type: object
          required: [compared, different]
          properties:
            compared: {type: integer, description: Assignments as it was that were compared with the sessions' histories.}
            different: {type: integer, description: Those that differ.}
        journal:
          type: object
          required: [since, index, entries]
          properties:
            since: {type: [string, 'null'], format: date-time, description: 'From when on this node can be asked.'}
            index: {$ref: '#/components/schemas/Index'}
            entries: {type: integer, description: Log entries that were played.}
    MemberRule:
      type: object
      properties:
        agents: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/ID'}}
        tags: {$ref: '#/components/schemas/Tags'}
    PoolChange:
      type: object
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: 1 to 100 bytes.}
        only: {$ref: '#/components/schemas/MemberRule'}
        untilSeconds: {type: integer, minimum: -1, maximum: 604800, description: 'Negative: never.'}
    NewPool:
      allOf: [{$ref: '#/components/schemas/PoolChange'}]
      type: object
      required: [name, only]
    Pool:
      type: object
      required: [id, project, name, only, untilSeconds, manned, members]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        only: {$ref: '#/components/schemas/MemberRule'}
        untilSeconds: {type: [integer, 'null']}
        manned: {type: boolean, description: Whether an active member is in it.}
        members: {type: array, items: {$ref: '#/components/schemas/Named'}}
    Pools:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Pool'}}
        next: {$ref: '#/components/schemas/Next'}
    Checkup:
      type: object
      required: [index, project, at, verdict, checks, deliveries, clocks]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        project: {$ref: '#/components/schemas/ID'}
        at: {$ref: '#/components/schemas/Time'}
        verdict: {$ref: '#/components/schemas/Verdict'}
        checks:
          description: The ten checks, always in the same order.
          type: array
          minItems: 10
          maxItems: 10
          items: {$ref: '#/components/schemas/Check'}
        deliveries: {$ref: '#/components/schemas/Check'}
        clocks: {$ref: '#/components/schemas/Check'}
    Verdict:
      description: The worst of what was found.
      enum: [ok, unknown, warning, problem]
    Check:
      type: object
      required: [id, title, verdict, evidence, fix]
      properties:
        id:
          enum: [botToken, webhook, links, roster, scope, seats, stalePages, notifications, completed, signIns, deliveries, clocks]
        title: {type: string}
        verdict: {$ref: '#/components/schemas/Verdict'}
        evidence:
          description: What was found, the worst first; beyond 20 the last item tells how many more there are.
          type: array
          minItems: 1
          maxItems: 21
          items:
            type: object
            required: [verdict, text]
            properties:
              verdict: {$ref: '#/components/schemas/Verdict'}
              text: {type: string}
              agent: {$ref: '#/components/schemas/Named'}
              link: {$ref: '#/components/schemas/Named'}
              pool: {$ref: '#/components/schemas/Named'}
              session: {$ref: '#/components/schemas/ID'}
        fix:
          description: What to do, in sentences; null where nothing is to be done.
          type: [string, 'null']
    NewProject:
      allOf: [{$ref: '#/components/schemas/ProjectChange'}]
      type: object
      required: [name, botUsername, webhookSecret]
    Member:
      type: object
      required: [agent, permissions, inScope, tags, staleSince]
      properties:
        agent: {$ref: '#/components/schemas/Named'}
        permissions: {type: array, items: {$ref: '#/components/schemas/Permission'}}
        inScope: {type: boolean}
        tags: {$ref: '#/components/schemas/Tags'}
        staleSince:
          description: Since when the agent's page has not shown what they were given.
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
    Members: {type: array, items: {$ref: '#/components/schemas/Member'}}
    NewMember:
      type: object
      required: [agent, permissions]
      properties:
        agent: {$ref: '#/components/schemas/ID'}
        permissions: {type: array, items: {$ref: '#/components/schemas/Permission'}}
        inScope: {type: boolean, default: true}
        tags: {$ref: '#/components/schemas/Tags'}
    Project:
      type: object
      required: [id, name, botUsername, hasToken, mode, balance, scope, claim, claimOnly, openLimit, newPerMinute,
        reopenSeconds, firstReplySeconds, firstReplyMoves, goneSeconds, autoCompleteSeconds, messagesPerMinute,
        clickRetentionDays, hours, hoursKnownUntil, members, webhookPath]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        membersETag: {$ref: '#/components/schemas/ETag'}
        id: {$ref: '#/components/schemas/ID'}
        name: {type: string}
        botUsername: {type: string}
        hasToken: {type: boolean}
        mode: {$ref: '#/components/schemas/Mode'}
        balance: {$ref: '#/components/schemas/Balance'}
        assignOffline: {$ref: '#/components/schemas/AssignOffline'}
        scope: {$ref: '#/components/schemas/Scope'}
        seats: {type: integer, description: Absent when there is no limit.}
        claim: {$ref: '#/components/schemas/Claim'}
        claimOnly: {type: boolean}
        openLimit: {type: integer}
        newPerMinute: {type: integer}
        hiddenGraceSeconds: {type: integer, description: Absent when hidden pages count as visible.}
        reopenSeconds: {type: integer}
        firstReplySeconds: {type: [integer, 'null']}
        firstReplyMoves: {type: integer}
        goneSeconds: {type: [integer, 'null']}
        autoCompleteSeconds: {type: [integer, 'null']}
        messagesPerMinute: {type: integer}
        clickRetentionDays: {type: [integer, 'null'], description: 'Null: clicks are kept for ever.'}
        hours: {oneOf: [{$ref: '#/components/schemas/Hours'}, {type: 'null'}]}
        hoursKnownUntil: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        members: {type: array, items: {$ref: '#/components/schemas/Member'}}
        webhookPath: {type: string}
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
        name: {type: string, minLength: 1, maxLength: 100, description: 1 to 100 bytes.}
        password: {type: string, minLength: 8, maxLength: 1024, description: 8 to 1024 bytes.}
        isAdmin: {type: boolean}
        isActive: {type: boolean}
        handOver:
          description: With `isActive` false, who gets the sessions; without it the queue does.
          $ref: '#/components/schemas/ID'
        openLimit: {$ref: '#/components/schemas/Limit'}
        newPerMinute: {$ref: '#/components/schemas/Rate'}
    NewAgent:
      type: object
      required: [login, name, password]
      properties:
        login: {type: string, minLength: 1, maxLength: 64, description: 1 to 64 bytes.}
        name: {type: string, minLength: 1, maxLength: 100, description: 1 to 100 bytes.}
        password: {type: string, minLength: 8, maxLength: 1024, description: 8 to 1024 bytes.}
        isAdmin: {type: boolean, default: false}
    Agent:
      type: object
      required: [id, login, name, isAdmin, isActive, away, presence, openSessions, openLimit, newPerMinute]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        id: {$ref: '#/components/schemas/ID'}
        login: {type: string}
        name: {type: string}
        isAdmin: {type: boolean}
        isActive: {type: boolean}
        away: {type: boolean}
        presence: {$ref: '#/components/schemas/PresenceWord'}
        openSessions: {type: integer, minimum: 0, description: Those that the caller may see.}
        openLimit: {type: integer, minimum: 0}
        newPerMinute: {type: integer, minimum: 0}
        onlineSeconds: {type: integer, minimum: 0, description: Absent below feature level 2.}
    Agents:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Agent'}}
        next: {$ref: '#/components/schemas/Next'}

    TokenScope: {type: string, enum: [read, sessions, manage]}
    NewToken:
      type: object
      required: [name, scopes]
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: 1 to 100 bytes.}
        agent:
          description: For whom it acts; without it for the one who makes it.
          $ref: '#/components/schemas/ID'
        scopes: {type: array, minItems: 1, items: {$ref: '#/components/schemas/TokenScope'}}
        expiresAt: {type: string, format: date-time, description: From when on it counts no more.}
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
        token: {type: string, pattern: '^rh_[A-Za-z0-9_-]{43}$'}
    Tokens:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Token'}}
        next: {$ref: '#/components/schemas/Next'}

    HookEvent: {type: string, enum: [session.assigned, session.completed, link.clicked]}
    HookChange:
      type: object
      properties:
        url: {type: string, minLength: 1, maxLength: 1024, description: An http or https URL of ASCII characters.}
        events: {type: array, minItems: 1, items: {$ref: '#/components/schemas/HookEvent'}}
        enabled: {type: boolean}
    NewHook:
      allOf:
        - {$ref: '#/components/schemas/HookChange'}
        - {type: object, required: [url, events]}
    Hook:
      type: object
      required: [id, project, url, events, enabled, createdAt, waiting, delivered, givenUp, dropped, failures, nextTry,
        lastDelivered, lastFailed, lastError]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        url: {type: string}
        events: {type: array, items: {$ref: '#/components/schemas/HookEvent'}}
        enabled: {type: boolean}
        createdAt: {$ref: '#/components/schemas/Time'}
        waiting: {type: integer, minimum: 0, maximum: 10000}
        delivered: {type: integer, minimum: 0}
        givenUp: {type: integer, minimum: 0, description: Tried for 24 hours, or passed over.}
        dropped: {type: integer, minimum: 0, description: Made way for newer ones.}
        failures: {type: integer, minimum: 0, description: Tries that failed one after the other, up to now.}
        nextTry: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}], description: 'Null: at once.'}
        lastDelivered: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        lastFailed: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        lastError: {type: [string, 'null']}
        secret: {type: string, pattern: '^rhs_[A-Za-z0-9_-]{43}$'}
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
        delivery: {type: string}
    HookPost:
      description: The body that is posted.
      type: object
      required: [id, event, at, project, data]
      properties:
        id: {type: string, description: The same however often it is tried; also in Roundhouse-Delivery.}
        event: {type: string, enum: [session.assigned, session.completed, link.clicked, ping]}
        at: {$ref: '#/components/schemas/Time'}
        project: {$ref: '#/components/schemas/Named'}
        data:
          type: object
          properties:
            session:
              type: object
              required: [id, version, customer]
              properties:
                id: {$ref: '#/components/schemas/ID'}
                version: {type: integer}
                customer: {type: [string, 'null'], description: The customer's number at Telegram.}
            agent: {$ref: '#/components/schemas/Named'}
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
    HookDeliveries:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/HookPost'}}
        next: {$ref: '#/components/schemas/Next'}

    LinkChange:
      type: object
      properties:
        code: {type: string, pattern: '^[A-Za-z0-9_-]{1,64}$'}
        name: {type: string, minLength: 1, maxLength: 100, description: 1 to 100 bytes.}
        enabled: {type: boolean}
        expires: {type: string, description: 'A time; empty: never.'}
        open: {type: string, enum: [web, app]}
        pool: {type: string, description: 'A pool''s id; empty: none.'}
        prefer: {$ref: '#/components/schemas/MemberRule'}
        language: {type: string, maxLength: 35}
        utm: {$ref: '#/components/schemas/LinkUTM'}
        rules: {type: array, maxItems: 32, items: {$ref: '#/components/schemas/LinkRule'}}
        addresses: {type: string, enum: [whole, truncated, dropped]}
        version: {type: integer, minimum: 0, description: The one that was seen.}
    LinkUTM:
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
        name: {type: string, minLength: 1, maxLength: 100}
        value: {type: string, maxLength: 100}
        project: {$ref: '#/components/schemas/ID'}
        pool: {type: string, pattern: '^([1-9][0-9]{0,17})?$', description: A pool of that project; empty or absent, none.}
        language: {type: string, maxLength: 35, description: 'Of the customer; empty or absent: as without the rule.'}
    ClickProperty:
      type: string
      enum: [source, medium, campaign, term, content, referrer, network, language, browser, system, device, node,
        hour, day]
    ClickCount:
      type: object
      required: [total, human, unique, unidentified]
      properties:
        value: {type: string}
        total: {type: integer, minimum: 0}
        human: {type: integer, minimum: 0}
        other: {type: integer, minimum: 0}
        unique: {type: integer, minimum: 0}
        unidentified: {type: integer, minimum: 0}
    FirstAndLast:
      type: object
      required: [first, last]
      properties:
        first: {type: integer, minimum: 0}
        last: {type: integer, minimum: 0}
    LinkReport:
      type: object
      required: [index, link, uniqueHours, whole, keptSince, clicks, funnel, attribution, by, items]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        link: {$ref: '#/components/schemas/ID'}
        uniqueHours: {type: integer}
        whole: {type: boolean, description: False when there were more clicks than a report takes.}
        keptSince:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: Clicks before are not counted; null when all are kept.
        clicks: {$ref: '#/components/schemas/ClickCount'}
        funnel: {$ref: '#/components/schemas/LinkFunnel'}
        attribution: {$ref: '#/components/schemas/LinkAttribution'}
        by: {oneOf: [{$ref: '#/components/schemas/ClickProperty'}, {type: 'null'}]}
        items: {type: array, items: {$ref: '#/components/schemas/ClickCount'}}
    LinkFunnel:
      type: object
      description: Clicks by people, and start tokens by how far they got, each counted once.
      required: [clicks, starts, assigned, firstReplies, completed]
      properties:
        clicks: {type: integer, minimum: 0}
        starts: {type: integer, minimum: 0}
        assigned: {type: integer, minimum: 0}
        firstReplies: {type: integer, minimum: 0}
        completed: {type: integer, minimum: 0}
    LinkAttribution:
      type: object
      description: Sessions, and customers over all their sessions, that the link led here first and last.
      required: [sessions, customers]
      properties:
        sessions: {$ref: '#/components/schemas/FirstAndLast'}
        customers: {$ref: '#/components/schemas/FirstAndLast'}
    LinksReport:
      type: object
      required: [index, project, uniqueHours, whole, keptSince, clicks, funnel, attribution, items]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        project: {$ref: '#/components/schemas/ID'}
        uniqueHours: {type: integer}
        whole: {type: boolean, description: False when there were more clicks than a report takes.}
        keptSince:
          oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]
          description: Clicks before are not counted; null when all are kept.
        clicks: {$ref: '#/components/schemas/ClickCount'}
        funnel: {$ref: '#/components/schemas/LinkFunnel'}
        attribution: {$ref: '#/components/schemas/LinkAttribution'}
        items:
          type: array
          items:
            type: object
            required: [link, name, code, clicks, funnel, attribution]
            properties:
              link: {$ref: '#/components/schemas/ID'}
              name: {type: string}
              code: {type: string}
              clicks: {$ref: '#/components/schemas/ClickCount'}
              funnel: {$ref: '#/components/schemas/LinkFunnel'}
              attribution: {$ref: '#/components/schemas/LinkAttribution'}
    AuditLine:
      type: object
      required: [index, at, actor, token, act, subject, project, changes, more]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        at: {$ref: '#/components/schemas/Time'}
        actor: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]}
        token: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]}
        act:
          type: string
          enum: [createdAgent, changedAgent, forcedOffline, createdProject, changedProject, changedMembers,
            changedDesk, createdPool, changedPool, removedPool, createdLink, changedLink, createdToken,
            revokedToken, raisedLevel, changedWebhook, changedModeration, createdHook, changedHook, removedHook,
            erasedCustomer]
        subject:
          type: object
          required: [kind, id, name]
          properties:
            kind: {type: string, enum: [agent, project, pool, link, token, hook, erasure, cluster]}
            id: {type: string}
            name: {type: string}
        project: {oneOf: [{$ref: '#/components/schemas/Named'}, {type: 'null'}]}
        changes:
          type: array
          items:
            type: object
            required: [field, before, after, secret]
            properties:
              field: {type: string}
              before: {type: [string, 'null']}
              after: {type: [string, 'null']}
              secret: {type: boolean, description: Its values are never shown.}
        more: {type: integer, minimum: 0, description: How many more fields were changed.}
    AuditLines:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/AuditLine'}}
        next: {type: [string, 'null']}
    Erasure:
      type: object
      required: [index, id, project, by, askedAt, customer, sessions, finishedAt, finishedIndex, nodes, done]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/Named'}
        by: {$ref: '#/components/schemas/Named'}
        askedAt: {$ref: '#/components/schemas/Time'}
        customer: {type: string, description: What stands in the place of the customer's number.}
        sessions: {type: integer, minimum: 0, description: Sessions that say nothing of the customer any more.}
        finishedAt: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}], description: Null while it is under way.}
        finishedIndex: {oneOf: [{$ref: '#/components/schemas/Index'}, {type: 'null'}]}
        nodes:
          type: array
          items:
            type: object
            required: [node, erasedThrough, done]
            properties:
              node: {type: string}
              erasedThrough: {$ref: '#/components/schemas/Index'}
              done: {type: boolean, description: 'Nothing of it is in what the node reads of its files: rows, search, journal, log. Free pages of log.db and spool.db keep bytes until they are used again.'}
        done: {type: boolean, description: It is finished and done on every node.}
    Erasures:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Erasure'}}
        next: {$ref: '#/components/schemas/Next'}
    CustomerData:
      type: object
      required: [index, project, user, isBarred, whole, next, sessions]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        project: {$ref: '#/components/schemas/Named'}
        user: {$ref: '#/components/schemas/ID'}
        isBarred: {type: boolean}
        whole: {type: boolean, description: False when there is more than one answer holds.}
        next:
          type: [string, 'null']
          description: The `cursor` of the rest. That begins with the last session of this answer where more happened
            in it.
        sessions:
          type: array
          items:
            type: object
            required: [id, state, openedAt, completedAt, name, username, language, tags, links, items]
            properties:
              id: {$ref: '#/components/schemas/ID'}
              state: {type: string, enum: [unassigned, assigned, completed]}
              openedAt: {$ref: '#/components/schemas/Time'}
              completedAt: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
              name: {type: string}
              username: {type: string}
              language: {type: string}
              tags: {type: array, items: {type: string}}
              links:
                type: array
                items:
                  type: object
                  required: [link, clickedAt, startedAt, click]
                  properties:
                    link: {$ref: '#/components/schemas/Named'}
                    clickedAt: {$ref: '#/components/schemas/Time'}
                    startedAt: {$ref: '#/components/schemas/Time'}
                    click: {oneOf: [{$ref: '#/components/schemas/Click'}, {type: 'null'}]}
              items: {type: array, items: {$ref: '#/components/schemas/HistoryItem'}}
    Lengths:
      type: object
      description: Lengths of time in seconds; the nearest ranks, null without any.
      required: [count, median, p90]
      properties:
        count: {type: integer, minimum: 0}
        median: {type: [number, 'null'], minimum: 0}
        p90: {type: [number, 'null'], minimum: 0}
    Figures:
      type: object
      required: [sessions, inTime, judged, successRate, offline, assignment, firstReply, resolution, openNow,
        meanOpen, handedOn, received, bounces]
      properties:
        sessions: {type: integer, minimum: 0}
        inTime: {type: integer, minimum: 0}
        judged: {type: integer, minimum: 0}
        successRate: {type: [number, 'null'], minimum: 0, maximum: 1, description: inTime of judged.}
        offline: {type: integer, minimum: 0}
        assignment: {$ref: '#/components/schemas/Lengths'}
        firstReply: {$ref: '#/components/schemas/Lengths'}
        resolution: {$ref: '#/components/schemas/Lengths'}
        openNow: {type: integer, minimum: 0}
        meanOpen: {type: [number, 'null'], minimum: 0}
        handedOn: {type: integer, minimum: 0}
        received: {type: integer, minimum: 0}
        bounces: {type: integer, minimum: 0}
    Numbers:
      type: object
      required: [index, project, from, to, whole, unassignedNow, all, before, alert, agents]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        project: {$ref: '#/components/schemas/Named'}
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time'}
        whole: {type: boolean, description: False when there were more sessions than are read.}
        unassignedNow: {type: integer, minimum: 0}
        all: {$ref: '#/components/schemas/Figures'}
        before:
          type: object
          description: The window of the same length before.
          required: [inTime, judged, successRate]
          properties:
            inTime: {type: integer, minimum: 0}
            judged: {type: integer, minimum: 0}
            successRate: {type: [number, 'null'], minimum: 0, maximum: 1}
        alert:
          oneOf:
            - type: object
              required: [code, text]
              properties:
                code: {type: string, enum: [successRateFell]}
                text: {type: string}
            - {type: 'null'}
        agents:
          type: array
          items:
            type: object
            required: [agent, isMember, figures, onlineSeconds, lastSignIn, isInactive]
            properties:
              agent: {$ref: '#/components/schemas/Named'}
              isMember: {type: boolean}
              figures: {$ref: '#/components/schemas/Figures'}
              onlineSeconds: {type: integer, minimum: 0}
              lastSignIn: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
              isInactive: {type: boolean}
    Click:
      type: object
      required: [at, node, kind, address, browser, system, device, referrer, language, query, utm, fingerprint]
      properties:
        at: {$ref: '#/components/schemas/Time'}
        node: {type: string}
        kind: {type: string, enum: [human, head, prefetch, bot]}
        address: {type: string}
        browser: {type: string}
        system: {type: string}
        device: {type: string}
        referrer: {type: string}
        language: {type: string}
        query: {type: string}
        utm:
          type: object
          required: [source, medium, campaign, term, content]
          additionalProperties: {type: string}
        fingerprint: {type: [string, 'null']}
    Clicks:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Click'}}
        next: {type: [string, 'null']}
    NewLink:
      allOf: [{$ref: '#/components/schemas/LinkChange'}]
      type: object
      required: [name, project]
      properties:
        project: {$ref: '#/components/schemas/ID'}
    Link:
      type: object
      required: [id, code, url, name, project, enabled, expires, open, pool, prefer, language,
        humanClicks, otherClicks, starts, version, utm, rules, addresses]
      properties:
        etag: {$ref: '#/components/schemas/ETag'}
        id: {$ref: '#/components/schemas/ID'}
        code: {type: string}
        url: {type: string}
        name: {type: string}
        project: {$ref: '#/components/schemas/ID'}
        enabled: {type: boolean}
        expires: {oneOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
        open: {type: string, enum: [web, app]}
        pool: {type: [string, 'null']}
        prefer: {$ref: '#/components/schemas/MemberRule'}
        language: {type: string}
        humanClicks: {type: integer, minimum: 0}
        otherClicks: {type: integer, minimum: 0}
        starts: {type: integer, minimum: 0}
        version: {type: integer, minimum: 1}
        utm: {$ref: '#/components/schemas/LinkUTM'}
        rules: {type: array, items: {$ref: '#/components/schemas/LinkRule'}}
        addresses: {type: string, enum: [whole, truncated, dropped]}
    Links:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/Link'}}
        next: {$ref: '#/components/schemas/Next'}

    Cluster:
      type: object
      required: [cluster, node, version, role, term, commit, applied, durable, last, base, digest, stateWritten,
        statePendingRows, spooledClicks, waitingRequests, consoles, connections, reachablePeers, members, membership,
        isMembershipCommitted, ready, logTime, publicURL]
      properties:
        cluster: {type: string}
        node: {type: integer}
        version: {type: string}
        role: {type: string}
        leader: {type: integer}
        term: {type: integer}
        commit: {type: integer}
        applied: {type: integer}
        durable: {type: integer}
        last: {type: integer}
        base: {type: integer, description: Just before the first entry of the log.}
        digest: {type: string}
        stateWritten: {type: integer}
        statePendingRows: {type: integer}
        spooledClicks: {type: integer}
        waitingRequests: {type: integer}
        consoles: {type: integer}
        connections: {type: integer}
        reachablePeers: {type: array, items: {type: integer}}
        members:
          type: array
          items:
            type: object
            required: [id, match, lag]
            properties: {id: {type: integer}, match: {type: integer}, lag: {type: integer}}
        membership:
          type: array
          items:
            type: object
            required: [node, isVoter, isReachable]
            properties:
              node: {type: integer}
              peer: {type: string}
              isVoter: {type: boolean}
              isReachable: {type: boolean}
              newestLevel: {type: integer}
        isMembershipCommitted: {type: boolean}
        disk: {type: string, enum: [ok, low, full]}
        diskFreeBytes: {type: integer}
        storageNotes: {type: array, items: {type: string}}
        ready: {type: boolean}
        reason: {type: string}
        logTime: {$ref: '#/components/schemas/Time'}
        publicURL: {type: string}
        level: {type: integer}
        newestLevel: {type: integer}
        erasedThrough: {type: integer, description: Nothing that was erased up to this log index is in the node's files.}
        lastErasure: {type: integer, description: The log index up to which customers were erased.}
        electionTimeoutMilliseconds: {type: integer, description: The election timeout in force at this node.}
        clocks:
          description: How far each known wall clock is ahead of the cluster's time; negative if it is behind.
          type: array
          items:
            type: object
            required: [node, skewMilliseconds]
            properties:
              node: {type: integer}
              skewMilliseconds: {type: integer}
        logTimeSkewMilliseconds: {type: integer, description: How far log time is ahead of the majority's clocks. Absent if too few clocks are known.}
        clockNotes: {type: array, items: {type: string}, description: Each skew above 5 seconds with its remedy.}

    ExportedSession:
      type: object
      required: [id, project, user, state, version, owner, whole, messages, events, decisions]
      properties:
        id: {$ref: '#/components/schemas/ID'}
        project: {$ref: '#/components/schemas/ID'}
        user: {type: string}
        state: {type: string, enum: [unassigned, assigned, completed]}
        version: {type: integer, minimum: 0}
        owner: {type: [string, 'null']}
        whole: {type: boolean, description: False when more happened in it than an answer holds; its history has the rest.}
        messages: {type: array, items: {type: integer}, description: 'Telegram''s message numbers as they arrived.'}
        events:
          type: array
          items:
            type: object
            required: [index, kind, from]
            properties:
              index: {type: integer}
              kind: {type: string}
              from: {type: string, enum: [customer, agent, system]}
              message: {type: integer}
              agent: {type: string}
              to: {type: string}
              text: {type: string}
              delivery: {type: string}
              opening: {type: string}
        decisions:
          type: array
          items:
            type: object
            required: [index, event, cause, way, chosen, override, cursorBefore, cursorAfter, candidates, roster, rosterVersion]
            properties:
              index: {type: integer}
              event: {type: integer, description: The place of its event in the list above.}
              cause: {type: string}
              way: {type: string}
              chosen: {type: [string, 'null']}
              override: {type: boolean}
              cursorBefore: {type: [string, 'null']}
              cursorAfter: {type: [string, 'null']}
              candidates: {type: array, items: {type: string}}
              roster: {type: array, items: {type: string}}
              rosterVersion: {type: integer}
    ExportedSessions:
      type: object
      required: [index, items, next]
      properties:
        index: {$ref: '#/components/schemas/Index'}
        items: {type: array, items: {$ref: '#/components/schemas/ExportedSession'}}
        next: {$ref: '#/components/schemas/Next'}
