import assert from 'node:assert';
import { fuzz } from 'gossip';
import mine from '../protocols/ask-again.ts';

const { verdict, explanation } = await fuzz({
  protocols: { mine },
  protocol: 'mine',
  faults: ['partition'],
  runs: 50,
  seed: 1,
});
assert.equal(verdict, 'meets', explanation?.join('\n'));
