import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, startGossip } from '../../../src/apps/cli/command.fixture.ts';
import {
  FLOOD_SCRIPT,
  findSurvivors,
  protocolYaml,
  readPids,
  writeScript,
} from '../../../src/simulator/programs/process-program.fixture.ts';

/** Windows runs no executables. */
const onUnix = process.platform === 'win32' ? test.skip : test;
/** Each host process takes about a second to start. */
const ONE_HOST = ['--processes', '1'];

function liveArguments(script: string, ...more: string[]): string[] {
  const flags = '--nodes 3 --items 2 --repetitions 1 --seed 1 --warm-up 2s --live --on processes';
  return [
    'run',
    '--protocol',
    script,
    '--results',
    `${script}-results`,
    ...flags.split(' '),
    ...more,
  ];
}

onUnix('an executable runs live without a prediction, and only if the command line names it', () =>
  inFolder({}, async (folder) => {
    const script = writeScript(folder, 'mine.sh', FLOOD_SCRIPT);
    const run = await gossip(...liveArguments(script, '--duration', '4s', '--format', 'json'));
    assert.is(run.code, 0, run.stderr);
    const [{ protocol, outcomes }] = JSON.parse(run.stdout).live;
    assert.equal([protocol, outcomes.delivered.measured], ['mine', 1]);
    assert.equal([outcomes.delivered.predicted, outcomes.duplicates.measured], [null, null]);
    assert.equal(await findSurvivors(script), []);

    const results = `${script}-results`;
    const manifest = join(results, readdirSync(results)[0], 'manifest.json');
    const started = readPids(script).length;
    const compared = await gossip('compare', results);
    assert.is(compared.code, 0, compared.stderr);
    assert.not.match(compared.stdout + compared.stderr, 'predict');
    const repeat = ['run', '--from', manifest, '--on', 'processes', '--protocols', folder];
    const refused = await gossip(...repeat);
    assert.match(refused.stderr, /review mine\.sh .* then pass its path in --programs to gossip/);
    assert.is(readPids(script).length, started);
    assert.is((await gossip(...repeat, '--programs', script)).code, 0);
    assert.is((await gossip('verify', results, '--programs', script)).code, 0);
  }),
);

onUnix('the results of a binary executable can be exported, imported and repeated', () =>
  inFolder({}, async (folder) => {
    // The shell never reads past `exit`, and a zero byte makes the file binary, like a compiled program.
    const script = writeScript(folder, 'mine', `${FLOOD_SCRIPT}\nexit\n\0`);
    const archive = join(folder, 'a.tar.gz');
    const imported = join(folder, 'imported');
    for (const command of [
      liveArguments(script, '--duration', '4s'),
      ['results', 'export', `${script}-results`, '--output', archive],
    ]) {
      const { code, stderr } = await gossip(...command);
      assert.is(code, 0, stderr);
    }
    const { stderr } = await gossip('results', 'import', archive, '--results', imported);
    assert.match(stderr, 'chmod +x');
    const [, file, repeat] = /chmod \+x (\S+) && gossip (.*)/.exec(stderr)!;
    chmodSync(file, 0o755);
    const repeated = await gossip(...repeat.split(' '), '--results', join(folder, 'again'));
    assert.is(repeated.code, 0, repeated.stderr);
    assert.equal(readFileSync(file), readFileSync(script));
  }),
);

onUnix('an executable needs --live --on processes', () =>
  inFolder({}, async (folder) => {
    const script = writeScript(folder, 'mine', FLOOD_SCRIPT);
    const flags = ['--nodes', '3', '--protocol', script];
    for (const line of ['run', 'run --live', 'run --on processes', 'compare', 'plan']) {
      const { code, stderr } = await gossip(...line.split(' '), ...flags);
      assert.is(code, 2);
      assert.match(stderr, 'use gossip run --live --on processes');
    }
    const logged = await gossip(...liveArguments(script, '--log', join(folder, 'a.log')));
    assert.match(logged.stderr, /--log cannot be combined with --live.*remove --log\. To debug/s);
    const plan = await gossip('plan', ...flags, '--live', '--on', 'processes');
    assert.match(plan.stdout, /an executable has no pilot run.*also runs one process of mine/s);
    assert.equal(await findSurvivors(script), []);
  }),
);

