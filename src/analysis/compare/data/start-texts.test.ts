import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { Start } from '../../../simulator/model/node/start.ts';
import { describeStart } from './start-texts.ts';

const WITH_VALUES = 'further runs on the same graph with the same start values';
const FROM_NODE = 'further runs on the same graph from the same informed node';

test('only random starts are drawn again, and only with redraw: run', () => {
  const cases: [Start, string, string][] = [
    [
      { kind: 'random' },
      WITH_VALUES,
      'further runs on the same graph, each with newly drawn start values',
    ],
    [{ kind: 'numbers' }, WITH_VALUES, WITH_VALUES],
    [{ kind: 'values', values: new Float64Array(3) }, WITH_VALUES, WITH_VALUES],
    [
      { kind: 'source', source: 'random' },
      FROM_NODE,
      'further runs on the same graph, each from a newly drawn informed node',
    ],
    [{ kind: 'source', source: 'max-degree' }, FROM_NODE, FROM_NODE],
    [{ kind: 'source', source: { node: 2 } }, FROM_NODE, FROM_NODE],
  ];
  for (const [start, graph, run] of cases) {
    const once = describeStart(start, { redraw: 'graph' });
    const again = describeStart(start, { redraw: 'run' });
    assert.equal([once.furtherRuns, again.furtherRuns], [graph, run]);
    assert.is(once.start, start.kind);
    // `start` differs whenever the intervals apply to different further runs.
    assert.is(once.start === again.start, graph === run);
  }
});

test('names several named sources', () => {
  const start = { kind: 'source', source: { nodes: [0, 2] }, count: 2 } as const;
  assert.equal(describeStart(start, { redraw: 'run', source: 'ann,cid' }), {
    start: '2 sources (ann,cid)',
    furtherRuns: 'further runs on the same graph from the same informed nodes',
  });
});

test.run();
