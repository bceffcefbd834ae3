import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { integer } from '../../../../base/random/index.ts';
import { generate, toGraphSource } from '../../../../graph/generators/index.ts';
import { createMeasurer, simulateRows } from '../../../../simulator/index.ts';
import { loadSetup } from '../../../../simulator/model/setup.ts';
import { planResources } from '../../../../simulator/plan/index.ts';
import { openStrategies } from '../../../../simulator/plugins/index.ts';
import { formatStoredCsv } from '../../../../simulator/record/rows.ts';
import { parseRequest, plainSimulation } from '../../../../simulator/requests/index.ts';
import { runsCsv } from '../../../../simulator/results/index.ts';
import { BUILTIN_CODE } from '../../replay/builtin-code.ts';
import { createReplay } from '../../replay/index.ts';
import type { ExperimentChoices } from './experiment.ts';
import { runExperiment } from './run-experiment.ts';
import { GRAPHS, PROBLEMS, STRATEGIES } from './sandbox-choices.ts';

const notice = () => {};

/** Returns the choices of someone who changes everything at random. */
function randomWish(draw: number) {
  const pick = <T>(place: number, all: readonly T[]) => all[integer(7, draw, place, all.length)];
  const graph = {
    ...pick(0, Object.values(GRAPHS)).graphOf(20 + integer(7, draw, 1, 60)),
    seed: draw,
  };
  const options = { ...pick(2, Object.values(PROBLEMS)).options, seed: draw, repetitions: 2 };
  // Hub scores are not defined on grids.
  const algorithms = Object.keys(STRATEGIES).filter(
    (name) => graph.family !== 'grid' || !name.startsWith('hub_score'),
  );
  const algorithm = pick(3, algorithms);
  const schedule = pick(4, ['ascending', 'shuffled', 'random', 'synchronous'] as const);
  return { graph, options: { ...options, schedule }, algorithm };
}

test('50 random games have the rows of gossip run', async () => {
  for (let draw = 0; draw < 50; draw++) {
    const { graph, options, algorithm } = randomWish(draw);
    const sides = [{ label: '', options: { ...options, algorithm } }];
    // As the worker sends it to the page.
    const { sides: simulated } = structuredClone(await runExperiment({ graph, sides }));
    const request = { ...graph, connect: 'edges' } as const;
    const name = 'playground';
    const source = toGraphSource(request, generate(request), {
      name,
      labels: {},
      valueList: null,
      file: name,
    });
    const { planned, problems } = await planResources({
      resources: { graphs: [source], simulations: [plainSimulation(name, 'test')] },
      strategies: openStrategies(),
      request: parseRequest({ ...options, algorithm }),
    });
    assert.equal(problems, []);
    const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice });
    const plans = planned.map(({ plan }) => plan);
    const expected = await simulateRows(plans, { first: 1, end: 3 }, { measurer, jobs: 1, notice });
    const csv = formatStoredCsv(expected[0].manifest, expected[0].rows);
    const columns = csv.split('\n', 1)[0].split(',');
    const rows = simulated[0].rows as Parameters<typeof runsCsv>[0];
    assert.is(runsCsv(rows, columns), csv, JSON.stringify({ draw, graph, algorithm }));
  }
});

test('a run can be replayed from its settings', async () => {
  const { graph, options } = randomWish(1);
  const choices: ExperimentChoices = {
    graph,
    sides: ['default_memory', 'timetable'].map((algorithm) => ({
      label: '',
      options: { ...options, algorithm },
    })),
  };
  for (const { rows, setup, maxRounds } of structuredClone(await runExperiment(choices)).sides) {
    const replay = createReplay({ host: await loadSetup(setup, BUILTIN_CODE), maxRounds }, 2);
    assert.is.not(await replay.values(rows[1].num_rounds), null);
    assert.is(await replay.values(rows[1].num_rounds + 1), null);
  }
});

test('refuses graphs that are too large for a browser', async () => {
  const graph = { family: 'ring', parameters: { nodeCount: 2001 }, seed: 1 };
  const error = await runExperiment({ graph, sides: [{ label: '', options: {} }] }).catch(
    (one) => one,
  );
  assert.match(error.message, 'up to 2000 nodes');
});

test.run();
