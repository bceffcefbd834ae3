/**
 * node scripts/studies/write.ts [--check] [--results FOLDER] [NAME…]: runs the studies in examples/studies, or the named
 * ones. For each, it writes a figure to the folder figures, and the answer between <!-- NAME --> and <!-- /NAME --> in its page.
 * --check writes nothing, and exits with 1 if an answer or a figure is stale. --results keeps the runs, and uses those that are there.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { markdownText } from '../../src/analysis/answer/markdown.ts';
import { type Claim, testClaims } from './claims.ts';
import { type Answered, describeFigure, studyFigure } from './figure.ts';
import { ANSWERS } from './membership.ts';
import { answerOverdue } from './overdue.ts';
import { answerRunningClusters } from './running-clusters.ts';

const STUDIES = 'examples/studies';
const CLAIMS = 'scripts/studies/published.json';
/** Bytes of a comparison as JSON. */
const LARGEST = 2 ** 28;
/** The studies that are answered by tables. */
const TABLES: Readonly<Record<string, typeof answerOverdue>> = {
  overdue: answerOverdue,
  'running-clusters': answerRunningClusters,
};

const { values, positionals } = parseArgs({
  options: { check: { type: 'boolean', default: false }, results: { type: 'string' } },
  allowPositionals: true,
});
const published: Readonly<Record<string, readonly Claim[]>> = JSON.parse(
  await readFile(CLAIMS, 'utf8'),
);
// The files in a subfolder are parts of the study with its name.
const all = (await readdir(STUDIES)).flatMap((file) => file.match(/^.+(?=\.yaml$)/) ?? []);
const results = values.results ?? (await mkdtemp(join(tmpdir(), 'gossip-studies-')));
try {
  for (const name of positionals.length > 0 ? positionals : all) await writeStudy(name);
} finally {
  if (values.results === undefined) await rm(results, { recursive: true });
}

async function writeStudy(name: string): Promise<void> {
  const page = name === 'rollout' ? 'docs/guides/rollouts.md' : `${STUDIES}/README.md`;
  const figure = `${STUDIES}/figures/${name}.svg`;
  const answered = await simulate(name);
  // Beside tables of speed-ups, the figure shows those, even if a list of faults makes a trend.
  const comparison = Object.hasOwn(TABLES, name) ? { ...answered, trend: undefined } : answered;
  const sentences = Object.hasOwn(ANSWERS, name)
    ? await ANSWERS[name](comparison, (outcome) => simulate(name, '--outcome', outcome))
    : [markdownText(summarize(comparison.answer).join(' '))];
  const image = `![${describeFigure(comparison)}](${posix.relative(posix.dirname(page), figure)})`;
  const blocks = Object.hasOwn(TABLES, name)
    ? [image, ...(await TABLES[name](comparison, simulate))]
    : [sentences.join('\n'), image, ...testClaims(published[name] ?? [], comparison)];
  const text = await readFile(page, 'utf8');
  const open = `<!-- ${name} -->`;
  const close = `<!-- /${name} -->`;
  const from = text.indexOf(open);
  const to = text.indexOf(close);
  assert(from >= 0 && to > from, `${page} lacks ${open} and ${close}`);
  await keep(name, page, [text.slice(0, from) + open, ...blocks, text.slice(to)].join('\n\n'));
  await keep(name, figure, studyFigure(comparison));
}

/** The page shows no notes, so it adds the winner's cost, or the choice in each case, if the headline had no room. */
function summarize({ headline, notes }: Answered['answer']): string[] {
  const further = notes.filter(
    ({ id, level }) => ['knowledge', 'each-case'].includes(id) && level !== 'explanation',
  );
  return [...headline, ...further.map(({ text }) => text)].slice(0, 2);
}

async function simulate(name: string, ...question: string[]): Promise<Answered> {
  const flags = ['--results', results, '--no-exit-code', '--format', 'json', ...question];
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['bin/gossip.js', 'study', `${STUDIES}/${name}.yaml`, ...flags],
    { maxBuffer: LARGEST },
  );
  return JSON.parse(stdout);
}

async function keep(name: string, file: string, text: string): Promise<void> {
  if (!values.check) return writeFile(file, text);
  const before = await readFile(file, 'utf8').catch(() => '');
  if (before === text) return;
  console.error(`${file} is stale: run node scripts/studies/write.ts ${name}`);
  process.exitCode = 1;
}
