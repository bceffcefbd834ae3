import assert from 'node:assert/strict';
import { mean } from '../../../../src/base/statistics/index.ts';
import type { Run } from '../answer.ts';
import { drawEpidemic, type Request, withFlags } from '../request.ts';
import type { Relation } from './relation.ts';

const OUTCOMES = ['final_size', 'peak', 'num_rounds', 'messages'];
const GAMMAS: Readonly<Record<string, number>> = { si: 0, cascade: 1 };

/** The runs of an epidemic are possible, do not depend on the model's name, and bear out the verdict on them. */
export const epidemics: Relation = {
  claim: 'si and cascade are cases of sir, and no epidemic meets a limit that its runs miss',
  async test(client, random) {
    const request = withFlags(drawEpidemic(random), { repetitions: 10 });
    const { runs } = await client.listRuns(request);
    for (const run of runs) checkBounds(run, request);

    const gamma = GAMMAS[`${request.flags.protocol}`];
    if (gamma !== undefined) {
      const sir = await client.listRuns(withFlags(request, { protocol: 'sir', gamma }));
      for (const name of OUTCOMES)
        assert.deepEqual(
          readColumn(sir.runs, name),
          readColumn(runs, name),
          `sir has another ${name}`,
        );
    }

    const size = mean(readColumn(runs, 'final_size'));
    const require = `final_size>=${(size + 0.05).toFixed(2)}`;
    const { verdict } = await client.compare(withFlags(request, { require }));
    assert(verdict !== 'meets', `${require} is met, but the mean is ${size}`);
    return true;
  },
};

function readColumn(runs: readonly Run[], name: string): number[] {
  return runs.map((run) => run[name] ?? Number.NaN);
}

function checkBounds(run: Run, { faults }: Request): void {
  const { nodes, sources, peak, final_size: size, useful } = run as Record<string, number>;
  assert(
    sources <= peak && peak <= nodes,
    `the peak is ${peak}, from ${sources} of ${nodes} nodes`,
  );
  assert(
    size <= Math.min(nodes, sources + useful),
    `${useful} useful messages reach ${size} nodes`,
  );
  // A node can take the rumor down with it.
  if (faults.length === 0) assert(peak <= size, `the peak ${peak} exceeds the final size ${size}`);
}
