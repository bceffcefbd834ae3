// node e2e/hosts/live/busy.ts [--repetitions N]: with busy loops on each core, all runs must be marked as late, in their rows
// and in the table. Without the loops, some must keep time: four hosts on two cores do not always.
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { check, exitCode } from '../../../testing/report.ts';
import { measure, tellLateness } from './measure.ts';

/** Beside a single loop, a host's timers can still stay within the limit of 5 ms. */
const LOOPS_PER_CORE = 3;
const COMMAND =
  'run --nodes 100 --protocol gossipsub --latency 50ms --warm-up 2s --items 5 --item-interval 400ms --duration 3s --live --on processes --processes 4';

await check('without busy loops, runs keep time', () => simulate(false));
// Threads end with this process, whatever happens to it.
const loops = Array.from(
  { length: LOOPS_PER_CORE * availableParallelism() },
  () => new Worker('for (;;);', { eval: true }),
);
await check(`with ${loops.length} busy loops, all runs are late`, () => simulate(true));
process.exit(exitCode());

async function simulate(isBusy: boolean): Promise<string[]> {
  const measurement = await measure(COMMAND);
  const { stdout, runs } = measurement;
  console.log(stdout.trimEnd().replace(/^(?=.)/gm, '  '));
  const late = tellLateness(measurement);
  const isMarked = /^gossipsub: \d+ late runs?$/m.test(stdout);
  return [
    ...((late === runs.length) === isBusy ? [] : [`${late} of ${runs.length} runs are late`]),
    ...(isMarked === late > 0 ? [] : ['the table does not agree with is_late']),
  ];
}
