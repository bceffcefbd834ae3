import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { configurations } from '../../../../model/configuration.fixture.ts';
import { hostOf, playOf, playProblem } from './play.ts';

const REST = { graph: 'any', execution: 1, on: 0, maxRounds: 9 };

test('an export keeps every setting of a configuration', () => {
  // The numbers of nodes are exported as a list of values.
  const exportable = configurations.filter(
    (host) => playProblem(host) === null && host.start.kind !== 'numbers',
  );
  fc.assert(
    fc.property(exportable, (host) => {
      const { graph, graphWords } = host;
      const exported = JSON.parse(JSON.stringify(playOf(host, REST)));
      const loaded = hostOf(exported, { nodes: 1, sources: [], targets: [] }, graphWords);
      assert.equal(plain({ ...loaded, graph }), plain(host));
    }),
    { seed: 1 },
  );
});

/** Returns a copy without prototypes and functions. */
function plain(value: object): unknown {
  return JSON.parse(JSON.stringify(value, (_, one) => (one === Infinity ? 'endless' : one)));
}

test.run();
