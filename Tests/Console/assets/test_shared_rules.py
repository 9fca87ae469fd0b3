"""The console's copies of the server's rules pass the cases that `SharedRuleTests.swift` runs."""

import json

import pytest
from asset_files import FOLDER

pytestmark = pytest.mark.quick

CASES = FOLDER.parents[2] / "Tests/Fixtures/rules.json"
APPLY = """async (inputs) => {
    const [rules, typed, money, walk, words, controls, ads, addresses, entities, highlight] =
        await Promise.all([
            'lib/rules', 'lib/typed', 'lib/money', 'admin/menus/walk', 'admin/menus/words',
            'admin/projects/controls', 'admin/ads/destinationform', 'lib/richtext/addresses',
            'lib/richtext/entities', 'inbox/highlight',
        ].map((name) => import(`/assets/${name}.js`)));
    const answers = await import('/assets/admin/menus/answers.js');
    const { filled } = await import('/assets/admin/placeholders.js');
    const values = {
        customer: '', 'customer.blank': ' ', 'customer.city': '😀{project}', project: 'Shop',
        'customer.invisible': '\\u3164 \\u2800\\u200e',
    };
    const { stepForKeyword } = await import('/assets/admin/menus/keywords.js');
    const functions = {
        // Square brackets mark a bold range.
        placeholders: (marked) => {
            const [before, bold, after] = marked.split(/[[\\]]/);
            const { text, entities: [moved] } = filled({
                text: [before, bold, after].join(''),
                entities: bold ? [{ offset: before.length, length: bold.length }] : [],
            }, (name) => values[name]);
            if (!moved) return text;
            const [start, end] = [moved.offset, moved.offset + moved.length];
            return `${text.slice(0, start)}[${text.slice(start, end)}]${text.slice(end)}`;
        },
        csvCell: rules.csvCell,
        numberAnswer: (text) => answers.answerIn(text, 'number', 'number'),
        numberForTextField: (text) => answers.answerIn(text, 'number', 'text') !== null,
        numberReadings: (text) => answers.readings(text)?.join(' ') ?? null,
        emailAnswer: (text) => answers.answerIn(text, 'email'),
        phoneAnswer: (text) => answers.answerIn(text, 'anyPhone'),
        ambiguousHint: (language) => words.retryHint('ambiguous', ['A', 'B'], language),
        pressButtonHint: (language) => words.retryHint('pressButton', ['A'], language),
        commandForShopBot: (text) => walk.commandIn(text, 'shop_bot'),
        hasThreePlaces: (code) => money.readAmount('1.500', code) === '1.500',
        plain: typed.plain,
        bare: typed.bare,
        wholeNumber: (text) => typed.digits(text) || null,
        key: rules.isKey,
        'keyword=message': (pair) => {
            const [keyword, message] = pair.split('=');
            return Boolean(stepForKeyword({ steps: [{ keywords: [keyword] }] }, message));
        },
        stepID: rules.isStepID,
        programCommand: rules.isCommand,
        language: rules.isLanguage,
        memberTag: (tag) => !controls.tagsError([tag]),
        linkValue: rules.isWebURL,
        messageLink: (url) => addresses.webAddress(url) !== null,
        entityType: (type) => entities.conforming(
            { text: 'a', entities: [{ type, offset: 0, length: 1 }] }).entities.length === 1,
        postbackPlaceholder: (name) => {
            const url = `https://example.com/?a={${name}}`;
            if (ads.templateError(url, true)) return null;
            return ads.templateError(url, false) ? 'contact' : 'any';
        },
        unsubscribeLabel: (language) => words.builtIn('unsubscribe', language),
        searchFolding: highlight.folded,
    };
    return Object.fromEntries(Object.entries(inputs).map(([rule, texts]) =>
        [rule, Object.fromEntries(texts.map((text) => [text, functions[rule](text)]))]));
}"""


def test_the_console_passes_the_shared_cases(office):
    cases = json.loads(CASES.read_text())
    inputs = {rule: list(results) for rule, results in cases.items()}
    assert office.page(at="healthz").evaluate(APPLY, inputs) == cases
