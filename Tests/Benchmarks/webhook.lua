-- Telegram updates: each from a new user, ids contiguous within a thread, bodies of 450 bytes.
-- Arguments after `--`: path, secret, the first update id, the ids reserved for each thread.
-- The path of this directory comes in BENCHMARKS.
dofile(os.getenv("BENCHMARKS") .. "/report.lua")

local SIZE = 450
local threads = 0

function setup(thread)
    thread:set("number", threads)
    threads = threads + 1
end

function init(arguments)
    id = tonumber(arguments[3]) + number * tonumber(arguments[4])
    local headers = {
        ["Content-Type"] = "application/json",
        ["X-Telegram-Bot-Api-Secret-Token"] = arguments[2],
    }
    -- Made once: the generator shares the processors with what it measures.
    head = wrk.format("POST", arguments[1], headers, string.rep(" ", SIZE)):sub(1, -SIZE - 1)
    -- Telegram's own layout: a line break after the update id.
    form = '%s{"update_id":%d,\n"message":{"message_id":%d,"from":{"id":%d,"is_bot":false,' ..
        '"first_name":"Customer","last_name":"Number %d","username":"customer_%d",' ..
        '"language_code":"en"},"chat":{"id":%d,"first_name":"Customer",' ..
        '"last_name":"Number %d","username":"customer_%d","type":"private"},' ..
        '"date":1790000000,"text":"%s"}}'
end

local words = string.rep("Where is my parcel? ", 20)
local text = ""

function request()
    local user = 1000000000 + id
    local made = string.format(form, head, id, 1, user, id, id, user, id, id, text)
    local missing = #head + SIZE - #made
    if missing ~= 0 then
        -- The numbers have more digits than before.
        text = words:sub(1, #text + missing)
        return request()
    end
    id = id + 1
    return made
end
