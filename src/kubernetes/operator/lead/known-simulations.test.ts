import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { RawSimulation } from '../../api/kinds.ts';
import { knownSimulations } from './known-simulations.ts';

const version = (resourceVersion: string, uid = 'u'): RawSimulation => ({
  metadata: { name: 'a', namespace: 'n', uid, resourceVersion },
});

test('uses the written version until the watch has one that is as new', () => {
  const watched = new Map([['n/a', version('9')]]);
  const known = knownSimulations(watched);
  known.written('n/a', version('10'));
  assert.is(known.get('n/a')?.metadata?.resourceVersion, '10');
  watched.set('n/a', version('11'));
  assert.is(known.get('n/a')?.metadata?.resourceVersion, '11');
  watched.set('n/a', version('9'));
  assert.is(known.get('n/a')?.metadata?.resourceVersion, '9', 'and is then forgotten');
});

test('forgets the written version of a deleted Simulation, also if another one has its name', () => {
  const watched = new Map([['n/a', version('9')]]);
  const known = knownSimulations(watched);
  known.written('n/a', version('10'));
  watched.delete('n/a');
  assert.is(known.get('n/a'), null);
  known.written('n/a', version('10'));
  watched.set('n/a', version('8', 'other'));
  assert.is(known.get('n/a')?.metadata?.uid, 'other');
});

test('parses each version once', () => {
  const known = knownSimulations(new Map([['n/a', version('9')]]));
  assert.is(known.parsed('n/a'), known.parsed('n/a'));
  assert.is(known.all().length, 1);
});

test.run();
