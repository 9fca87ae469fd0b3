"""Links as chats, advertising networks and crawlers really request them."""

import contextlib
import urllib.parse

import pytest
from clicks import BROWSER
from desk import Desk
from driver.api import request
from keep_alive import Connection

STORED_BYTES = 1024
WEBKIT = "AppleWebKit/537.36 (KHTML, like Gecko)"
IPHONE = ("Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 "
          "(KHTML, like Gecko) Mobile/15E148")
WINDOWS = f"Mozilla/5.0 (Windows NT 10.0; Win64; x64) {WEBKIT} Chrome/126.0.0.0 Safari/537.36"


def android(model):
    return f"Mozilla/5.0 (Linux; Android 13; {model}) {WEBKIT} Chrome/126.0 Mobile Safari/537.36"


WEBVIEW = android("Pixel 7 Build/TQ3A.230901.001; wv")
PEOPLE = [
    IPHONE, WINDOWS, WEBVIEW, f"{IPHONE} (Ecosia ios@11.5.2.2615)",
    *(android(model) for model in (
        "K", "CUBOT KingKong 9", "CUBOT_X30", "M bot 60", "POWER BOT Build/NRD90M", "moto g(30)")),
    *(f"{WEBVIEW} {app}" for app in (
        "Telegram-Android/11.2.2 (Google Pixel 7; Android 13; SDK 33; HIGH)",
        "[FB_IAB/FB4A;FBAV/470.0.0.43.109;]", "[FB_IAB/Orca-Android;FBAV/464.0.0.44.109;]",
        "Instagram 337.0.0.35.102 Android (33/13; 420dpi; 1080x2400; CUBOT; P80; de_DE)",
        "XWEB/1260117 MMWEBSDK/20240501 MicroMessenger/8.0.50.2701(0x28003255) WeChat/arm64",
        "Line/14.10.1/IAB", "Snapchat/12.91.0.40 (Pixel 7; Android 13#10754064#33; gzip; )",
        "trill_350302 JsSdk/1.0 NetType/WIFI Channel/googleplay AppName/musical_ly ByteLocale/en",
        "[Pinterest/Android]", "KAKAOTALK/10.8.3 (INAPP)", "Viber/23.0.1.0", "WA4A/2.25.3.76",
        "Zalo android/12100685 ZaloTheme/light", "GSA/15.24.28.29.arm64")),
    *(f"{IPHONE} {app}" for app in (
        "[FBAN/FBIOS;FBAV/470.0.0.38.108;FBDV/iPhone15,2;FBCR/Orange Botswana;FBLC/en_GB]",
        "Instagram 337.0.3.23.54 (iPhone15,2; iOS 17_5; en_US; en; scale=3.00; 1179x2556)",
        "MicroMessenger/8.0.49(0x18003137) NetType/WIFI Language/zh_CN", "Safari Line/14.9.0",
        "musical_ly_35.1.0 JsSdk/2.0 NetType/WIFI Channel/App Store ByteLocale/en Region/US",
        "Snapchat/12.90.0.34 (like Safari/8618.2.12.10.8, panda)", "[Pinterest/iOS]",
        "[LinkedInApp]/9.29.8962", "Twitter for iPhone/10.47", "DuckDuckGo/7 Safari/605.1.15",
        "GSA/322.0.648915268 Safari/604.1", "NAVER(inapp; search; 2000; 12.6.1; 14PRO)",
        "Barcelona 337.0.0.24.52", "Weibo (iPhone15,2__weibo__14.6.2__iphone__os17.5)")),
    *(f"{WINDOWS} {browser}" for browser in ("Edg/126.0.0.0", "OPR/111.0", "YaBrowser/24.6.0.0")),
    "Opera/9.80 (Android; Opera Mini/82.0.2254/191.334; U; en) Presto/2.12.423 Version/12.16",
    "UCWEB/2.0 (Java; U; MIDP-2.0; en-US; NokiaC3-00) U2/1.0.0 UCBrowser/9.5.0.449 Mobile",
    "Mozilla/5.0 (Mobile; Nokia_8110_4G; rv:48.0) Gecko/48.0 Firefox/48.0 KAIOS/2.5",
    "Mozilla/5.0 (compatible; MSIE 10.0; Windows NT 6.2; Trident/6.0)",
    "Lynx/2.9.0 libwww-FM/2.14"]
