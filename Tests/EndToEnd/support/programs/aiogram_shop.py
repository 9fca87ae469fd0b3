"""A shop bot written with aiogram. It prints each update.

One process runs two bots, because aiogram is slow to load: BOT_TOKEN polls, and WEBHOOK_BOT_TOKEN
has a webhook.
"""

import asyncio
import os

import lazy_aiogram  # noqa: F401
from aiogram import Bot, Dispatcher, F, types
from aiogram.client.default import DefaultBotProperties
from aiogram.client.session.aiohttp import AiohttpSession
from aiogram.client.telegram import TelegramAPIServer
from aiogram.filters import Command
from aiogram.webhook.aiohttp_server import SimpleRequestHandler, setup_application
from aiohttp import web

PORT = int(os.environ["WEBHOOK_PORT"])
SECRET = "secret-of-the-shop"

server = TelegramAPIServer.from_base(os.environ["BOT_API_URL"])
polling_bot, webhook_bot = (
    Bot(os.environ[name], AiohttpSession(api=server), DefaultBotProperties(parse_mode="HTML"))
    for name in ("BOT_TOKEN", "WEBHOOK_BOT_TOKEN"))
dispatcher = Dispatcher()


@dispatcher.update.outer_middleware()
async def show(handler, update, data):
    print("update", update.model_dump_json(exclude_unset=True, by_alias=True))
    return await handler(update, data)


@dispatcher.update.outer_middleware()
async def handover(handler, update, data):
    news = update.model_extra.get("roundhouse_handover")
    if news is None:
        return await handler(update, data)
    chat = news["chat"]["id"]
    if news["cause"] != "takenBack":
        await dispatcher.fsm.get_context(data["bot"], chat, chat).set_state(None)
    if news["status"] == "ended":
        await data["bot"].send_message(chat, f"Back: {news['cause']}")
    return None


@dispatcher.message(Command("start"))
async def start(message):
    button = types.InlineKeyboardButton(text="Buy tea", callback_data="buy")
    await message.answer(
        "<b>Welcome</b>", reply_markup=types.InlineKeyboardMarkup(inline_keyboard=[[button]]))


@dispatcher.callback_query(F.data == "buy")
async def buy(press):
    await press.answer("Good choice")
    await press.message.edit_reply_markup()
    await press.message.answer_invoice(
        "Tea", "Green tea", "order-1", "XTR", [types.LabeledPrice(label="Tea", amount=5)])


@dispatcher.pre_checkout_query()
async def checkout(query):
    await query.answer(ok=True)


@dispatcher.message(F.successful_payment)
async def paid(message):
    await message.answer(f"Paid {message.successful_payment.invoice_payload}")


@dispatcher.message(F.document)
async def reverse(message, bot):
    content = (await bot.download(message.document)).read()
    await message.answer_document(types.BufferedInputFile(content[::-1], "reversed.bin"))


@dispatcher.inline_query()
async def search(query):
    content = types.InputTextMessageContent(message_text=query.query)
    await query.answer([
        types.InlineQueryResultArticle(id="1", title=query.query, input_message_content=content)])


@dispatcher.message(F.text)
async def echo(message):
    # A returned method goes into the response to a webhook request.
    return message.answer(f"Echo: {message.text}")


KINDS = [*dispatcher.resolve_used_update_types(), "roundhouse_handover"]


@dispatcher.startup()
async def connect(bot):
    await bot.set_my_commands([types.BotCommand(command="start", description="Show the menu")])
    if bot is webhook_bot:
        await bot.set_webhook(
            f"http://127.0.0.1:{PORT}/shop", secret_token=SECRET,
            allowed_updates=KINDS)
    else:
        await bot.delete_webhook()


async def main():
    application = web.Application()
    handler = SimpleRequestHandler(
        dispatcher, webhook_bot, handle_in_background=False, secret_token=SECRET)
    handler.register(application, path="/shop")
    setup_application(application, dispatcher, bot=webhook_bot)
    runner = web.AppRunner(application)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", PORT).start()
    await dispatcher.start_polling(polling_bot, allowed_updates=KINDS)


asyncio.run(main())
