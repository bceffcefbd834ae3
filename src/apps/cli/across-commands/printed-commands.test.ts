/** Runs the commands that Gossip prints in bash, in folders whose names mean something to a shell. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { test as suite } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { deleteCommand } from '../../../kubernetes/submit/index.ts';
import { formatRerunCommand } from '../../web-ui/web/views/run/words.ts';
import { formatCommand } from '../../web-ui/web/views/start/command.ts';
import { gossip, gossipFromShell, inFolder } from '../command.fixture.ts';

const test = needs(suite, 'bash');

const NAMES = ['-a', '~a', `=it's "$HOME" !! \`id\`\n  b`];
const RING = 'ann bob\nbob cid\ncid ann\n';
const STRATEGY = `export default { summary: 's', measures: [], parameters: {}, weigh(view, _, out) { out.fill(1); } };`;

/** Runs a printed command that must succeed, and returns its output. */
async function shell(line: string): Promise<string> {
  const { code, stdout, stderr } = await gossipFromShell(line);
  assert.is(code, 0, stderr);
  return stdout;
}

function within(files: Record<string, string>, action: () => Promise<void>): Promise<void> {
  return inFolder(files, (folder) => {
    const before = process.cwd();
    process.chdir(folder);
    return action().finally(() => process.chdir(before));
  });
}

for (const name of NAMES) {
  const shown = JSON.stringify(name);

  test(`results lists the folder ${shown}, and the page repeats a simulation in it`, () =>
    within({ 'ring.txt': RING }, async () => {
      await gossip('run', 'ring.txt', '--repetitions', '2', '--results', name);
      const { stderr } = await gossip('results', '--simulation', 'other', '--', name);
      assert.match(
        await shell(/; to list all simulations, run (gossip results .*)\n$/s.exec(stderr)![1]),
        'ring',
      );
      const [folder] = readdirSync(name);
      await shell(formatRerunCommand(name, folder));
      assert.equal(readdirSync('results'), [folder]);
    }));

  test(`study init and its file say how to run ${shown}`, () =>
    within({}, async () => {
      const { stderr } = await gossip('study', 'init', '--', `${name}.yaml`);
      const [, said] = /run it with (.*), or add/s.exec(stderr)!;
      const [, written] = /^# Run this study with (.*)\. Run it again/.exec(
        readFileSync(`${name}.yaml`, 'utf8'),
      )!;
      assert.is(written, said);
      assert.match(await shell(`${said} --dry-run`), 'runs');
    }));

  test(`an import into ${shown} says how to run its custom code`, () =>
    within({ 'ring.txt': RING, 'mine/first.js': STRATEGY }, async () => {
      const flags = ['--algorithm', 'first', '--strategies', 'mine', '--repetitions', '2'];
      await gossip('run', 'ring.txt', ...flags, '--results', 'sent');
      await gossip('results', 'export', 'sent', '--output', 'sent.tar.gz');
      const { stderr } = await gossip('results', 'import', 'sent.tar.gz', '--results', name);
      await shell(/run it with\n +(gossip run .*)/s.exec(stderr)![1]);
      assert.equal(readdirSync('results'), readdirSync('sent'));
    }));

  test(`the page's command runs a file in ${shown}`, () =>
    within({ [`${name}/ring.txt`]: RING }, async () => {
      assert.match(await shell(formatCommand('run', [`${name}/ring.txt`])), 'ring');
    }));
}

test('a study in a file named init is run, not created again', () =>
  within({}, async () => {
    const { stderr } = await gossip('study', 'init', 'init');
    assert.match(await shell(`${/run it with (.*), or/.exec(stderr)![1]} --dry-run`), 'runs');
  }));

test('a folder named export is listed, not exported', () =>
  within({ 'ring.txt': RING }, async () => {
    await gossip('run', 'ring.txt', '--repetitions', '2', '--results', 'export');
    const { stderr } = await gossip('verify', 'export', '--simulation', 'other');
    assert.match(
      await shell(/; to list all simulations, run (gossip results .*)/.exec(stderr)![1]),
      'ring',
    );
  }));

test('kubectl deletes in the context that was chosen', () => {
  const words = (context?: string) => {
    const script = `kubectl() { printf '%s|' "$@"; }; ${deleteCommand({ context }, 'n', 'graph', 'a')}`;
    return execFileSync('bash', ['-c', script], { encoding: 'utf8' });
  };
  assert.is(words(), 'delete|graph|a|-n|n|');
  assert.is(words("Ann's lab"), "delete|graph|a|-n|n|--context|Ann's lab|");
});

suite.run();
