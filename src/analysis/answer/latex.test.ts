import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { latexCaption } from './latex.ts';

test('opens and closes quotes, and escapes what LaTeX would interpret', () => {
  assert.is(
    latexCaption('"at most" 5 % ("a_b")'),
    "\\caption{``at most'' 5 \\% (``a\\_\\allowbreak{}b'')}",
  );
});

test.run();
