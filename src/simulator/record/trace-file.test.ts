import { createHash } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/index.ts';
import { createFactList, FACT, FACTS, type TraceHead } from '../engine/live/trace.ts';
import { MAX_LIVE_HOSTS, MAX_TIME_MICROS } from '../model/time/settings.ts';
import { readTraceFile, traceFile } from './trace-file.ts';

const RUN = { folder: 'sim-0123abcd', graph: 'ring', execution: 1, run: 2 };

function headOf(count: number, latency = 250): TraceHead {
  const hosts = Array.from({ length: count }, (_, at) => ({
    first: 5 * at,
    end: 5 * at + 5,
    offset: 7 - 20 * at,
    latencies: Array(count).fill(latency),
    lateness: { timers: 9, p99: 300, max: 412 },
  }));
  return { hosts, clockUncertainty: 80 };
}

function fileOf(facts: readonly number[][], head = headOf(2)): Uint8Array {
  const list = createFactList();
  for (const fact of facts) list.add(...(fact as Parameters<typeof list.add>));
  return traceFile({ ...head, facts: list.take() }, RUN);
}

async function read(bytes: Uint8Array, run = RUN) {
  const list = createFactList();
  const head = await readTraceFile(bytes, 'FILE', run, list);
  return { head, numbers: list.take().flatMap((piece) => [...piece]) };
}

async function refusal(bytes: Uint8Array, run = RUN): Promise<string> {
  const error = await read(bytes, run).catch((error) => error);
  assert.instance(error, GossipError);
  assert.is(error.code, 'input');
  return error.message;
}

const FILE = fileOf([
  [0, FACT.stream, 3, 4, 0, 215],
  [20_100, FACT.deliver, 4, 3, 0, 0],
]);
const TEXT = gunzipSync(FILE).toString();

/** Returns the file with a change, and the hash that goes with it. */
function rehashed(from: string | RegExp, to: string): Uint8Array {
  const text = TEXT.replace(/# sha256 .*\n/, '').replace(from, to);
  return gzipSync(`${text}# sha256 ${createHash('sha256').update(text).digest('hex')}\n`);
}

test('reads back every fact exactly, whatever its amount', async () => {
  const index = fc.integer({ min: 0, max: 2 ** 32 - 1 });
  const odd = [Number.NaN, Infinity, -Infinity, -0, 1e-300, 5e-324, -1.2345678901234567e-6];
  const fact = fc.tuple(
    fc.integer({ min: 0, max: 2 * MAX_TIME_MICROS }),
    fc.nat(FACTS.length - 1),
    index,
    index,
    index,
    fc.oneof(fc.double(), fc.constantFrom(...odd)),
  );
  const property = fc.asyncProperty(fc.array(fact, { maxLength: 30 }), async (facts) => {
    const { head, numbers } = await read(fileOf(facts));
    assert.equal(head, headOf(2));
    assert.is(numbers.length, facts.flat().length);
    return facts.flat().every((number, at) => Object.is(number, numbers[at]));
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

test('reads the longest head and lines that cross the pieces of gzip', async () => {
  const facts = Array.from({ length: 20_000 }, (_, at) => [at, FACT.change, at % 7, 0, 0, at / 7]);
  const head = headOf(MAX_LIVE_HOSTS, MAX_TIME_MICROS);
  assert.equal(await read(fileOf(facts, head)), { head, numbers: facts.flat() });
});

test('refuses a file that was changed or cut short', async () => {
  const cases: [Uint8Array, RegExp][] = [
    [gzipSync(TEXT.replace('20100', '20101')), /line 5: .* so the file has been changed$/],
    [gzipSync(TEXT.replace('[250,', '[251,')), /line 5: .* so the file has been changed$/],
    [gzipSync(TEXT.replace(/^20100.*\n/m, '')), /line 4: .* so the file has been changed$/],
    [gzipSync(TEXT + TEXT), /line 6: nothing may follow the hash$/],
    [gzipSync(`${TEXT}1`), /line 6: nothing may follow the hash$/],
    [Buffer.from(TEXT), /^FILE is not a valid trace: gzip: /],
  ];
  for (const [bytes, expected] of cases) assert.match(await refusal(bytes), expected);
  for (let end = 0; end < TEXT.length; end += 7) {
    assert.match(await refusal(gzipSync(TEXT.slice(0, end))), /so it is incomplete$/);
  }
  for (let end = 0; end < FILE.length - 8; end += 7) {
    assert.match(await refusal(FILE.subarray(0, end)), /^FILE is not a valid trace: /);
  }
});

test('refuses the trace of another run', async () => {
  for (const other of [{ run: 1 }, { execution: 2 }, { graph: 'star' }, { folder: 'sim-1' }]) {
    assert.match(
      await refusal(FILE, { ...RUN, ...other }),
      /^FILE: expected the trace of run .*, found run 2 of execution 1 on ring in sim-0123abcd$/,
    );
  }
});

test('names the line that is invalid, also under a correct hash', async () => {
  assert.is((await read(rehashed(',215', ',216'))).numbers[5], 216);
  const cases: [string | RegExp, string, RegExp][] = [
    [
      /\n/g,
      '\r\n',
      /line 2: it must be time_us,fact,node,peer,detail,amount, followed by a line feed$/,
    ],
    [/^/, '\ufeff', /line 1: it must be # and a JSON object$/],
    ['"format":1', '"format":2', /line 1: format: /],
    ['"first":5', '"first":6', /line 1: hosts: the hosts must hold consecutive ranges of nodes/],
    ['[250,250]', '[250]', /line 1: hosts: .* one latency per host$/],
    ['[250,250]', '[250,-1]', /line 1: hosts\.0\.latencies\.1: /],
    [',215', `,${'1'.repeat(100)}`, /line 3: it has more than 96 bytes$/],
    ...[',', ', ', ',abc', ',0x10', ',215,1', ',215\r', ''].map((to): [string, string, RegExp] => [
      ...([',215', to] as const),
      /line 3: it must have the fields time_us,/,
    ]),
    ...['0,stream,,', '0,constructor,3,', '-1,stream,3,', 'Infinity,stream,3,', '\n'].map(
      (to): [string, string, RegExp] => [
        '0,stream,3,',
        to,
        /line 3: it must have the fields time_us,/,
      ],
    ),
  ];
  for (const [from, to, expected] of cases) {
    assert.match(await refusal(rehashed(from, to)), expected, to);
  }
});

test('refuses a small file that unpacks to 8 GiB at its first long line', async () => {
  const zeros = Array(8192).fill(gzipSync(Buffer.alloc(2 ** 20)));
  assert.match(await refusal(Buffer.concat(zeros)), /line 1: it has more than 1048576 bytes$/);
  const start = gzipSync(TEXT.replace(/# sha256 .*\n/, ''));
  assert.match(await refusal(Buffer.concat([start, ...zeros])), /line 5: it has more than 96/);
});

test.run();
