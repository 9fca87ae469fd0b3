-- Clicks: a GET of one path, from many client addresses behind a proxy, so that no address exceeds
-- its budget for click detail. Argument after `--`: the path.
dofile(os.getenv("BENCHMARKS") .. "/report.lua")

local ADDRESSES = 16384
local clicks = {}
local sent = 0

function init(arguments)
    for number = 0, ADDRESSES - 1 do
        clicks[number] = wrk.format("GET", arguments[1], {
            ["User-Agent"] =
                "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0",
            ["Accept-Language"] = "en-GB,en;q=0.7",
            ["X-Forwarded-For"] =
                string.format("198.18.%d.%d", math.floor(number / 256), number % 256),
        })
    end
end

function request()
    sent = sent + 1
    return clicks[sent % ADDRESSES]
end