PROGRAMS = [
    "Mediapartners-Google", "axios/1.7.2", "node", "undici", "okhttp/4.12.0", "Java/21.0.2",
    "python-httpx/0.27.0", "Dart/3.4 (dart:io)", "PostmanRuntime/7.39.0", "GuzzleHttp/7", "Ruby",
    "Dalvik/2.1.0 (Linux; U; Android 13; Pixel 7)", "Mail/1 CFNetwork/1496.0.7 Darwin/23.5.0",
    "Mozilla/5.0 (Windows NT 10.0; en-US) WindowsPowerShell/5.1.19041",
    "Pinterest/0.2 (+https://www.pinterest.com/bot.html)", "facebookexternalhit/1.1;line-poker/1.0",
    f"{android('CUBOT X30')} (compatible; Mediapartners-Google/2.1)", f"{WINDOWS} UnheardOfBot/1"]


@pytest.fixture(scope="module")
def desk(module_cluster):
    return Desk(module_cluster(nodes=1), None, ["Ana"])


def create(desk, code, **fields):
    return desk.admin.post(
        "/api/v1/links", {"code": code, "name": code, "project": desk.id, **fields})["id"]


def get(desk, target, headers=BROWSER):
    return request(desk.cluster[1].url, "GET", target, headers)


def clicks(desk, link, count):
    """The stored clicks of a link, of which there must be `count`."""
    desk.cluster.settle()
    items, query = [], {}
    while True:
        page = desk.admin.get(f"/api/v1/links/{link}/clicks", limit=200, **query)
        items += page["items"]
        if not page["next"]:
            assert len(items) == count
            return items
        query = {"cursor": page["next"]}


def test_an_altered_code_redirects_and_counts_for_its_link(desk):
    link = create(desk, "spring-sale")
    endings = [*".,!?:;)]>'\"*_-…。，！」）»”؟،।—👍 \n\u00a0\u200b\u200f\u2060\ufeff", ").", "❤\ufe0f"]
    paths = [
        "Spring-sale", "SPRING-SALE.", "spring-sale/", "spring-sale/.", "spring-sale./",
        "spring-sale).", "spring-sale%2E", "spring-sale%2529", "spring-sale%E2%80",
        *(urllib.parse.quote(code) for code in (
            "\u200espring-sale", "spring-\u00adsale", "spring\u2011sale", "ｓｐｒｉｎｇ-sale",
            *(f"spring-sale{ending}" for ending in endings)))]
    assert not [path for path in paths if get(desk, f"/{path}?utm_source=chat").status != 302]
    assert {click["utm"]["source"] for click in clicks(desk, link, len(paths))} == {"chat"}
    for path in ("spring-sales", "spring", "spring-sale.html", "spring-sale/2", "spring.sale", ".",
                 "spring-sale%D1%8F", "api/spring-sale", "spring-sale" + "." * 5000):
        assert get(desk, f"/{path}").status == 404, path


def test_an_exact_code_wins_and_an_ambiguous_one_is_not_guessed(desk):
    lower = create(desk, "vip")
    assert get(desk, "/VIP").status == 302
    longer = create(desk, "vip_")
    for path in ("VIP_", "Vip_."):
        assert get(desk, f"/{path}").status == 404, path
    for path in ("vip", "vip.", "vip_", "vip_."):
        assert get(desk, f"/{path}").status == 302, path
    for link, count in ((lower, 3), (longer, 2)):
        clicks(desk, link, count)
    desk.admin.put(f"/api/v1/links/{longer}", {"code": "other"})
    assert get(desk, "/VIP_").status == 302
    node = desk.cluster[1]
    node.stop()
    node.start()
    node.wait_ready()
    desk.admin.put(f"/api/v1/links/{longer}", {"enabled": False})
    assert (get(desk, "/VIP_").status, get(desk, "/Other.").status) == (302, 410)


