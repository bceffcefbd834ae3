import { readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { gossip, gossipAtTerminal, inFolder, type Said } from '../command.fixture.ts';
import { COMMANDS } from '../main.ts';

/** Control characters that change a terminal and its text, and a line that looks like a message of this program. */
const ORDERS = '\u001b]0;a\u0007\u001b[2J\u009b31m\u202e\u2066\rb\ngossip: forged';
/** Those that the label of a node may contain. */
const MARKS = '\u009b2J\u202e\u2066';

/** Fails if the output of a command has control characters. Returns whether it has escaped ones. */
function isShown(what: string, { stdout, stderr }: Said): boolean {
  const said = stdout + stderr;
  assert.not.match(said, /[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/u, what);
  // A cell of CSV may have several lines.
  assert.not.match(what.endsWith('csv') ? stderr : said, /^gossip: forged/m, what);
  return /\\u(001b|009b|202e)/.test(said);
}

const FILES = {
  [`in${MARKS}/friends${ORDERS}.txt`]: `ann${MARKS} bob 1\nbob cid 1\n`,
  [`in${MARKS}/resources.yaml`]: `apiVersion: gossip.io/v1
kind: Graph
metadata: {name: g, labels: {series: ${JSON.stringify(ORDERS)}}}
spec:
  adjacencyList: [0 1, 1 1]
  nodeLabels: ["a${MARKS}", b]
  graphType: ${JSON.stringify(ORDERS)}
---
apiVersion: gossip.io/v1
kind: Simulation
metadata: {name: s}
spec:
  graphSelector: {matchLabels: {series: ${JSON.stringify(ORDERS)}}}
  start: source
  source: "a${MARKS}"
  simulationProperties: {${JSON.stringify(ORDERS)}: ${JSON.stringify(ORDERS)}}
`,
  'strategies/odd.ts': `export default {
  summary: ${JSON.stringify(MARKS)}, parameters: {}, measures: [],
  weigh(view, parameters, out) { out.fill(1, 0, view.degree); },
};`,
  'wrong.yaml': `apiVersion: gossip.io/v1\nkind: Graph\nmetadata: {name: ${JSON.stringify(ORDERS)}}\nspec: {adjacencyList: ["0"]}`,
  'unknown.yaml': `apiVersion: gossip.io/v1\nkind: Graph\nmetadata: {name: g}\nspec: {${JSON.stringify(ORDERS)}: 1}`,
};

needs(test, 'POSIX')('escapes control characters in names from files and results', () =>
  inFolder(FILES, async (folder) => {
    const input = join(folder, `in${MARKS}`);
    const results = join(folder, `out${MARKS}`);
    const shown = async (...args: string[]) =>
      assert.ok(isShown(args.join(' '), await gossipAtTerminal(...args)), args.join(' '));
    for (const file of ['wrong.yaml', 'unknown.yaml']) await shown('plan', join(folder, file));
    await shown('run', input, '--seed', '1', '--results', results);
    await shown('plan', input);
    await shown('measure', join(input, `friends${ORDERS}.txt`));
    await shown('strategies', '--strategies', join(folder, 'strategies'));
    const [simulation] = readdirSync(results);
    const renamed = join(results, `s${MARKS}`);
    await shown('results', results, '--format', 'csv');
    await shown('results', results, '--format', 'json');
    const archive = join(folder, `a${MARKS}.tar.gz`);
    await shown('results', 'export', results, '--output', archive);
    await shown('results', 'import', archive, '--results', join(folder, `again${MARKS}`));
    await shown('page', 'export', results, '--output', join(folder, `${MARKS}.html`));
    renameSync(join(results, simulation), renamed);
    await shown('verify', results);
  }),
);

test('escapes control characters of arguments in every command', async () => {
  const commands = await Promise.all(
    Object.values(COMMANDS).map(async (load) => (await load())(() => {})),
  );
  const silent: string[] = [];
  for (const words of commands.flatMap(linesOf)) {
    const said = await gossipAtTerminal(...words, `--\u001b]0;a\u0007${MARKS}`);
    if (!isShown(words.join(' '), said)) silent.push(words.join(' '));
  }
  // These commands first report their missing --output.
  assert.equal(silent, ['page export', 'page playground']);
});

/** Returns the words that call a command and each of its subcommands. */
function linesOf(command: Command): string[][] {
  const below = command.commands.flatMap(linesOf).map((words) => [command.name(), ...words]);
  return [[command.name()], ...below];
}

needs(test, 'POSIX')('writes unchanged data to programs', () =>
  inFolder(FILES, async (folder) => {
    const input = join(folder, `in${MARKS}`);
    const { stdout } = await gossip(
      'run',
      input,
      '--format',
      'csv',
      '--results',
      join(folder, 'out'),
    );
    assert.match(stdout, `a${MARKS}`);
  }),
);

test('tables for a paper have no control characters', () =>
  inFolder({ 'nodes.csv': 'class,count\n"x\u001b[2J",2\ny,8\n' }, async (folder) => {
    const results = join(folder, 'results');
    const flags = '--crash class=x\u001b[2J@0s --protocol flood --items 1 --repetitions 2'.split(
      ' ',
    );
    await gossip('run', '--node-table', join(folder, 'nodes.csv'), ...flags, '--results', results);
    for (const file of [join(folder, 't.tex'), join(folder, 't.md')]) {
      await gossip('compare', results, '--table', file);
      const text = readFileSync(file, 'utf8');
      assert.ok(text.includes('u001b') && !text.includes('\u001b'), text);
    }
  }));

test('wide characters do not misalign the table of runs', () =>
  inFolder({ 'g.txt': '東京 abcd\n' }, async (folder) => {
    const results = join(folder, 'results');
    for (const source of ['東京', 'abcd'])
      await gossip(
        'run',
        join(folder, 'g.txt'),
        '--start',
        'source',
        '--source',
        source,
        '--seed',
        '1',
        '--repetitions',
        '1',
        '--results',
        results,
      );
    const lines = (await gossip('results', results, '--format', 'table')).stdout.split('\n');
    assert.is(
      ...['東京', 'abcd'].map((name) => lines.find((line) => line.includes(name)).indexOf(name)),
    );
  }));

test.run();
