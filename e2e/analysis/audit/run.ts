/**
 * Audits verdicts: draws seeded requests, and tests relations between their answers. Run it from the repository's root.
 *
 *   --requests N     for each relation, the number of requests that Gossip must accept
 *   --first N        the number of the first request, which is also its seed
 *   --relations A,B  default: all but `confidence` and `winners`, which are slow
 *   --checkout DIR   audit another checkout, which has its packages installed
 *   --coverage       fail if a setting, fault or protocol was in no accepted request
 *   --verbose        print every command and refusal
 */

import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { inFolder } from '../../../src/apps/cli/command.fixture.ts';
import { type Cli, createClient, Refusal } from './client.ts';
import { listUnknown, listUnused } from './coverage.ts';
import { createRandom } from './random.ts';
import { agreement } from './relations/agreement.ts';
import { badEnd } from './relations/bad-end.ts';
import { confidence } from './relations/confidence.ts';
import { endState } from './relations/end-state.ts';
import { epidemics } from './relations/epidemics.ts';
import { fixes } from './relations/fixes.ts';
import { briefHeadlines, namedRows } from './relations/headlines.ts';
import { lastFault } from './relations/last-fault.ts';
import { matching } from './relations/matching.ts';
import { recount } from './relations/recount.ts';
import type { Relation } from './relations/relation.ts';
import { reliable } from './relations/reliable.ts';
import { rows } from './relations/rows.ts';
import { silent } from './relations/silent.ts';
import { winners } from './relations/winners.ts';
import type { Request } from './request.ts';

const FAST = {
  silent,
  'last-fault': lastFault,
  reliable,
  agreement,
  rows,
  fixes,
  'bad-end': badEnd,
  matching,
  'end-state': endState,
  recount,
  epidemics,
  'named-rows': namedRows,
  'brief-headlines': briefHeadlines,
};
const RELATIONS: Readonly<Record<string, Relation>> = { ...FAST, confidence, winners };
/** Ends the drawing if Gossip refuses nearly everything. */
const MAX_DRAWS_PER_REQUEST = 10;

const { values: options } = parseArgs({
  options: {
    requests: { type: 'string', default: '100' },
    first: { type: 'string', default: '1' },
    relations: { type: 'string', default: Object.keys(FAST).join() },
    checkout: { type: 'string', default: '.' },
    coverage: { type: 'boolean' },
    verbose: { type: 'boolean' },
  },
});
const entry = pathToFileURL(resolve(options.checkout, 'src/apps/cli/command.fixture.ts'));
const cli: Cli = (await import(entry.href)).gossip;
const accepted: Request[] = [];

function report(isOk: boolean, ...lines: string[]): void {
  console.log(`${isOk ? 'ok  ' : 'FAIL'} ${lines.join('\n       ')}`);
  if (!isOk) process.exitCode = 1;
}

async function testRequest(name: string, number: number, folder: string) {
  const client = createClient(cli, folder);
  try {
    return (await RELATIONS[name].test(client, createRandom(name, number))) ? 'held' : 'idle';
  } catch (error) {
    if (error instanceof Refusal) {
      if (options.verbose) console.log(`refused: ${error.message}`);
      return 'refused';
    }
    const firstAndLast = new Set([client.commands[0], client.commands.at(-1)!]);
    const repeat = `node e2e/analysis/audit/run.ts --checkout ${options.checkout} --relations ${name} --first ${number} --requests 1`;
    report(false, `${name}: ${(error as Error).message}`, ...firstAndLast, repeat);
    return 'broke';
  } finally {
    accepted.push(...client.accepted);
    if (options.verbose) console.log(client.commands.join('\n'));
  }
}

async function testRelation(name: string): Promise<void> {
  assert(name in RELATIONS, `the relations are ${Object.keys(RELATIONS).join(', ')}`);
  const wanted = Number(options.requests);
  const counts = { held: 0, broke: 0, idle: 0, refused: 0 };
  const start = performance.now();
  let drawn = 0;
  while (drawn - counts.refused < wanted && drawn < MAX_DRAWS_PER_REQUEST * wanted) {
    const number = Number(options.first) + drawn++;
    counts[await inFolder({}, (folder) => testRequest(name, number, folder))]++;
  }
  const { held, broke, idle, refused } = counts;
  const seconds = Math.round((performance.now() - start) / 1000);
  report(
    held > 0 && held + idle === wanted,
    `${RELATIONS[name].claim}: ${held} requests bear it out, ${broke} break it, ${idle} do not test it, ${refused} are refused (${seconds} s)`,
  );
}

const unknown = listUnknown();
assert(
  unknown.length === 0,
  `add ${unknown.join(', ')} to settings.ts or faults.ts in e2e/analysis/audit`,
);
for (const name of options.relations.split(',')) await testRelation(name);
if (options.coverage) {
  const unused = listUnused(accepted);
  report(
    unused.length === 0,
    `settings, faults and protocols that never ran: ${unused.join(', ') || 'none'}`,
  );
}
