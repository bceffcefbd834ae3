import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { strategiesWith } from '../../apps/library/plugins.ts';
import { needs } from '../../base/needs.fixture.ts';
import { START_PROGRAM } from '../estimate/costs.ts';
import { extrapolateEvents } from '../estimate/events.ts';
import { computeSimulationSizes, estimateNeeds } from '../estimate/index.ts';
import { threadsThatFit } from '../estimate/threads.ts';
import { TIMED_PROTOCOLS } from '../model/protocols/timed-protocols.ts';
import { plannedSetup } from '../plan/plan.ts';
import { planResources } from '../plan/plan-resources.ts';
import { loadWasmProtocol } from '../programs/index.ts';
import { floodModule } from '../programs/programs.fixture.ts';
import { parseRequest, plainSimulation } from '../requests/index.ts';
import { createMeasurer } from './measures.ts';
import { estimateTimedByPilot } from './pilot-run.ts';

const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice: () => {} });
const withCost = (cost) => ({ ...TIMED_PROTOCOLS.flood, estimateCost: () => cost });

async function planOf(mine, more = {}) {
  const fields = {
    protocol: 'mine',
    nodes: 100,
    latency: '20ms',
    items: 2,
    repetitions: 4,
    ...more,
  };
  const { planned, problems } = await planResources({
    resources: { graphs: [], simulations: [plainSimulation('trial', 'test')] },
    strategies: strategiesWith({ protocols: { mine } }),
    request: parseRequest(fields),
  });
  assert.equal(problems, []);
  return planned[0].plan;
}

const needsOf = (plan, limits) =>
  estimateNeeds(computeSimulationSizes(plan), { on: 'memory', jobs: 4 }, limits);

test('declared CPU time counts, and makes threads worth starting', async () => {
  const cheap = needsOf(await planOf(withCost({ externalBytes: 1 })));
  const slow = needsOf(await planOf(withCost({ externalBytes: 1, cpu: { start: 20, event: 1 } })));
  assert.equal([cheap.threads, slow.threads], [1, 4]);
  const seconds = 100 * 0.02 + slow.events.byGraph[0] * 0.001;
  assert.ok(Math.abs(slow.time.playing - seconds) < 0.01, `${slow.time.playing} s`);
});

test('memory outside the heap limits the threads of plan and run alike', async () => {
  const cost = { externalBytes: 4e6, cpu: { start: 20, event: 1 } };
  const plan = await planOf(withCost(cost), { items: 200 });
  const room = { memory: 3.2e9, heap: Infinity, oldSpace: Infinity };
  assert.is(needsOf(plan, room).threads, 2);
  assert.is(
    threadsThatFit([plan], 4, () => room),
    2,
  );
  assert.match(needsOf(plan, { memory: 4e8 }).problems[0], /needs about .* but the limit is/);
});

test('nodes with few events are not assumed to grow', async () => {
  const protocol = withCost({ externalBytes: 4e6, cpu: { start: 20, event: 1 } });
  const room = { memory: 3.2e9, heap: Infinity, oldSpace: Infinity };
  const plan = await planOf(protocol, { peers: 4 });
  assert.is(needsOf(plan, room).threads, 4);
  assert.is(
    threadsThatFit([plan], 4, () => room),
    4,
  );
});

test('the main thread loads the protocol, and then the workers do', async () => {
  const startingOf = async (cpu) => needsOf(await planOf(withCost({ cpu }))).time.starting;
  assert.is(await startingOf({ start: 20, event: 1 }), 2 * START_PROGRAM);
  assert.is(await startingOf({ load: 1000, start: 0, event: 0 }), START_PROGRAM + 1);
  assert.is(await startingOf({ load: 1000, start: 20, event: 1 }), 2 * (START_PROGRAM + 1));
});

test('there is no pilot run if starting the nodes would take too long', async () => {
  const plan = await planOf(withCost({ cpu: { start: 1000, event: 1 } }));
  const sizes = computeSimulationSizes(plan);
  assert.equal(await estimateTimedByPilot(plan, sizes, measurer), sizes);
});

test('a run that stopped after its items is not extrapolated as if they continued', async () => {
  const plan = await planOf(withCost({}), { duration: '100s', items: 1 });
  const setup = plannedSetup(plan, plan.graphs[0]);
  const links = 2 * setup.graph.edgeCount;
  // Half of the guess: one message per link, and one timer per node and second.
  assert.is(extrapolateEvents(setup, (links + 100 * 10) / 2, 0.1), (links + 100 * 100) / 2);
  assert.is(extrapolateEvents(setup, 5, 0.001), null);
});

needs(test, 'Node 24')(
  'a module measures its cost, and leaves its failures to the run',
  async () => {
    for (const onItem of ['', 'proc_exit(1)']) {
      const { externalBytes, cpu } = loadWasmProtocol(await floodModule(onItem)).estimateCost({});
      assert.ok(externalBytes >= 2 ** 16 && cpu.start > 0 && cpu.load > 0);
      assert.is(cpu.event > 0, onItem === '');
    }
  },
);

test.run();
