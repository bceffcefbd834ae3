// node e2e/hosts/live/accuracy.ts [PROTOCOL…] [--repetitions N]: 100 nodes on 4 processes, with 50 ms emulated. Mean times must
// be within 10 % of the prediction, and bytes within 5 %. All five protocols take about 7 minutes.
import { check, exitCode } from '../../../testing/report.ts';
import { ARGUMENTS, measure } from './measure.ts';
import { type Bounds, compare } from './prediction.ts';

const LIVE = '--nodes 100 --latency 50ms --live --on processes --processes 4 --format json';
const ITEMS = '--items 10 --item-interval 500ms --duration 6s';
const BOUNDS = { mean_ms: 0.1, bytes_per_item: 0.05, bytes_per_s: 0.05 };
const DETECTION = { first_suspect_ms: 0.1, first_dead_ms: 0.1, all_dead_ms: 0.1 };
/** Warm-ups are shorter than their defaults. The prediction has the same, so the protocol need not have settled. */
const PROTOCOLS: Record<string, [flags: string, bounds: Bounds]> = {
  'push-pull': ['--warm-up 1s', BOUNDS],
  flood: [`--warm-up 1s ${ITEMS}`, BOUNDS],
  gossipsub: [`--warm-up 8s ${ITEMS}`, BOUNDS],
  swim: [
    '--warm-up 5s --items 10 --item-interval 1s --crash 1@1s --duration 20s',
    { ...BOUNDS, ...DETECTION },
  ],
  scuttlebutt: [
    '--warm-up 5s --items 10 --item-interval 1s --crash 1@1s --duration 20s --parameter initialInterval=1s',
    { ...BOUNDS, first_dead_ms: 0.1, all_dead_ms: 0.1 },
  ],
};

const names = Object.keys(PROTOCOLS);
if (!ARGUMENTS.every((name) => names.includes(name))) {
  console.error(`Name some of these protocols: ${names.join(', ')}.`);
  process.exit(2);
}
for (const name of ARGUMENTS.length > 0 ? ARGUMENTS : names) {
  const [flags, bounds] = PROTOCOLS[name];
  await check(`${name} is close to its prediction`, async () =>
    compare(await measure(`run --protocol ${name} ${flags} ${LIVE}`), bounds),
  );
}
process.exitCode = exitCode();