onUnix('neither a study nor a resource can name an executable', () =>
  inFolder({ 'study.yaml': 'nodes: 3\nprotocol: ./mine.sh\n' }, async (folder) => {
    const script = writeScript(folder, 'mine.sh', FLOOD_SCRIPT);
    const study = await gossip('study', join(folder, 'study.yaml'), '--dry-run');
    assert.match(study.stderr, /study.yaml, line 2.*mine.sh is not a .wasm module/);
    const resource = join(folder, 'simulation.yaml');
    writeFileSync(resource, protocolYaml(script));
    const run = await gossip(
      'plan',
      resource,
      '--live',
      '--on',
      'processes',
      '--protocols',
      folder,
    );
    assert.match(run.stderr, 'unknown protocol');
    assert.not(existsSync(`${script}.pids`));
  }),
);

onUnix('a file that cannot be executed is explained', () =>
  inFolder({ 'bare.py': 'print(1)', 'model.ts': 'export default {}' }, async (folder) => {
    chmodSync(writeScript(folder, 'locked.sh', ''), 0o644);
    writeScript(folder, 'early.sh', 'printf "no such module" >&2; exit 3');
    writeScript(folder, 'chatty.sh', 'echo hello');
    writeScript(folder, 'endless.sh', 'yes | tr -d "\\n"');
    for (const [name, expected] of Object.entries({
      'bare.py': /must begin with a line such as #!/,
      'model.ts': /use --protocols \S+ --protocol model/,
      'locked.sh': /run chmod \+x/,
      'early.sh':
        /node n0 failed .* exited with status 3\s+Its last lines on stderr:\s+no such module/,
      'chatty.sh': /wrote "hello" to stdout, which is not JSON/,
      'endless.sh': /more than 32 MiB/,
    })) {
      const { code, stderr } = await gossip(...liveArguments(join(folder, name)));
      assert.is(code, 2);
      assert.match(stderr, expected, stderr);
    }
  }),
);

onUnix('a restart is a new process', () =>
  inFolder({}, async (folder) => {
    // The processes of the probe and of the rehearsal end too soon to be counted.
    const script = writeScript(
      folder,
      'mine.sh',
      `(sleep 2; echo $$ >>"$0.lasted") &${FLOOD_SCRIPT}`,
    );
    const flags = ['--restart', '1@2s-2.5s', '--duration', '6s', ...ONE_HOST];
    const run = await gossip(...liveArguments(script, ...flags));
    assert.is(run.code, 0, run.stderr);
    assert.is(new Set(readFileSync(`${script}.lasted`, 'utf8').trim().split('\n')).size, 4);
    assert.equal(await findSurvivors(script), []);
  }),
);

onUnix('no process survives the failure of a node', () =>
  inFolder({}, async (folder) => {
    const exit = 'if [ $id = n2 ]; then echo oops >&2; exit 4; fi';
    const commands = FLOOD_SCRIPT.replace('peers=', `${exit}; peers=`);
    const script = writeScript(folder, 'mine.sh', commands);
    const { code, stderr } = await gossip(...liveArguments(script, ...ONE_HOST));
    assert.is(code, 2, stderr);
    assert.match(stderr, /exited with status 4\s+Its last lines on stderr:\s+oops/, stderr);
    assert.equal(await findSurvivors(script), []);
  }),
);

function killDuringRun(victim: 'runner' | 'host', signal: NodeJS.Signals): Promise<void> {
  return inFolder({}, async (folder) => {
    // Only a measured run lasts long enough to reach the second command.
    const script = writeScript(
      folder,
      'mine.sh',
      `(sleep 2; echo $PPID >"$0.host") &${FLOOD_SCRIPT}`,
    );
    const { child, ended } = startGossip(...liveArguments(script, '--retries', '0', ...ONE_HOST));
    const readHost = () => existsSync(`${script}.host`) && +readFileSync(`${script}.host`, 'utf8');
    while (!readHost() && child.exitCode === null) await sleep(50);
    assert.ok(readHost());
    process.kill(victim === 'host' ? +readHost() : child.pid!, signal);
    assert.is.not((await ended).code, 0);
    assert.equal(await findSurvivors(script), [], `${signal} to the ${victim}`);
  });
}

onUnix('no process survives Ctrl-C, or a kill of the runner or a host', async () => {
  await Promise.all([
    killDuringRun('runner', 'SIGINT'),
    killDuringRun('runner', 'SIGKILL'),
    killDuringRun('host', 'SIGKILL'),
  ]);
});

test.run();
