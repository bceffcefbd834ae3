import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../../command.fixture.ts';
import { COMMANDS } from '../../main.ts';
import { createProgram } from '../program.ts';
import { MAX_SHORT_HELP_LINES } from './documented-command.ts';
import { TOPICS } from './topics.ts';

const program = await createProgram(COMMANDS, '', {}, () => {});
const run = program.commands.find((command) => command.name() === 'run');

function listPaths(command, parents = []) {
  return command.commands.flatMap((child) => {
    const path = [...parents, child.name()];
    return [path, ...listPaths(child, path)];
  });
}

const flagsIn = (help) =>
  [...help.matchAll(/^ {2}(?:-\S+, )?(--[a-z-]+)/gm)].map(([, flag]) => flag);

test('lists every command under a heading, and the topics', async () => {
  const { code, stdout } = await gossip('--help');
  assert.is(code, 0);
  const [listed, others] = stdout.split('\nCommands:\n');
  for (const name of Object.keys(COMMANDS)) assert.match(listed, new RegExp(`^ {2}${name} `, 'm'));
  assert.match(others, /^ {2}help .*\n\nTopics/);
  for (const topic of Object.keys(TOPICS)) assert.match(others, topic);
});

test('-h of every command fits 50 lines', async () => {
  for (const path of [[], ...listPaths(program)]) {
    const { code, stdout } = await gossip(...path, '-h');
    assert.is(code, 0);
    assert.ok(stdout.trimEnd().split('\n').length <= MAX_SHORT_HELP_LINES, path.join(' '));
  }
});

test('both levels begin with the same examples, and only --help has all flags', async () => {
  const short = await gossip('run', '-h');
  const complete = await gossip('run', '--help');
  const start = ({ stdout }) => stdout.split('\n\n').slice(0, 3);
  assert.equal(start(short), start(complete));
  assert.match(start(short)[2], /^Examples:\n/);
  assert.is(flagsIn(short.stdout).length, 12);
  assert.equal(
    flagsIn(complete.stdout).sort(),
    [...run.options.map(({ long }) => long), '--help'].sort(),
  );
  assert.is((await gossip('help', 'run')).stdout, complete.stdout);
});

test('-h names every built-in protocol', async () => {
  const { stderr } = await gossip('run', KARATE, '--protocol', 'unknown');
  const { stdout } = await gossip('run', '-h');
  const listed = [...stdout.matchAll(/^ {2}(?:exchange|broadcast|membership|epidemic) +(.*)/gm)];
  assert.is(listed.map(([, names]) => names).join(', '), /Available: (.*)/.exec(stderr)[1]);
});

test('gossip help faults prints all faults, and nothing else', async () => {
  const { code, stdout } = await gossip('help', 'faults');
  assert.is(code, 0);
  assert.is(
    flagsIn(stdout).join(' '),
    '--loss --crash --partition --pause --churn --restart --slow --join --leave --rolling-restart',
  );
});

test('every flag of gossip run is in exactly one topic, and no topic hides a command', async () => {
  const flags = [];
  for (const topic of Object.keys(TOPICS)) {
    assert.not(topic in COMMANDS, topic);
    flags.push(...flagsIn((await gossip('help', topic)).stdout));
  }
  assert.equal(flags.sort(), run.options.map(({ long }) => long).sort());
});

test('an error of the parser has the usual prefix, and names the help of its command', async () => {
  const { code, stderr } = await gossip('results', 'export', '--wrong');
  assert.is(code, 2);
  assert.match(stderr, /^gossip: .*\n +\(see gossip results export --help\)\n$/);
});

test('a flag of another command gets a pointer', async () => {
  const { code, stderr } = await gossip('run', KARATE, '--require', 'rounds<=9');
  assert.is(code, 2);
  assert.match(
    stderr,
    "unknown option '--require'; it is a flag of gossip compare, gossip study\n",
  );
});

test('--strategy is an alias of --algorithm', () =>
  inFolder({}, async (folder) => {
    const runWith = (flag) =>
      gossip('run', KARATE, flag, 'default_memory', '--seed', '1', '--results', folder);
    const { code, stdout } = await runWith('--strategy');
    assert.is(code, 0);
    assert.is(stdout, (await runWith('--algorithm')).stdout);
  }));

test.run();
