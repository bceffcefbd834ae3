// node e2e/kubernetes/metrics.ts [RUNS]: checks /metrics of everything that Prometheus scrapes on the cluster that
// KUBECONFIG names, while Simulations are run. With RUNS, such as 5000, also runs a sweep with and without scraping
// every 5 s, and prints the durations.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { documented, exposed } from '../../src/server/telemetry/exposed.fixture.ts';
import { podsOf } from '../../testing/kubernetes/faults.ts';
import {
  apply,
  ended,
  notComplete,
  PATIENCE,
  read,
  remove,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import {
  COMPONENTS,
  type Component,
  type Scrape,
  withScraper,
} from '../../testing/kubernetes/scrape.ts';
import { check, exitCode } from '../../testing/report.ts';

const runs = Number(process.argv[2] ?? 0);
const KARATE = 'examples/karate.yaml';
const club = { name: 'karate' };
const DOCS = readFileSync('docs/operate/kubernetes/operate.md', 'utf8');
/** Time limit of a sweep, in seconds. */
const RUN_TIMEOUT = 1200;
const INTERVAL = 5;

apply(KARATE);
await check('/metrics of operator, page, runner and worker: 200, the documented names', () =>
  withScraper(async (scrape) => {
    // The number of runs is so large that they are executed until the Simulation is deleted.
    const repetitions = 20_000;
    apply(
      simulationOf('scraped-hosts', club, { repetitions, deployment: 'hosts', nodesPerHost: 17 }),
      simulationOf('scraped-workers', club, { repetitions, deployment: 'memory' }),
    );
    const wrong: string[] = [];
    const missing = new Set<Component>(COMPONENTS);
    await until(`all are scraped, but for ${[...missing]}`, PATIENCE, async () => {
      for (const answer of await scrape([...missing])) {
        if (answer.status === 0) continue;
        missing.delete(answer.component);
        wrong.push(...undocumented(answer));
      }
      return missing.size === 0;
    });
    await remove('scraped-hosts', 'scraped-workers');
    return wrong;
  }),
);

if (runs > 0) {
  await check(`${runs} runs scraped every ${INTERVAL} s: no crash`, async () => {
    const seconds = { unscraped: Infinity, scraped: Infinity };
    const wrong: string[] = [];
    // Measures each twice, alternately, because other programs may use the machine too.
    for (const how of ['unscraped', 'scraped', 'unscraped', 'scraped'] as const) {
      const sweep = await swept(how === 'scraped');
      console.log(`      ${how}: ${sweep.seconds.toFixed(1)} s, ${sweep.scrapes} scrapes`);
      wrong.push(...sweep.wrong);
      seconds[how] = Math.min(seconds[how], sweep.seconds);
    }
    const ratio = seconds.scraped / seconds.unscraped;
    console.log(`      ${ratio.toFixed(2)} times the time`);
    return wrong;
  });
}
process.exitCode = exitCode();

/** Returns the problems of a response. */
function undocumented({ component, status, text }: Scrape): string[] {
  if (status !== 200) return [`${component}: ${status} ${text.slice(0, 200)}`];
  const names = [...exposed(text).keys()].filter((name) => name.startsWith('gossip_'));
  const expected = [...documented(DOCS, component === 'worker' ? 'runner' : component).keys()];
  const same = names.length > 0 && `${names.sort()}` === `${expected.sort()}`;
  return same ? [] : [`${component} has ${names}, and docs name ${expected}`];
}

/** Executes a sweep with one worker, and returns the time from its first run to its end. */
async function swept(isScraped: boolean) {
  const name = 'scraped-sweep';
  apply(simulationOf(name, club, { deployment: 'memory', repetitions: runs }));
  const begin = performance.now();
  const done = new AbortController();
  const scraping = isScraped ? scrapeUntil(done.signal) : Promise.resolve([]);
  const simulation = await ended(name, RUN_TIMEOUT);
  const seconds = (performance.now() - begin) / 1000;
  done.abort();
  const answers = await scraping;
  const wrong = notComplete(simulation);
  wrong.push(...answers.flatMap(undocumented));
  const { items } = read<{ items: object[] }>('get', 'pods', '-l', podsOf(name, 'worker'));
  if (items.length !== 1) wrong.push(`it took ${items.length} workers`);
  await remove(name);
  return { seconds, scrapes: answers.length, wrong };
}

function scrapeUntil(signal: AbortSignal): Promise<Scrape[]> {
  return withScraper(async (scrape) => {
    const answers: Scrape[] = [];
    while (!signal.aborted) {
      answers.push(...(await scrape(COMPONENTS)).filter(({ status }) => status !== 0));
      await sleep(INTERVAL * 1000, undefined, { signal }).catch(() => {});
    }
    return answers;
  });
}
