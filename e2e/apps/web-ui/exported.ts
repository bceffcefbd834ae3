// node e2e/apps/web-ui/exported.ts: checks that `gossip page export` writes a page that Chromium opens from disk, without a
// network. The runs on the page must be the same as those that `gossip run` stored, and the exchanges must lead from
// each round to the next. The page must send no requests, print nothing to the console, and show names with markup as
// text. Needs Chromium on PATH, and the built page or vite.
import * as assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Client } from '@connectrpc/connect';
import type { Page } from 'playwright-core';
import type { SimulationService } from '../../../src/base/gen/gossip/v1/simulation_pb.ts';
import { launchChromium } from '../../../testing/chromium.ts';
import { ringGraphml } from './ring-graphml.ts';

interface Stored {
  readonly place: { folder: string; graph: string; execution: number; run: number };
  /** Values by round from the start, and by node. */
  readonly values: readonly (readonly number[])[];
  readonly exchanges: number;
  readonly isSynchronous: boolean;
}

/** An exchange: its nodes, and the values of initiator and partner before and after it. */
interface Exchange {
  readonly nodes: readonly [initiator: number, partner: number];
  readonly before: readonly [initiator: number, partner: number];
  readonly after: readonly [initiator: number, partner: number];
}

/** A run as the page plays it. */
interface Simulated {
  readonly values: readonly (readonly number[])[];
  /** Exchanges by round, from 1. */
  readonly exchanges: readonly (readonly Exchange[])[];
  /** The message that there is no further round. */
  readonly end: string;
}

/** Time limit for the whole check, in milliseconds. */
const DEADLINE = 1_800_000;
/** Names of nodes that would have an effect if they were interpreted as markup, as a script or as a line of one. */
const HOSTILE = [
  '</script><script>document.title = "broken"</script>',
  '<!--<script>',
  '<img src=x onerror="document.title = \'broken\'">',
  '\u2028document.title = "broken"\u2029',
  "']]>&quot;\\",
];

setTimeout(() => {
  console.error(`not finished after ${DEADLINE} ms`);
  process.exit(1);
}, DEADLINE).unref();

const folder = await mkdtemp(join(tmpdir(), 'gossip-export-'));
const results = join(folder, 'results');
const file = join(folder, 'lecture page.html');
const browser = await launchChromium();
try {
  await writeFile(join(folder, 'hostile.graphml'), ringGraphml(HOSTILE));
  await storeRuns();
  await gossip('page', 'export', results, '--output', file);

  const context = await browser.newContext({ offline: true });
  const page = await context.newPage();
  const said: string[] = [];
  const requests: string[] = [];
  page.on('console', (message) => said.push(message.text()));
  page.on('pageerror', (error) => said.push(String(error)));
  page.on('request', (request) => requests.push(request.url()));
  const url = pathToFileURL(file).href;
  await page.goto(url);
  await page.getByRole('link', { name: 'plain-default' }).waitFor();
  console.log('ok    the page opens from disk');

  const stored = await storedRuns();
  assert.equal(stored.length, 32);
  for (const run of stored) {
    const { place, values } = run;
    const simulated = await simulateIn(page, run);
    const what = JSON.stringify(place);
    assert.deepEqual(simulated.values, values, what);
    for (const [index, exchanges] of simulated.exchanges.entries()) {
      leadsTo(run, exchanges, values[index], values[index + 1]);
    }
    assert.equal(simulated.exchanges.flat().length, run.exchanges, what);
    assert.match(simulated.end, new RegExp(`the run ended after round ${values.length - 1}`), what);
  }
  console.log(
    `ok    ${stored.length} runs on the page are the same as the stored ones, exchange by exchange`,
  );

  const { place } = stored.find(({ place }) => place.graph === 'hostile')!;
  for (const [node, name] of HOSTILE.entries()) {
    const { folder: simulation, graph } = place;
    const query = new URLSearchParams({ simulation, graph, node: `${node}` });
    await page.goto(`${url}#/run?${query}`);
    await page.getByText(name, { exact: false }).first().waitFor({ state: 'attached' });
    assert.doesNotMatch(await page.title(), /broken/);
  }
  assert.equal(await page.locator('script').count(), 3);
  console.log(`ok    ${HOSTILE.length} names with markup are shown as text`);

  for (const view of ['simulations', 'compare', 'start', 'hosts']) {
    await page.goto(`${url}#/${view}`);
    await page.getByRole('heading', { level: 1 }).waitFor();
  }
  assert.deepEqual(
    requests.filter((request) => !request.startsWith('data:') && !request.startsWith('blob:')),
    requests.filter((request) => request.split('#')[0] === url),
  );
  // A message of machines without a graphics card when a picture is read back.
  assert.deepEqual(
    said.filter((text) => !text.includes('GL Driver Message')),
    [],
  );
  console.log('ok    every view opens without requests and without console messages');
} finally {
  await browser.close();
  await rm(folder, { recursive: true });
}

