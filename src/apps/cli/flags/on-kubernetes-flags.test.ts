import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';

const ON = ['--on', 'kubernetes'];

/** Creates a kubeconfig for a cluster that does not answer. */
const NOBODY = `apiVersion: v1
kind: Config
current-context: here
contexts: [{name: here, context: {cluster: c, user: u}}]
clusters: [{name: c, cluster: {server: "http://127.0.0.1:1"}}]
users: [{name: u, user: {}}]
`;

async function withKubeconfig(use: (folder: string) => Promise<void>): Promise<void> {
  const before = process.env.KUBECONFIG;
  try {
    await inFolder({ kubeconfig: NOBODY }, async (folder) => {
      process.env.KUBECONFIG = join(folder, 'kubeconfig');
      await use(folder);
    });
  } finally {
    if (before === undefined) delete process.env.KUBECONFIG;
    else process.env.KUBECONFIG = before;
  }
}

test('help lists the flags of --on kubernetes under a heading', async () => {
  const { stdout } = await gossip('run', '--help');
  const [, section = ''] = stdout.split('With --on kubernetes:');
  for (const flag of ['namespace', 'context', 'parallelism']) assert.match(section, `--${flag} <`);
  assert.match(stdout, /--on <where>.*\n? *memory, processes,\s+kubernetes/);
});

test('rejects flags that --on kubernetes does not support, with the reason', () =>
  withKubeconfig(async (folder) => {
    const cases: [args: string[], words: RegExp][] = [
      [['--jobs', '2'], /^gossip: --jobs cannot be combined with --on kubernetes: .*--parallelism/],
      [['--processes', '2'], /--processes cannot be combined .*--nodes-per-host/],
      [['--runs-at-once', '2'], /--runs-at-once cannot be combined/],
      [['--retries', '1'], /--retries cannot be combined/],
      [['--from', 'm.json'], /--from cannot be combined .*--seed/],
      [['--resume'], /--resume cannot be combined .*run the original command again/],
      [['--history', 'none'], /--history cannot be combined .*has no field for this setting/],
      [['--exact'], /--exact cannot be combined/],
      [['--sample', '3'], /--sample cannot be combined/],
      [['--deployment', 'pods'], /one of hosts, memory/],
      [['--parallelism', '0'], /integer from 1 to 1000/],
      [['--context', 'there'], /has no context "there", only here/],
    ];
    for (const [args, words] of cases) {
      const results = ['--results', join(folder, 'results')];
      const { code, stdout, stderr } = await gossip('run', KARATE, ...ON, ...args, ...results);
      assert.equal([code, stdout], [2, ''], args.join(' '));
      assert.match(stderr, words);
    }
  }));

test('rejects cluster flags without --on kubernetes', async () => {
  for (const flag of ['--namespace', '--context']) {
    const { code, stderr } = await gossip('run', KARATE, flag, 'x');
    assert.is(code, 2);
    assert.match(stderr, `${flag} requires --on kubernetes`);
  }
  const args = ['--on', 'processes', '--parallelism', '2'];
  assert.match((await gossip('run', KARATE, ...args)).stderr, '--parallelism requires');
});

test('reports invalid algorithms and unreachable clusters before it creates anything', () =>
  withKubeconfig(async (folder) => {
    const results = ['--results', join(folder, 'results')];
    const unknown = await gossip('run', KARATE, ...ON, '--algorithm', 'defualt', ...results);
    assert.equal([unknown.code, unknown.stdout], [2, '']);
    assert.match(unknown.stderr, /unknown algorithm "defualt"; did you mean default/);
    process.env.KUBECONFIG = join(folder, 'none');
    const none = await gossip('run', KARATE, ...ON, ...results);
    assert.is(none.code, 2);
    assert.match(none.stderr, /KUBECONFIG names .*none, which does not exist/);
  }));

test.run();
