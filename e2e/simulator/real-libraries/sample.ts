// node e2e/simulator/real-libraries/sample.ts: runs some of the cases of check.ts. They must meet their tolerances, and give exactly
// the numbers in comparison/README.md and its CSV files.
import { readFileSync } from 'node:fs';
import { check, exitCode } from '../../../testing/report.ts';
import { compareCassandra, compareChitchat } from './chitchat.ts';
import { compareGossipsub } from './gossipsub.ts';
import { compareHyparview, iroh } from './hyparview.ts';
import { compareIroh, LISTED } from './iroh.ts';
import type { Section } from './simulate.ts';
import { compareStreams } from './streams.ts';
import { compareSwim } from './swim.ts';
import { compareTcp } from './tcp.ts';

await check('single messages over TCP, all cases', async () => checkWhole(compareTcp()));
await check('steady streams over TCP and QUIC, all cases', async () =>
  checkWhole(compareStreams()),
);
await check('gossipsub and flooding, one case in 4', async () => checkCases(compareGossipsub(4)));
await check('SWIM, one case in 8', async () => checkCases(await compareSwim(8)));
await check("Plumtree on HyParView, iroh-gossip's bounds", async () =>
  checkWhole(compareHyparview([iroh])),
);
await check(`iroh-gossip, one case in ${LISTED}`, async () => checkCases(compareIroh(LISTED)));
await check('chitchat, one case in 5', async () => checkCases(compareChitchat(5)));
await check('three Cassandra nodes', async () => checkWhole(compareCassandra()));
process.exitCode = exitCode();

/** Checks the single cases of a section. Unlike its summary, they do not depend on the cases that were left out. */
function checkCases({ misses, csv }: Section): string[] {
  return [...misses, ...(csv ? findMissing(csv.file, csv.text.split('\n')) : [])];
}

/** Checks the tables on the page too. */
function checkWhole(section: Section): string[] {
  const rows = section.text.match(/^\|.*/gm)!;
  return [
    ...checkCases(section),
    ...findMissing('e2e/simulator/real-libraries/comparison/README.md', rows),
  ];
}

function findMissing(file: string, lines: readonly string[]): string[] {
  const stored = new Set(readFileSync(file, 'utf8').split('\n'));
  return lines
    .filter((line) => !stored.has(line))
    .map(
      (line) => `${file} lacks "${line}": run node e2e/simulator/real-libraries/check.ts --update`,
    );
}