async function gossip(...args: string[]): Promise<void> {
  await promisify(execFile)(process.execPath, ['bin/gossip.js', ...args]);
}

/** Runs of every schedule, memory, aggregate and learning strategy that affects how they are played. */
async function storeRuns(): Promise<void> {
  const all = ['--seed', '7', '--repetitions', '2', '--history', 'rounds', '--results', results];
  const karate = ['examples/karate.yaml', ...all];
  await gossip('run', ...karate, '--algorithm', 'default', '--name', 'plain');
  await gossip('run', ...karate, '--algorithm', 'betweenness_weighted', '--name', 'weighted');
  for (const schedule of ['shuffled', 'random', 'synchronous']) {
    const mean = ['--aggregate', 'mean', '--schedule', schedule];
    await gossip('run', ...karate, ...mean, '--algorithm', 'default', '--name', schedule);
  }
  for (const memory of ['memory', 'complex_memory']) {
    const algorithm = ['--algorithm', `community_probabilities_${memory}`, '--name', 'remembering'];
    await gossip('run', ...karate, ...algorithm, '--schedule', 'random');
  }
  const learners =
    'overdue,overdue_reach,overdue_betweenness,timetable,untold,untold_betweenness,community_label_propagation';
  await gossip('run', ...karate, '--algorithm', learners, '--name', 'learning');
  const running = '--algorithm untold --running-for 20 --crash 0.1@1 --name running'.split(' ');
  await gossip('run', ...karate, ...running);
  await gossip('run', join(folder, 'hostile.graphml'), ...all, '--algorithm', 'default');
}

/** Returns the runs that `gossip run` has stored. */
async function storedRuns(): Promise<Stored[]> {
  const runs: Stored[] = [];
  const read = async (...path: string[]) =>
    JSON.parse(await readFile(join(results, ...path), 'utf8'));
  for (const folder of await readdir(results)) {
    const { simulation, graphs, spec, schedule } = await read(folder, 'manifest.json');
    const isSynchronous = schedule === 'synchronous';
    for (let run = 1; run <= spec.repetitions; run++) {
      const [graph] = graphs.map(({ name }: { name: string }) => name);
      const path = [graph, `run-${run}`, simulation].join('/');
      const rounds = await read(folder, `${path}_node_value_history.json`);
      const { exchanges } = await read(folder, '_gossip', `${path}_run.json`);
      runs.push({
        place: { folder, graph, execution: 1, run },
        values: rounds.map(({ nodes }: { nodes: Record<string, number> }) => Object.values(nodes)),
        exchanges,
        isSynchronous,
      });
    }
  }
  return runs;
}

/** Returns a run from the page, with the same calls as its views. */
function simulateIn(page: Page, { place, values }: Stored): Promise<Simulated> {
  return page.evaluate(
    async ({ place, last }) => {
      const { gossip } = globalThis as unknown as { gossip: Client<typeof SimulationService> };
      const simulated = { values: [] as number[][], exchanges: [] as Exchange[][], end: '' };
      for (let round = 0; round <= last; round++) {
        simulated.values.push((await gossip.getValues({ place, round })).values);
        if (round === 0) continue;
        const seen = await gossip.getExchanges({ place, round });
        const exchanges = seen.initiators.map(
          (initiator, turn): Exchange => ({
            nodes: [initiator, seen.partners[turn]],
            before: [seen.initiatorsBefore[turn], seen.partnersBefore[turn]],
            after: [seen.initiatorsAfter[turn], seen.partnersAfter[turn]],
          }),
        );
        simulated.exchanges.push(exchanges);
      }
      simulated.end = await gossip.getValues({ place, round: last + 1 }).then(
        () => 'it goes on',
        (error) => error.message,
      );
      return simulated;
    },
    { place, last: values.length - 1 },
  );
}

/** Checks that these exchanges lead from the values before a round to those after it. */
function leadsTo(
  { place, isSynchronous }: Stored,
  exchanges: readonly Exchange[],
  start: readonly number[],
  end: readonly number[],
): void {
  const now = [...start];
  for (const { nodes, before, after } of exchanges) {
    for (const side of [0, 1]) {
      const node = nodes[side];
      assert.equal(before[side], isSynchronous ? start[node] : now[node]);
      if (isSynchronous) assert.equal(after[side], end[node]);
      now[node] = after[side];
    }
  }
  assert.deepEqual(now, end, JSON.stringify(place));
}
