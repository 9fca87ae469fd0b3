-- etcd's JSON gateway: each put under a new key, bodies of 450 bytes like the webhooks'.
-- Arguments after `--`: the first key's number, the numbers reserved for each thread.
dofile(os.getenv("BENCHMARKS") .. "/report.lua")

local threads = 0

function setup(thread)
    thread:set("number", threads)
    threads = threads + 1
end

function init(arguments)
    id = tonumber(arguments[1]) + number * tonumber(arguments[2])
    -- Keys and values are base64 on this interface. Digits in groups of four are base64 as they
    -- stand, so that the generator has nothing to encode.
    local key = string.rep("?", 16)
    local body = string.format('{"key": "%s","value":"%s"}', key, string.rep("MDEy", 103))
    -- Made once: the generator shares the processors with what it measures.
    local whole = wrk.format("POST", "/v3/kv/put", { ["Content-Type"] = "application/json" }, body)
    before, after = whole:match("^(.-)%?+(.*)$")
end

function request()
    id = id + 1
    return string.format("%s%016d%s", before, id - 1, after)
end
