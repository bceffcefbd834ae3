// Custom timed protocols get the answers, reports and plans of built-in ones from what they declare.
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { gossip, inFolder, startGossip } from '../command.fixture.ts';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');
const SWIM = '../../../simulator/model/protocols/builtin/swim/';
const EXAMPLES = fileURLToPath(new URL('../../../../examples/protocols', import.meta.url));

/** The files of swim, as a user would copy them. The copy's name is as long, so that tables have the same widths. */
const COPY = Object.fromEntries(
  readdirSync(new URL(SWIM, import.meta.url)).map((name) => {
    const code = read(SWIM + name);
    return [`p/lib/${name}`, code.replaceAll("'../../protocol.ts'", "'gossip/protocols'")];
  }),
);
COPY['p/swix.ts'] = "export { default } from './lib/swim.ts';";

/** Runs a command with the protocols in the folder p, and returns what it prints. */
async function ask(folder: string, command: string, protocols = join(folder, 'p')) {
  const args = command.split(' ').map((word) => word.replace('FOLDER', folder));
  const { code, stdout, stderr } = await gossip(...args, '--protocols', protocols);
  assert.is(code, 0, stderr);
  return stdout;
}

const FEW = '--seed 1 --repetitions 5 --jobs 1 --results FOLDER/results';

slow(test)('a renamed copy of swim has its answer, its report and its plan', () =>
  inFolder(COPY, async (folder) => {
    const flags = '--nodes 12 --preset consul-lan --crash 1@2s --loss 0.1 --items 2 --duration 20s';
    const swept = `${flags} --parameter probe_interval=500ms,1s --parameter lifeguard=false`;
    async function outputsOf(name: string) {
      const common = `--protocol ${name} --name same ${FEW.replace('/results', `/${name}`)}`;
      const texts = [
        await ask(folder, `run ${flags} ${common} --explain`),
        await ask(folder, `compare ${swept} ${common} --details --report FOLDER/${name}.html`),
        await ask(
          folder,
          `compare ${swept} ${common} --resume --require all_dead_ms<=20s --no-exit-code`,
        ),
      ];
      // The last section has the commands, the files and the ids that repeat the runs.
      const [report] = readFileSync(join(folder, `${name}.html`), 'utf8').split('Reproduce');
      const plans = [];
      for (const size of ['12', '40000', '9000 --crash 0.3@1s --memory 8Gi']) {
        const args =
          `plan --protocol ${name} --seed 1 --jobs 1 --format json --nodes ${size}`.split(' ');
        const { stdout } = await gossip(...args, '--protocols', join(folder, 'p'));
        // Times are from the clock of pilot runs, and the results of a copy include its code.
        const { time: _, results: __, ...needs } = JSON.parse(stdout).simulations[0];
        plans.push(JSON.stringify(needs));
      }
      return [...texts, report, ...plans].map((text) => text.replaceAll('swix', 'swim'));
    }
    const builtIn = await outputsOf('swim');
    const copied = await outputsOf('swix');
    for (const [index, text] of builtIn.entries()) assert.snapshot(copied[index], text);
    assert.match(copied[0], "In Consul's terms (gossip_lan): probe_interval 1s");
    assert.match(copied[3], 'SWIM (Das, Gupta and Motivala 2002)');
    assert.match(copied[3], 'Without Lifeguard');
    assert.not.match(copied[3], 'With Lifeguard');
    assert.match(copied[6], 'faults that affect fewer nodes');
  }),
);

slow(test)('gossip/protocols can be imported outside a project, also by worker threads', () =>
  inFolder(COPY, async (folder) => {
    const flags = 'run --protocol swix --nodes 10 --repetitions 4 --jobs 2'.split(' ');
    const places = ['--protocols', join(folder, 'p'), '--results', join(folder, 'results')];
    const { code, stdout, stderr } = await startGossip(...flags, ...places).ended;
    assert.is(code, 0, stderr);
    assert.match(stdout, /^protocol +false deaths +false suspicions /m);
  }),
);