@pytest.mark.parametrize(("query", "ids"), [
    ("to=sales&utm_source=ads?gclid=G", {"gclid": "G"}),
    ("to=sales&utm_source=ads?GCLID=abc", {"gclid": "abc"}),
    ("utm_source=ads&to=sales?subId=S", {"custom": "S"}),
    ("utm_source=ads?to=sales%26fbclid=F?lang=de", {"fbclid": "F"}),
    ("utm_source=ads&to=sales&subId=a?top=1%26gclid%3DG", {"custom": "a?top=1&gclid=G"}),
    ("utm_source=ads&to=sales&from=/page?gclid=G", {})])
def test_a_second_question_mark_hides_neither_a_click_id_nor_a_rule(desk, query, ids):
    other = Desk(desk.cluster, None, [], project={"clickIdParameter": "subId"})
    code = f"appended{other.id}"
    link = create(desk, code, rules=[{"name": "to", "value": "sales", "project": other.id}])
    assert get(desk, f"/{code}?{query}").headers["Location"].startswith(
        f"https://t.me/{other.bot}?")
    [click] = clicks(desk, link, 1)
    assert (click["utm"]["source"], click["clickIds"]) == ("ads", ids)


@pytest.mark.parametrize("padding", [
    "fbclid=" + "x" * 1000, "ttclid=" + "x" * 9000, "&".join(["a=1"] * 2000),
    "utm_content=" + "%D1%8F" * 900, "utm_id=" + "x" * 2000], ids=len)
def test_long_parameters_erase_neither_the_campaign_nor_a_rule(desk, padding):
    other = Desk(desk.cluster, None, [])
    code = f"ad{len(padding)}"
    link = create(desk, code, utm={"source": "default", "medium": "cpc"},
                  rules=[{"name": "to", "value": "sales", "project": other.id}])
    campaign = "Весенняя распродажа"
    query = urllib.parse.urlencode({"utm_source": "ads", "utm_campaign": campaign, "to": "sales"})
    answer = get(desk, f"/{code}?{padding}&{query}")
    assert answer.headers["Location"].startswith(f"https://t.me/{other.bot}?")
    [click] = clicks(desk, link, 1)
    utm = click["utm"]
    assert (utm["source"], utm["medium"], utm["campaign"]) == ("ads", "cpc", campaign)
    assert set(utm["content"]) <= {"я"}
    assert len(click["query"]) <= STORED_BYTES + len("&utm_medium=cpc")


def counted_as_people(desk, code, agents):
    link = create(desk, code)
    with contextlib.closing(Connection(desk.cluster[1].url)) as client:
        for number, agent in enumerate(agents):
            assert client.request("GET", f"/{code}?n={number}", {"User-Agent": agent}).status == 302
    return [agents[int(click["query"].removeprefix("n="))]
            for click in clicks(desk, link, len(agents)) if click["kind"] == "human"]


def test_browsers_in_apps_are_people_and_libraries_are_not(desk):
    assert set(counted_as_people(desk, "mixed", PEOPLE + PROGRAMS)) == set(PEOPLE)


def test_nearly_all_known_crawlers_are_recognised(desk):
    # Imported here, because every worker that collects this file would pay for it.
    import crawleruseragents

    agents = sorted({agent for crawler in crawleruseragents.CRAWLER_USER_AGENTS_DATA
                     for agent in crawler["instances"]})
    missed = counted_as_people(desk, "crawled", agents)
    print(f"recognised {len(agents) - len(missed)} of {len(agents)}", *missed, sep="\n")
    assert len(missed) <= 0.02 * len(agents)
