/** Relations between the answers to random commands. They need no reference values. GOSSIP_RUNS=full tries many more. */
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { runsOf } from '../../../simulator/engine/theory.fixture.ts';
import { compareRows, summarizeRows } from './rows.fixture.ts';

const numRuns = runsOf(10, 300);
const BROADCASTS = ['flood', 'gossipsub', 'plumtree', 'hyparview'];
const PROTOCOLS = [...BROADCASTS, 'swim', 'push-pull', 'push'];

const anyOf = fc.constantFrom;
const flagsOf = (...parts) => fc.tuple(...parts).map((flags) => flags.join(' '));
const network = fc
  .tuple(fc.integer({ min: 8, max: 14 }), fc.nat(1000))
  .map(([nodes, seed]) => `--nodes ${nodes} --seed ${seed}`);

async function answer(ask, flags) {
  const { text, notices } = await ask(`${flags} --format json`);
  return { ...JSON.parse(text), notices };
}

const check = (...parts) =>
  fc.assert(fc.asyncProperty(...parts), { seed: 1, numRuns, endOnFailure: true });

test('a row is the same alone and in any list, with the shared settings that the output names', () =>
  check(
    fc
      .shuffledSubarray(PROTOCOLS, { minLength: 2, maxLength: 3 })
      .filter((list) => list.some((name) => !name.startsWith('push'))),
    flagsOf(
      network,
      anyOf('', '--latency 10ms..80ms'),
      anyOf('', '--loss 0.1', '--crash 2@5s', '--partition 0.5@70s-90s'),
      anyOf('', '', '--duration 2min', '--upload 1Mbit'),
    ),
    async (protocols, flags) => {
      const command = `${flags} --repetitions 1 --protocol`;
      const { rows, notices } = await answer(summarizeRows, `${command} ${protocols}`);
      assert.is(rows.length, protocols.length);
      for (const { protocol, outcomes, settings } of rows) {
        const shared =
          new RegExp(` ${protocol}\\b[^;\\n]*? runs? with ([^;\\n]*)`).exec(notices)?.[1] ?? '';
        const [alone] = (await answer(summarizeRows, `${command} ${protocol} ${shared}`)).rows;
        assert.equal([settings, outcomes], [alone.settings, alone.outcomes]);
      }
    },
  ));

test('a limit on delivery time that is met is still met when the run gets time to drain', async () => {
  let met = 0;
  await check(
    flagsOf(
      network,
      anyOf(...[...BROADCASTS, 'swim'].map((protocol) => `--protocol ${protocol} --items 6`)),
      anyOf('--item-interval 200ms', '--item-interval 1s'),
      anyOf(
        ...[100, 300, 1000].map((size) => `--item-size ${size}kB --upload 2Mbit`),
        '--slow 3:20s',
        '--slow 3:2s',
        '--pause 2@500ms-40s',
        '--partition 0.5@500ms-9s',
        '--loss 0.4',
        '--latency 1s..9s',
        '--crash 3@500ms',
        '--churn 0.5:3s/5s',
      ),
    ),
    anyOf('', '--duration 6s'),
    anyOf('mean_ms', 'p99_ms', 'max_ms'),
    // A limit on the share removes the objection to incomplete delivery, so that only the end of the run can object.
    anyOf('', ',delivered>=0.01'),
    async (flags, duration, outcome, share) => {
      fc.pre(!/swim.*--item-size/.test(flags));
      const ask = async (more, limit) => {
        const command = `${flags} ${more} --repetitions 6 --require ${outcome}:median<=${limit}${share}`;
        return (await answer(compareRows, command)).choice.cases[0].candidates[0].checks[0];
      };
      const limit = Math.ceil(1.5 * ((await ask(duration, 1)).value ?? 1));
      if ((await ask(duration, limit)).verdict !== 'meets') return;
      met++;
      const { value } = await ask('--duration 10min', limit);
      assert.ok(value <= limit, `${value} exceeds ${limit}`);
    },
  );
  assert.ok(met > 0);
});

test('a fault that no run met yields no claim about it', () =>
  check(
    network,
    anyOf(
      ...BROADCASTS.map((protocol) => `--protocol ${protocol},push-pull --items 1 --duration 3min`),
      '--protocol push,push-pull --latency 20ms',
      '--protocol push,push-pull',
      '--algorithm default,default_memory',
    ),
    anyOf('crash', 'partition', 'pause'),
    fc.integer({ min: 60, max: 120 }),
    async (nodes, protocols, fault, from) => {
      const unit = /latency|items/.test(protocols) ? 's' : '';
      const when = `${from}${unit}${fault === 'crash' ? '' : `-${from + 20}${unit}`}`;
      const command = `${nodes} ${protocols} --${fault} 0,3@${when} --repetitions 6`;
      const { choice, trend, graphs, slowdowns } = await answer(
        compareRows,
        `${command} --require converged>=0.3 --by ${fault}`,
      );
      const verdicts = choice.cases.map(({ candidates }) =>
        candidates.map(({ verdict }) => verdict),
      );
      assert.equal(verdicts, [
        ['meets', 'meets'],
        ['undecided', 'undecided'],
      ]);
      assert.equal([trend.degradations, slowdowns, graphs[1].fastest], [[], undefined, []]);
      assert.ok(graphs[1].rows.every(({ ranks, contrast }) => ranks === null && contrast === null));
    },
  ));

test.run();
