import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { memoryStorage } from '../../../../../../analysis/results/storage.fixture.ts';
import { openProtocols, openStrategies } from '../../../../../../simulator/plugins/index.ts';
import { reader } from '../../../../server/stored/reading.fixture.ts';
import { findApplicable, parseOffer } from '../applicable.ts';
import { parseForm } from '../form.ts';
import { formatPair, parsePair } from './protocol-pair.ts';

const notices: string[] = [];
const client = reader(memoryStorage().storage, {
  strategies: openStrategies([], openProtocols(['examples/protocols'])),
  notice: (text) => notices.push(text),
});
const offer = parseOffer(await client.listStrategies({}));
const names = offer.protocols.map(({ name }) => name);

test('splits a name into its layers, and joins them again', () => {
  assert.equal(parsePair('flood+swim', offer), { broadcast: 'flood', membership: 'swim' });
  assert.equal(parsePair('flood', offer), { broadcast: 'flood', membership: '' });
  assert.equal(parsePair('heartbeat', offer), { broadcast: '', membership: 'heartbeat' });
  for (const name of [...names, 'unknown', 'a+b+c', '+a', 'a+'])
    assert.is(formatPair(parsePair(name, offer)), name);
});

test('the server offers pairs with one custom protocol, and skips those with two silently', () => {
  const pairs = ['plumtree+hyparview', 'tell-few+swim', 'flood+heartbeat'];
  assert.equal(
    [...pairs, 'tell-few+heartbeat'].filter((name) => names.includes(name)),
    pairs,
  );
  assert.equal(notices, []);
});

test('a pair that cannot be joined keeps the settings of its parts in the form', () => {
  const form = parseForm(new URLSearchParams({ protocol: 'tell-few+heartbeat' }));
  assert.ok('items' in findApplicable(form, offer).fields);
});

test.run();
