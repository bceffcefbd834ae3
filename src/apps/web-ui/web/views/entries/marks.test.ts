import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { describeEnds, restoreLineBreaks, splitUnseen } from './marks.ts';

const show = (text) =>
  splitUnseen(text)
    .map((piece) => piece.symbol ?? piece.text)
    .join('');

test('whitespace at the ends, line breaks and invisible characters get symbols', () => {
  assert.is(show('off\n'), 'off↵');
  assert.is(show(' a b '), '·a b·');
  assert.is(show('a \r\n\tb'), 'a·CR↵→b');
  assert.is(show('a\u00a0b\u200b\u202e'), 'aU+00A0bU+200BU+202E');
  assert.is(show('👩‍💻 色'), '👩‍💻 色');
});

test('the pieces make up the text', () => {
  const unit = fc.constantFrom(...'a \n\r\t\u00a0\u200b😀');
  fc.assert(
    fc.property(fc.string({ unit }), (text) => {
      assert.is(
        splitUnseen(text)
          .map((piece) => piece.text)
          .join(''),
        text,
      );
    }),
    { seed: 1 },
  );
});

test('says how a text begins and ends', () => {
  assert.is(describeEnds('It', 'off'), '');
  assert.is(describeEnds('It', ''), 'It is empty.');
  assert.is(describeEnds('It', ' off\n'), 'It begins with whitespace and ends with a line break.');
});

test('an edit keeps the kind of line breaks', () => {
  assert.is(restoreLineBreaks('a\nb\nc', 'a\r\nb'), 'a\r\nb\r\nc');
  assert.is(restoreLineBreaks('a\nb\nc', 'a\nb'), 'a\nb\nc');
  assert.is(restoreLineBreaks('a\nb'), 'a\nb');
});

test.run();