test('a detector without probes and suspicions is ranked beside swim, and nothing is said of either', () =>
  inFolder({}, async (folder) => {
    const flags = `--nodes 12 --crash 1@5s ${FEW}`;
    const both = await ask(folder, `compare --protocol phi-accrual,swim ${flags}`, EXAMPLES);
    assert.match(both, /^On 12 nodes, swim has the lowest mean time until all know of a crash/);
    assert.match(both, /phi-accrual\n.*^first suspected [^\n]+ -$.*^false suspicions [^\n]+ -$/ms);
    const probes = await ask(folder, 'compare FOLDER/results --outcome false_suspicions', EXAMPLES);
    assert.match(probes, 'No conclusion for phi-accrual: the protocol has no probes');
    // The second declares nothing, so its runs have to show what it does.
    for (const name of ['phi-accrual', 'heartbeat']) {
      const alone = await ask(folder, `run --protocol ${name} ${flags} --explain`, EXAMPLES);
      assert.match(alone, /^protocol +dead for all +first dead +false deaths/m);
      assert.not.match(alone, /probe|suspect|suspicion/);
    }
  }));

slow(test)(
  'a membership protocol with flooding on top has one plan under both of its names',
  async () => {
    const [alone, joined] = await Promise.all(
      ['heartbeat', 'flood+heartbeat'].map(async (name) => {
        const flags = `--protocol ${name} --nodes 40000 --items 20 --format json`.split(' ');
        const { stdout } = await startGossip('plan', ...flags, '--protocols', EXAMPLES).ended;
        const [{ events, memory, time }] = JSON.parse(stdout).simulations;
        // The ratio does not depend on the measured speed of the machine.
        return { events, memory, playing: (time.playing / time.storing).toPrecision(12) };
      }),
    );
    assert.equal(alone, joined);
    assert.ok(alone.events.byGraph[0] > 20 * 40_000 ** 2);
  },
);

const relay = (fields: string) => ({
  'p/relay.js': `export default {
    summary: 'floods', kinds: ['item'], counters: { waste: 'copies that came too late' },
    parameters: { twice: { description: 'sends twice', type: 'boolean', default: false } },
    publish(node, item) { this.receive(node, node.id, item); },
    receive(node, from, item) {
      if (from !== node.id && !node.deliver(item, from)) return node.count('waste');
      for (const peer of node.neighbors())
        for (let copy = 0; copy <= node.parameters.twice; copy++) node.send(peer, item, 10);
    },
    ${fields}
  };`,
});
const RELAY =
  '--protocol relay --nodes 8 --items 1 --seed 1 --repetitions 10 --jobs 1 --results FOLDER/results';

test('results keep a description, so that they are answered without the code', () => {
  const description = `description: {
    title: '<b>Relay</b>',
    caveats: [{ text: 'each copy goes out twice', when: { twice: true } }, { text: 'links fail', when: { loss: true } }],
    outcomes: { waste: { unit: 'copies', lessIsBetter: true, warning: 'some copies were wasted' } },
  }`;
  return inFolder(relay(description), async (folder) => {
    await ask(folder, `run ${RELAY} --parameter twice=false,true`);
    rmSync(join(folder, 'p'), { recursive: true });
    const results = join(folder, 'results');
    const report = join(folder, 'report.html');
    const { stdout } = await gossip('compare', results, '--outcome', 'waste', '--report', report);
    assert.match(stdout, 'With relay, each copy goes out twice.');
    assert.not.match(stdout, 'links fail');
    assert.match(stdout, 'some copies were wasted (waste).');
    assert.match(stdout, /^The mean waste \(copies\) is 6\.13 without twice and 13\.13 with twice/);
    assert.match(readFileSync(report, 'utf8'), 'The protocol relay is &lt;b&gt;Relay&lt;/b&gt;.');
  });
});

test('an invalid description or cost is refused with its field, and a text in its place is ignored', async () => {
  for (const [fields, problem] of [
    ["description: 'my own note'", ''],
    ["description: { titel: 'x' }", 'description is invalid: it must not have titel'],
    [
      "description: { title: 'a\\u001bb' }",
      'description.title is invalid: it must be a single-line string',
    ],
    [
      "description: { kindLabels: { ping: 'x' } }",
      'kindLabels.ping is invalid: it must be one of item',
    ],
    [
      "description: { methods: [{ text: 'x', when: { twise: true } }] }",
      'when.twise is invalid: it must be one of twice',
    ],
    ['estimateCost: () => ({ heap: { node: -1 } })', 'estimateCost returned an invalid heap.node'],
  ]) {
    await inFolder(relay(fields), async (folder) => {
      const args = `run ${RELAY} --protocols FOLDER/p`
        .split(' ')
        .map((word) => word.replace('FOLDER', folder));
      const { code, stderr } = await gossip(...args);
      assert.is(code, problem === '' ? 0 : 2, stderr);
      assert.match(stderr, problem);
    });
  }
});

test.run();
