import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { hex, LIGHT_NODE_COLORS } from '../../../../simulator/pictures/colors.ts';

test('the light theme has the node colors of stored pictures', () => {
  const tokens = readFileSync(new URL('../tokens.css', import.meta.url), 'utf8');
  const { shades: _, ...colors } = LIGHT_NODE_COLORS;
  for (const [name, color] of Object.entries(colors)) {
    assert.match(tokens, `--${name}: light-dark(${hex(color)},`);
  }
});

test.run();
