"""The same shop bot written with python-telegram-bot."""

import os

import telegram
from telegram import ext

BASE_URL = os.environ["BOT_API_URL"]
PORT = int(os.environ.get("WEBHOOK_PORT", "0"))


async def show(update, _):
    print("update", update.to_json())


async def handover(update, context):
    news = update.api_kwargs.get("roundhouse_handover")
    if news and news["status"] == "ended":
        chat = news["chat"]["id"]
        conversation._conversations.pop((chat, chat), None)
        await context.bot.send_message(chat, f"Back: {news['cause']}")


async def ask(update, _):
    await update.message.reply_text("Your address?")
    return "address"


async def ship(update, _):
    await update.message.reply_text(f"Shipping to {update.message.text}")
    return ext.ConversationHandler.END


async def start(update, _):
    button = telegram.InlineKeyboardButton("Buy tea", callback_data="buy")
    await update.message.reply_html(
        "<b>Welcome</b>", reply_markup=telegram.InlineKeyboardMarkup([[button]]))


async def buy(update, _):
    await update.callback_query.answer("Good choice")
    await update.callback_query.edit_message_reply_markup()
    await update.effective_chat.send_invoice(
        "Tea", "Green tea", "order-1", "XTR", [telegram.LabeledPrice("Tea", 5)])


async def checkout(update, _):
    await update.pre_checkout_query.answer(ok=True)


async def paid(update, _):
    await update.message.reply_text(f"Paid {update.message.successful_payment.invoice_payload}")


async def reverse(update, _):
    content = await (await update.message.document.get_file()).download_as_bytearray()
    await update.message.reply_document(bytes(content[::-1]), filename="reversed.bin")


async def search(update, _):
    text = update.inline_query.query
    await update.inline_query.answer([
        telegram.InlineQueryResultArticle("1", text, telegram.InputTextMessageContent(text))])


async def echo(update, _):
    await update.message.reply_text(f"Echo: {update.message.text}")


async def set_commands(application):
    await application.bot.set_my_commands([("start", "Show the menu")])


conversation = ext.ConversationHandler(
    [ext.MessageHandler(ext.filters.Text(["Order"]), ask)],
    {"address": [ext.MessageHandler(ext.filters.TEXT, ship)]}, [])
application = (
    ext.Application.builder().token(os.environ["BOT_TOKEN"]).post_init(set_commands)
    .base_url(f"{BASE_URL}/bot").base_file_url(f"{BASE_URL}/file/bot").build())
application.add_handler(ext.TypeHandler(telegram.Update, show), group=-1)
application.add_handler(ext.TypeHandler(telegram.Update, handover), group=-2)
application.add_handlers([
    conversation,
    ext.CommandHandler("start", start),
    ext.CallbackQueryHandler(buy, "buy"),
    ext.PreCheckoutQueryHandler(checkout),
    ext.InlineQueryHandler(search),
    ext.MessageHandler(ext.filters.SUCCESSFUL_PAYMENT, paid),
    ext.MessageHandler(ext.filters.Document.ALL, reverse),
    ext.MessageHandler(ext.filters.TEXT, echo)])
if PORT:
    application.run_webhook(
        port=PORT, url_path="shop", webhook_url=f"http://127.0.0.1:{PORT}/shop",
        secret_token="secret-of-the-shop", allowed_updates=["roundhouse_handover"])
else:
    application.run_polling(allowed_updates=["roundhouse_handover"])
