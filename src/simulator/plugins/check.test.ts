import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/errors.ts';
import { slow } from '../../base/slow.fixture.ts';
import { checkProtocolFile, checkStrategyFile } from './index.ts';

const test = suite('check of a file', { directory: '' });

test.before((context) => {
  context.directory = mkdtempSync(join(tmpdir(), 'gossip-check-'));
});
test.after((context) => {
  rmSync(context.directory, { recursive: true });
});

/** Returns a strategy with these statements at the top of the file, and at the beginning of weigh. */
function strategy(before: string, inWeigh = ''): string {
  return `${before}
export default {
  summary: 'all alike', parameters: {}, measures: [],
  weigh(view, parameters, out) { ${inWeigh}; out.fill(1, 0, view.degree); },
};
`;
}

/** A time limit that must not be reached, in seconds. */
const PATIENT = 120;

const GOOD = {
  plain: strategy(''),
  'with a timer that ends': strategy('setTimeout(() => {}, 10);'),
  'with an await that ends': strategy('await new Promise((done) => setTimeout(done, 10));'),
};

const FULL = 'const all = []; while (true) all.push(new Array(1e6).fill(0))';
type Wrong = [source: string, message: RegExp];

/** Code that a file must not contain, and the error message. */
const WRONG: Wrong[] = [
  [strategy('process.exit(0);'), /exits the process while being loaded: remove process\.exit/],
  [strategy('', 'process.exit(0)'), /exits the process while running weigh: remove process\.exit/],
  [strategy('throw new Error("no luck");'), /cannot be loaded: Error: no luck/],
  [strategy('setTimeout(() => { throw new Error("late"); });'), /throws outside of weigh: late/],
  // On a busy machine, the time limit may be reached first.
  [strategy('', FULL), /(more|less) than \d+ MB|still in weigh/],
];

/** Cases that take seconds but no CPU time. */
const IDLE: Wrong = [strategy('setInterval(() => {}, 1000);'), /keeps the process alive/];
// Node detects that the await can never settle; Deno waits.
const UNSETTLED: Wrong = [
  strategy('await new Promise(() => {});'),
  /remove the top-level await|has not finished loading after/,
];

/** Cases that use a full core each until the time limit. */
const STUCK_SECONDS = 1;
const STUCK: Wrong[] = [
  [strategy('while (true);'), /has not finished loading after \d+ s: look for an endless loop/],
  [strategy('', 'while (true)'), /is still running weigh after \d+ s: look for an endless loop/],
];

test('returns no findings for a valid strategy, and stops its thread', async ({ directory }) => {
  for (const [name, source] of Object.entries(GOOD)) {
    const file = join(directory, `${name}.js`);
    writeFileSync(file, source);
    assert.equal((await checkStrategyFile(file, PATIENT)).findings, [], name);
  }
});

test('takes a limit that is longer than any timer', async ({ directory }) => {
  const file = join(directory, 'unlimited.js');
  writeFileSync(file, GOOD['with an await that ends']);
  assert.equal((await checkStrategyFile(file, Number.POSITIVE_INFINITY)).findings, []);
});

test('returns the findings of the thread', async ({ directory }) => {
  const file = join(directory, 'negative.js');
  writeFileSync(file, strategy('', 'return void out.fill(-1, 0, view.degree)'));
  const { findings } = await checkStrategyFile(file, PATIENT);
  assert.equal(
    findings.map(({ check }) => check),
    ['weights not negative'],
  );
});

test('time without a core does not count toward the limit', async ({ directory }) => {
  // A suspended thread looks like one that waits for a core.
  const suspend =
    'if (calls++ === 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2500)';
  const file = join(directory, 'starved.js');
  writeFileSync(file, strategy('let calls = 0;', suspend));
  assert.equal((await checkStrategyFile(file, 2)).findings, []);
});

slow(test)('the limit applies to each case of a timed protocol', async ({ directory }) => {
  const flood = new URL('../model/protocols/builtin/flood.ts', import.meta.url);
  const file = join(directory, 'costly.js');
  // The five cases publish five items each, so together they exceed the limit.
  writeFileSync(
    file,
    `import flood from '${flood}';
const { now } = Date;
export default {
  ...flood,
  publish(node, item) {
    for (const end = now() + 120; now() < end; );
    flood.publish(node, item);
  },
};`,
  );
  assert.equal(await checkProtocolFile(file, 2), []);
});

// Keep this last: on Deno, a terminated thread stays in its endless loop, and uses CPU time of this process.
slow(test)('rejects code that exits, blocks or outlives the check', async ({ directory }) => {
  const refused = async ([source, expected]: Wrong, index: number, seconds?: number) => {
    const file = join(directory, `wrong_${index}.js`);
    writeFileSync(file, source);
    let error = await checkStrategyFile(file, seconds).catch((error) => error);
    // A slow machine may reach a short limit before the file is loaded and weigh is called.
    for (let more = 2; seconds === STUCK_SECONDS && more < PATIENT; more *= 2) {
      if (expected.test(error.message)) break;
      error = await checkStrategyFile(file, more).catch((error) => error);
    }
    assert.instance(error, GossipError, source);
    assert.is(error.code, 'input');
    assert.ok(error.message.startsWith(file), error.message);
    assert.match(error.message, expected);
  };
  const last = WRONG.length + STUCK.length;
  const idle = Promise.all([refused(IDLE, last, PATIENT), refused(UNSETTLED, last + 1)]);
  // One after the other, so that a busy machine does not reach the time limit.
  for (const [index, wrong] of WRONG.entries()) await refused(wrong, index, PATIENT);
  await Promise.all(
    STUCK.map((wrong, index) => refused(wrong, WRONG.length + index, STUCK_SECONDS)),
  );
  await idle;
});

test.run();
