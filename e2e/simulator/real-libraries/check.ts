// node e2e/simulator/real-libraries/check.ts: runs what was measured of real libraries. Fails if a number misses its tolerance, or
// if comparison/README.md or its CSV files have other numbers. With --update, writes them.

import { readFileSync, writeFileSync } from 'node:fs';
import { compareCassandra, compareChitchat } from './chitchat.ts';
import { compareGossipsub } from './gossipsub.ts';
import { compareHyparview } from './hyparview.ts';
import { compareIroh } from './iroh.ts';
import { compareOneLink, compareWaku } from './large-items.ts';
import { compareLifeguard } from './lifeguard.ts';
import { compareStreams } from './streams.ts';
import { compareSwim } from './swim.ts';
import { compareTcp } from './tcp.ts';

const PAGE = 'e2e/simulator/real-libraries/comparison/README.md';
const COMMAND = 'node e2e/simulator/real-libraries/check.ts';

const sections = [
  compareTcp(),
  compareStreams(),
  compareGossipsub(),
  compareOneLink(),
  compareWaku(),
  compareIroh(),
  compareHyparview(),
  await compareSwim(),
  await compareLifeguard(),
  compareChitchat(),
  compareCassandra(),
];
const page = `# How close to the real libraries

This page compares Gossip's timed models with measurements of real implementations. [Validation](../../../../docs/project/validation.md) gives an
overview, and lists what was not compared.

The [timed protocols](../../../../docs/reference/protocols.md#timed-protocols) are written from specifications and from the sources of libraries. No
constant is fitted to the numbers below. Where a rule was chosen after measuring, its section says so.

\`${COMMAND}\` runs all cases in about half an hour, and fails if they miss their tolerances.
With \`--update\`, it writes this page and the CSV files of single cases that it links to. In those files, \`real\` is the measured value
and \`gossip\` the simulated one. [\`e2e/simulator/real-libraries\`](../README.md) has the measurements, and explains the columns
that describe a case.

${sections.map(({ text }) => text).join('\n')}`;

const problems = sections.flatMap(({ misses }) => misses);
const files = [{ file: PAGE, text: page }, ...sections.flatMap(({ csv }) => csv ?? [])];
for (const { file, text } of files) {
  if (process.argv.includes('--update')) writeFileSync(file, text);
  else if (readFileSync(file, 'utf8') !== text)
    problems.push(`${file} is stale: run ${COMMAND} --update`);
}
for (const problem of problems) console.error(problem);
process.exitCode = problems.length === 0 ? 0 : 1;
