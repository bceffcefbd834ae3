import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readNodeOptions } from './environment.ts';
import { createTestNode } from './served-node.fixture.ts';
import { formatParameters } from './variables.ts';

const NODE = { HOSTNAME: 'a', NEIGHBORS: 'b', ALGORITHM: 'default_memory' };

test('PARAMETERS carries any values, and needs no quotes', () => {
  const values = fc.array(fc.oneof(fc.string(), fc.string({ unit: 'grapheme' })), { minLength: 1 });
  const property = fc.property(
    fc.dictionary(fc.stringMatching(/^[a-z][A-Za-z0-9]*$/), values, { minKeys: 1 }),
    (lists) => {
      const PARAMETERS = formatParameters(lists);
      assert.match(PARAMETERS, /^[\w.,=%-]+$/);
      assert.equal(
        Object.entries(readNodeOptions({ ...NODE, PARAMETERS }).parameters),
        Object.entries(lists),
      );
    },
  );
  fc.assert(property, { seed: 1 });
});

test('a wrong PARAMETERS is named, with the problem', async () => {
  for (const [PARAMETERS, message, more] of [
    ...['2,a=1', 'a=1,a=2', 'a=1;b=2', 'a=%', 'a=1,=1'].map((text) => [
      text,
      'it must name each parameter once',
    ]),
    ['priorPartnerFactor=2', 'priorPartnerFactor in PARAMETERS is 2: it must be at most 1'],
    ['power=2', 'has no parameter "power"'],
    ['factor=1', 'FACTOR and PARAMETERS both set factor', { FACTOR: '2' }],
  ]) {
    assert.match(await createTestNode({ ...NODE, ...more, PARAMETERS }).catch(String), message);
  }
});

test("another program's PARAMETERS cause a warning that does not repeat them", () => {
  for (const PARAMETERS of ['--verbose', '--key=secret', 'serve --key=secret', '{"a":1}', '2,3']) {
    const warnings = [];
    const options = readNodeOptions({ ...NODE, PARAMETERS }, (text) => warnings.push(text));
    assert.is(options.parameters, undefined);
    assert.is(warnings.length, 1);
    assert.match(warnings[0], 'PARAMETERS is ignored');
    assert.not.match(warnings[0], PARAMETERS);
  }
});

test.run();
