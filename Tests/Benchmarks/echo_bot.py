"""The program of `make bench-program`: an aiogram bot that repeats each message."""

import asyncio
import os

from aiogram import Bot, Dispatcher
from aiogram.client.session.aiohttp import AiohttpSession
from aiogram.client.telegram import TelegramAPIServer
from aiogram.types import Message
from aiogram.webhook.aiohttp_server import SimpleRequestHandler
from aiohttp import web


async def echo(message: Message) -> None:
    await message.answer(message.text or "?")


async def main() -> None:
    server = TelegramAPIServer.from_base(os.environ["BOT_API_URL"])
    bot, dispatcher = Bot(os.environ["BOT_TOKEN"], AiohttpSession(api=server)), Dispatcher()
    dispatcher.message.register(echo)
    if not (port := int(os.environ["WEBHOOK_PORT"])):
        await dispatcher.start_polling(bot)
        return
    application = web.Application()
    SimpleRequestHandler(dispatcher, bot).register(application, path="/echo")
    runner = web.AppRunner(application)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", port).start()
    await bot.set_webhook(f"http://127.0.0.1:{port}/echo")
    await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main())
