import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseForm } from './form.ts';
import { hasIntent, listSupportedIntents, withIntent } from './intents.ts';

const PARAMETERS = Object.fromEntries(
  ['default', 'default_memory', 'default_complex_memory', 'community_probabilities'].map((name) => [
    name,
    {},
  ]),
);
const SPEC = { start: {}, aggregate: {} };

test('offers only what the server supports', () => {
  const titles = (spec: object, parameters = PARAMETERS) =>
    listSupportedIntents({ spec: spec as Record<string, object>, parameters }).length;
  assert.is(titles(SPEC), 3);
  assert.is(titles({ ...SPEC, 'faults.loss': {} }), 4);
  assert.is(titles(SPEC, { default: {} }), 2);
});

test('an intent replaces the settings of another one, and keeps the rest', () => {
  const [fastest, rumor, agree] = listSupportedIntents({ spec: SPEC, parameters: PARAMETERS });
  const form = parseForm(new URLSearchParams('graph=example/karate&start=source&seed=7'));
  assert.ok(hasIntent(form, rumor));
  const changed = { ...form, ...withIntent(form, agree) };
  assert.equal(changed.fields, { seed: '7', aggregate: 'mean' });
  assert.ok(hasIntent(changed, agree));
  assert.not(hasIntent(changed, rumor));
  assert.ok(hasIntent({ ...form, ...withIntent(form, fastest) }, fastest));
});

test.run();
