import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../needs.fixture.ts';
import { shellPath, shellWord, visible, visibleLine, windowsWord } from './quote.ts';

const withBash = needs(test, 'bash');

test('escapes control characters, direction marks and invisible characters', () => {
  assert.is(
    visible('\u001b]0;a\u0007\u009b2J\r\0\u007f'),
    '\\u001b]0;a\\u0007\\u009b2J\\u000d\\u0000\\u007f',
  );
  assert.is(visible('a\u202eb\u2066c\u200bd\u2028'), 'a\\u202eb\\u2066c\\u200bd\\u2028');
  assert.is(visible('\ud800 \u{e0041}'), '\\ud800 \\udb40\\udc41');
  assert.is(visibleLine('a\nb\t'), 'a\\nb\t');
});

test('keeps words of any language and emoji', () => {
  const words = 'é e\u0301 שלום عربي می‌خواهم हिन्दी 漢字 👩‍👩‍👧 ❤️\n\t~';
  assert.is(visible(words), words);
});

test('escaped JSON has the same values', () => {
  const value = { '\\\u202e': ['\u009b', '\u{e0041}', 'a\\\u2066'] };
  const shown = visible(JSON.stringify(value));
  assert.equal(JSON.parse(shown), value);
  assert.match(shown, /^[ -~]*$/);
});

withBash(
  'bash reads a quoted word back, also with history expansion, and it is one visible line',
  () => {
    const unit = fc.constantFrom(...'a7 \'"\\$!`~=-*#;&{,}\n\t\r\u001bé\u202e👩');
    const words = fc.sample(fc.string({ unit, maxLength: 6 }), { seed: 1, numRuns: 1000 });
    const quoted = words.map(shellWord);
    for (const word of quoted) assert.is(visibleLine(word), word);
    const input = `set -o history -H\n${quoted.map((word) => `printf '%s\\0' ${word}\n`).join('')}`;
    const env = { PATH: process.env.PATH, HISTFILE: '' };
    const read = execFileSync('bash', { input, env, encoding: 'utf8' });
    assert.equal(read.split('\0').slice(0, -1), words);
  },
);

test('quotes only where necessary, and no path looks like a flag', () => {
  assert.equal(['a/b.txt', 'a=1', '=a', '~a', '-a', '-a b'].map(shellPath), [
    'a/b.txt',
    'a=1',
    "'=a'",
    "'~a'",
    './-a',
    "'./-a b'",
  ]);
});

test('quotes for PowerShell and cmd.exe, so that neither runs a part of the word', () => {
  for (const [word, expected] of [
    ['C:\\data\\net.txt', 'C:\\data\\net.txt'],
    ['name=0@1s-2s', 'name=0@1s-2s'],
    ['a,b', '"a,b"'],
    ['@a', '"@a"'],
    ['', '""'],
    ["it's 5% & <more>\\", '"it\'s 5% & <more>\\\\"'],
    ['" & calc "', '"$([char]34) & calc $([char]34)"'],
    ['$x`%PATH%', '"$([char]36)x$([char]96)$([char]37)PATH%"'],
    ['a\n\u202e', '"a$([char]10)$([char]8238)"'],
  ])
    assert.is(windowsWord(word), expected);
});

test.run();
