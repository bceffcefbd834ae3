/** Collects the flags that messages advise, and checks that the command at hand accepts them. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';
import { simulationFlags } from '../flags/run-flags.ts';
import { COMMANDS } from '../main.ts';
import { createProgram } from '../program/program.ts';

const FILES = {
  'karate.yaml': readFileSync(KARATE, 'utf8'),
  'links.csv': 'source,target,latency_ms,loss,bandwidth\na,b,200,0.1,3\nb,c,200,0.1,3\n',
  'parts.txt': 'a b\nb c\nc a\nx y\n',
  'jitter.yaml':
    '{apiVersion: gossip.io/v1, kind: Simulation, metadata: {name: s}, spec: {graphSelector: {matchLabels: {name: karate}}, jitter: 1ms}}',
};

const { commands } = await createProgram(COMMANDS, '', {}, () => {});
const optionsOf = (name) => commands.find((command) => command.name() === name).options;

function accepts(args, flag) {
  const option = optionsOf(args[0]).find(({ long }) => long === flag);
  if (option === undefined || option.hidden) return false;
  return !args.includes('--from') || simulationFlags({ [option.attributeName()]: 1 }).length === 0;
}

/** Returns the flags in a text, each with the command that its clause names, or else with the one at hand. */
function collectAdvice(text, args) {
  // The rows of a table name algorithms by their flags.
  const prose = text.replace(/^(.*\S {2,}\S| +--).*/gm, '');
  return prose.split(/[;:,.] |\n/).flatMap((clause) => {
    const named = clause.includes('the original command')
      ? args[0]
      : /gossip (\w+)/.exec(clause)?.[1];
    const flags = clause.match(/(?<![\w-])--[a-z][a-z-]+/g) ?? [];
    return flags
      .filter((flag) => named !== undefined || !args.includes(flag))
      .map((flag) => ({ flag, clause, args: named === undefined ? args : [named] }));
  });
}

/** Runs a command line among FILES, checks its advice, and returns its output. */
async function follow(folder, line) {
  const args = line.split(' ').map((word) => (word in FILES ? join(folder, word) : word));
  const results = accepts(args, '--history') || args[0] === 'best' || args.includes('--from');
  const { stdout, stderr } = await gossip(
    ...args,
    ...(results ? ['--results', join(folder, 'out')] : []),
  );
  const text = stderr + stdout;
  const refused = collectAdvice(text, args).filter(({ flag, args }) => !accepts(args, flag));
  assert.equal(
    refused.map(({ clause }) => `${line}: ${clause}`),
    [],
  );
  return text;
}

/** Each of these is refused while it is planned. */
const MISTAKES = [
  'karate.yaml --crash 1@10s',
  'karate.yaml --pause 2@1s-2s',
  'karate.yaml --partition 1:inbound@2-4',
  'karate.yaml --slow 2:1s',
  'karate.yaml --jitter 1ms',
  'karate.yaml --upload 1Mbit',
  'karate.yaml --start source --source region=eu',
  'karate.yaml --start numbers --source 3',
  'karate.yaml --communities planted',
  'karate.yaml --clock 1',
  'karate.yaml --algorithm mine/first.js',
  'karate.yaml --protocol sir',
  'karate.yaml --nodes 5',
  'links.csv --start values',
  'parts.txt --connect none --crash 9@1',
  '--nodes 30000',
];

for (const command of ['run', 'plan', 'compare', 'best', 'configure', 'cluster']) {
  test(`${command} accepts what its errors advise`, () =>
    inFolder(FILES, async (folder) => {
      const has = (flag) => optionsOf(command).some(({ long }) => long === flag);
      const lines = MISTAKES.filter((line) => line.match(/--\S+/g).every(has));
      assert.ok(lines.length > 2);
      for (const line of lines) await follow(folder, `${command} ${line}`);
    }));
}

for (const line of [
  'configure links.csv --format json --seed 1',
  'best links.csv --effort 0.01 --seed 1',
  'fuzz --protocol flood --upload nodes',
  'fuzz --protocol flood --source region=eu',
  'run --nodes 8 --protocol swim --repetitions 2 --seed 1',
  'measure parts.txt',
]) {
  test(`${line} accepts what it advises`, () => inFolder(FILES, (folder) => follow(folder, line)));
}

for (const [flags, advice] of [
  ['--redraw graph --algorithm default_memory --prior-partner-factor 0.01,1', '--redraw run'],
  ['--redraw graph --algorithm overdue --schedule ascending', '--redraw run'],
  ['--max-rounds 1', '--max-rounds'],
]) {
  test(`--from accepts what it advises after ${flags}`, () =>
    inFolder(FILES, async (folder) => {
      assert.match(await follow(folder, `run karate.yaml ${flags} --seed 1`), advice);
      const [manifest] = globSync(join(folder, 'out/*/manifest.json'));
      for (const command of ['run', 'compare'])
        await follow(folder, `${command} --from ${manifest}`);
    }));
}

test('a fix that the command lacks is left out, and one that leads to another refusal too', () =>
  inFolder(FILES, async (folder) => {
    const crash = 'karate.yaml --crash 1@10s';
    assert.match(await follow(folder, `run ${crash}`), /rounds, or make .* --latency 50ms\n$/);
    assert.match(await follow(folder, `best ${crash}`), /: write a number of rounds\n$/);
    assert.match(await follow(folder, `configure ${crash}`), 'do not support faults');
    assert.not.match(await follow(folder, 'configure karate.yaml jitter.yaml'), 'latency');
  }));

test('each command that a text in the source names has the flags that follow it', () => {
  const source = fileURLToPath(new URL('../../..', import.meta.url));
  const flagsOf = (command) => [
    ...command.options.map(({ long }) => long),
    ...command.commands.flatMap(flagsOf),
  ];
  const unknown = globSync('**/*.{ts,tsx}', { cwd: source })
    .filter((file) => !/\.(test|fixture)\./.test(file))
    .flatMap((file) => [
      ...readFileSync(join(source, file), 'utf8').matchAll(
        /gossip (\w+)((?: [\w./]+)?(?: --[a-z-]+(?: [\w./]+)?)+)/g,
      ),
    ])
    .filter(([, name, rest]) => {
      const command = commands.find((command) => command.name() === name);
      return (
        command &&
        rest.match(/--[a-z-]+/g).some((flag) => ![...flagsOf(command), '--help'].includes(flag))
      );
    });
  assert.equal(
    unknown.map(([text]) => text),
    [],
  );
});

test.run();
