/**
 * node scripts/studies/write.ts [--check] [--results FOLDER] [NAME…]: runs the studies in examples/studies, or the named
 * ones, and writes a page and a figure for each to docs/appendix/studies. Those of membership are sections of other pages.
 * --check writes nothing, and exits with 1 if a file differs from what the program says now. --results keeps the runs, and
 * uses those that are there.
 */
import { execFile } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import type { Claim } from './claims.ts';
import { type Answered, studyFigure } from './figure.ts';
import { ANSWERS, pageFor, withAnswer } from './membership.ts';
import { pageOf } from './page.ts';

const STUDIES = 'examples/studies';
const PAGES = 'docs/appendix/studies';
const CLAIMS = 'scripts/studies/published.json';
/** Bytes of a comparison as JSON. */
const LARGEST = 2 ** 28;

const { values, positionals } = parseArgs({
  options: { check: { type: 'boolean', default: false }, results: { type: 'string' } },
  allowPositionals: true,
});
const published: Readonly<Record<string, readonly Claim[]>> = JSON.parse(
  await readFile(CLAIMS, 'utf8'),
);
const all = (await readdir(STUDIES)).map((file) => file.replace(/\.yaml$/, ''));
const results = values.results ?? (await mkdtemp(join(tmpdir(), 'gossip-studies-')));
try {
  for (const name of positionals.length > 0 ? positionals : all) {
    const comparison = await simulate(name);
    if (Object.hasOwn(ANSWERS, name)) {
      const answer = await ANSWERS[name](comparison, (outcome) =>
        simulate(name, '--outcome', outcome),
      );
      const page = await readFile(pageFor(name), 'utf8');
      await keep(pageFor(name), withAnswer(page, name, comparison, answer));
    } else {
      const yaml = await readFile(`${STUDIES}/${name}.yaml`, 'utf8');
      const claims = published[name] ?? [];
      await keep(`${PAGES}/${name}.md`, pageOf({ name, yaml, comparison, claims }));
    }
    await keep(`${PAGES}/${name}.svg`, studyFigure(comparison));
  }
} finally {
  if (values.results === undefined) await rm(results, { recursive: true });
}

async function simulate(name: string, ...question: string[]): Promise<Answered> {
  const flags = ['--results', results, '--format', 'json', ...question];
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['bin/gossip.js', 'study', `${STUDIES}/${name}.yaml`, ...flags],
    { maxBuffer: LARGEST },
  );
  return JSON.parse(stdout);
}

async function keep(file: string, text: string): Promise<void> {
  if (!values.check) return writeFile(file, text);
  const before = await readFile(file, 'utf8').catch(() => '');
  if (before === text) return;
  console.error(`${file} is old: node scripts/studies/write.ts writes it`);
  process.exitCode = 1;
}
