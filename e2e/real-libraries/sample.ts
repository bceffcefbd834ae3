// node e2e/real-libraries/sample.ts: runs some of the cases of check.ts. They must meet their tolerances, and give exactly
// the numbers in docs/appendix/real-libraries.md.
import { readFileSync } from 'node:fs';
import { check, exitCode } from '../../testing/report.ts';
import { compareCassandra, compareChitchat } from './chitchat.ts';
import { compareGossipsub } from './gossipsub.ts';
import { compareHyparview, iroh } from './hyparview.ts';
import { compareIroh, LISTED } from './iroh.ts';
import type { Section } from './simulate.ts';
import { compareStreams } from './streams.ts';
import { compareSwim } from './swim.ts';
import { compareTcp } from './tcp.ts';

const TABLE_ROWS = /^\|.*/gm;
/** The library's value and ours in a case. Unlike the summaries, they do not depend on the other cases. */
const PAIRS = /\| \**[\d,.]+ \/ [^|]+/g;
const page = readFileSync('docs/appendix/real-libraries.md', 'utf8');

await check('single messages over TCP, all cases', async () =>
  findProblems(compareTcp(), TABLE_ROWS),
);
await check('steady streams over TCP and QUIC, all cases', async () =>
  findProblems(compareStreams(), TABLE_ROWS),
);
await check('gossipsub and flooding, one case in 4', async () =>
  findProblems(compareGossipsub(4), PAIRS),
);
await check('SWIM, one case in 8', async () => findProblems(await compareSwim(8), PAIRS));
await check("Plumtree on HyParView, iroh-gossip's bounds", async () =>
  findProblems(compareHyparview([iroh]), TABLE_ROWS),
);
await check(`iroh-gossip, one case in ${LISTED}`, async () =>
  findProblems(compareIroh(LISTED), PAIRS),
);
await check('chitchat, one case in 5', async () => findProblems(compareChitchat(5), PAIRS));
await check('three Cassandra nodes', async () => findProblems(compareCassandra(), TABLE_ROWS));
process.exitCode = exitCode();

function findProblems({ text, misses }: Section, numbers: RegExp): string[] {
  const changed = text.match(numbers)!.filter((part) => !page.includes(part));
  return [
    ...misses,
    ...changed.map(
      (part) => `the page lacks "${part}": run node e2e/real-libraries/check.ts --update`,
    ),
  ];
}
