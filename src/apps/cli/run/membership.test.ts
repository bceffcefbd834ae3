import { test } from 'uvu';
import * as assert from 'uvu/assert';
import hyparview from '../../../simulator/model/protocols/builtin/hyparview/hyparview.ts';
import { gossip, inFolder } from '../command.fixture.ts';

const SMALL = ['--nodes', '12', '--seed', '1', '--jobs', '1', '--repetitions', '5'];

/** Runs in a folder, and passes what `gossip run` printed and a function that compares the results. */
const simulated = (args, check) =>
  inFolder({}, async (results) => {
    const printed = async (...all) => {
      const { code, stdout, stderr } = await gossip(...all);
      assert.is(code, 0, stderr);
      return stdout;
    };
    const text = await printed('run', ...SMALL, ...args.split(' '), '--results', results);
    await check(text, (...flags) => printed('compare', results, ...flags));
  });

const tablesIn = (text) => text.split('\n\n').filter((part) => part.includes('─'));

test('one run of swim is answered in sentences, with the names that Consul has', () =>
  simulated(
    '--protocol swim --preset consul-lan --latency regions --crash 1@10s --explain',
    async (text, compare) => {
      assert.match(text, /^On average, all nodes know of a crash after 6\.64 s/);
      // 5 runs of 70 s, in which one of 12 nodes is up for only 10 s: -ln(0.025) / 1.083.
      assert.match(text, /dead in 1\.1 node-hours\..* 0 \(at most 3\.5\)/s);
      assert.match(text, /between regions.*by kind: .*syncs of the full state \d/s);
      assert.not.match(text, /ping_req|nack/);
      assert.match(text, '(gossip_lan): probe_interval 1s, probe_timeout 500ms');
      assert.match(text, 'With swim, the simulation counts the uncompressed size of member lists');
      assert.not.match(text, /peers|\bitem\b|has \d+ items|no faults and no items|no setting/);
      const [head, row] = (await compare('--format', 'csv')).split('\n');
      assert.match(head, /,ranked_by,.*,false_deaths_high,false_deaths_events,/);
      assert.match(row, ',all_dead_ms,');
    },
  ));

test('a short answer has the unit of false alarms, and only the parameters that are changed', async () => {
  await simulated('--protocol swim --preset lan,wan --duration 5s', (text) => {
    assert.match(text, 'false alarms are per node and hour.');
    assert.not.match(text, /Consul|probe interval|settings also differ/);
  });
  await simulated(
    '--protocol swim --preset consul-lan --parameter suspicionMult=6 --duration 5s',
    (text) => assert.match(text, /; duration 5s; suspicion mult 6; 5 runs;/),
  );
});

test("Consul's WAN pool gossips to 3 nodes, and has no setting for some parameters", () =>
  simulated(
    '--protocol swim --preset consul-wan --parameter indirectChecks=1 --duration 5s --explain',
    (text) =>
      assert.match(text, /\(gossip_wan\): .*gossip_nodes 3, .*no setting for: indirect checks 1\./),
  ));

test('with coordinates, nodes send the 226 B/s of UDP that were measured on Consul 1.7.3', () =>
  inFolder({}, async (results) => {
    const flags = '--nodes 4 --protocol swim --preset lan,consul-lan --repetitions 1 --seed 1';
    await gossip('run', ...flags.split(' '), '--results', results);
    const runs = JSON.parse((await gossip('results', results, '--format', 'json')).stdout);
    const rates = runs.map((run) => run.bytes_per_s_ping + run.bytes_per_s_ack);
    assert.is(Math.round(Math.min(...rates)), 97);
    assert.ok(Math.abs(Math.max(...rates) / 226 - 1) < 0.03, `${rates}`);
  }));

test('without a question, a line names the flags that ask one', () =>
  simulated('--protocol swim --preset local --duration 5s', (text) => {
    assert.match(text, /These runs have no faults and no items: add --crash 1@10s/);
    assert.not.match(text, 'Consul');
    assert.not.match(tablesIn(text)[0], /dead for all|views agree/);
  }));

test('views that never agreed differ from a run without a fault that ends', () =>
  simulated('--protocol swim --partition 0,0.5@1s-30s --duration 30010ms', (text) => {
    assert.match(text, /^ +0 +- /m);
    assert.match(text, /^ +0\.5 +- \(0 of 5 runs\) /m);
    assert.match(text, 'With partition share 0.5, 5 of 5 runs ended before views agreed.');
    assert.match(text, 'At the end of 5 of 10 runs, some node');
  }));

test('a list of protocols with both kinds of views has one table with the outcomes of both', () =>
  simulated(
    '--protocol swim,hyparview --crash 1@2s --items 2 --duration 30s',
    async (text, compare) => {
      for (const [table, ...more] of [tablesIn(text), tablesIn(await compare())]) {
        assert.equal(more, []);
        assert.match(table, /deaths.*connected|connected.*deaths/s);
      }
    },
  ));

test('a trend of detection times has the false alarms beside it', () =>
  simulated('--protocol swim --crash 0,1@2s --duration 20s', async (_, compare) => {
    const text = await compare();
    assert.match(text, /False alarms per node and hour.*\n +1 +0 \(at most/s);
    assert.not.match(text, 'is no crash');
  }));

test('a restart that nobody marks is not blamed on the duration', () =>
  simulated('--protocol swim --restart 1@1s-3s --duration 20s --explain', (text) => {
    assert.match(text, /or the node came back.*goes undetected if its node is back/s);
    assert.not.match(text, 'A longer --duration');
    assert.match(text, 'so rates depend on the duration');
  }));

test('a short warm-up of hyparview is named, and its traffic is told by purpose', async () => {
  const flags = '--protocol hyparview --items 1 --duration 5s';
  await simulated(`${flags} --warm-up 2s --explain`, (text) => {
    assert.match(text, `much shorter than the default of ${hyparview.warmUp / 1000}s`);
    assert.match(text, /by kind.*: (?=.*items \d)(?=.*overlay maintenance \d)/);
  });
  await simulated(flags, (text) => assert.not.match(text, 'settled'));
});

test('the names of what runs swim lead to it', async () => {
  const { stderr } = await gossip('plan', '--nodes', '12', '--protocol', 'Consul');
  assert.match(stderr, 'unknown protocol "Consul"; did you mean swim?');
});

test('application broadcasts report their queue, and may be larger than metadata', () =>
  simulated(
    '--protocol swim --parameter broadcasts=true --parameter maxQueueSize=4 --items 30 --item-interval 1ms --item-size 600B',
    async (text, compare) => {
      assert.match(text, /^Items reach .*queues dropped items.*queue peak +4\.0\nqueue drops /s);
      assert.not.match(await compare('--format', 'csv'), /superseded/);
    },
  ));

test('presets take their own names of settings, and say what they leave out', async () => {
  await simulated(
    '--protocol swim --preset mimir --parameter memberlist.rejoin-interval=1min --duration 5s',
    (text) => {
      assert.match(text, /dskit opens a TCP connection.*rejoin interval 60s/s);
      assert.not.match(text, 'Alertmanager');
    },
  );
  await simulated(
    '--protocol swim --preset alertmanager --parameter cluster.gossip-interval=1s --duration 5s',
    (text) => assert.match(text, /Alertmanager 0\.35\.0.*gossip interval 1s/s),
  );
});

test('a new address is answered with the time until views agree, or refused', async () => {
  const flags = '--restart 1@2s-4s:address=new --duration 3min';
  await simulated(`--protocol swim ${flags}`, (text) =>
    assert.match(
      text,
      /^On average, views agree \d\d\.\d s after.*\n.* holds a running node dead for \d\d\.\d s/,
    ),
  );
  for (const protocol of ['hyparview', 'flood', 'push-pull']) {
    const { code, stderr } = await gossip(
      ...`plan --nodes 9 --latency 1ms --protocol ${protocol} ${flags}`.split(' '),
    );
    assert.is(code, 2);
    assert.match(
      stderr,
      `--restart gives nodes a new address, but ${protocol} does not model addresses`,
    );
  }
});

test('a row without an optional parameter is compared as having its default', () =>
  inFolder({}, async (results) => {
    const run = ['run', ...SMALL, '--protocol', 'swim', '--results', results];
    await gossip(...run);
    await gossip(...run, '--parameter', 'packetBytes=9000');
    const { stdout } = await gossip('compare', results);
    assert.match(stdout, /packet bytes.*1,?400/s);
  }));

const MOVE = '--restart 1@1s-1001ms:address=new';
const QUEUE = '--require queue_peak<=5000 --exit-code';
for (const [name, command, passes, text] of [
  [
    'a former address breaks "views"',
    `run ${MOVE} --duration 3s --check views`,
    false,
    'at a former address',
  ],
  [
    'a default run outlasts an address conflict',
    `run ${MOVE} --check views`,
    true,
    'holds in all 10 runs',
  ],
  [
    'an open conflict meets no limit on false deaths',
    `compare ${MOVE} --duration 3s --require false_deaths<=1000 --exit-code`,
    false,
    'before views agreed on the new addresses',
  ],
  [
    'an unused queue meets no limit',
    `compare --preset alertmanager ${QUEUE}`,
    false,
    'nothing counts toward queue_peak',
  ],
  [
    'a row without a queue is not chosen for it',
    'compare --parameter broadcasts=true,false --items 50 --item-interval 1ms --require queue_peak<=5 --exit-code',
    false,
    'this value of broadcasts',
  ],
  [
    'a queue that is still filling meets no limit',
    `compare --preset alertmanager --items 500 --item-interval 1ms --duration 1s ${QUEUE}`,
    false,
    'in transit',
  ],
  [
    'a limit on the queue holds only for these items',
    `compare --preset alertmanager --items 50 --item-interval 10ms ${QUEUE}`,
    true,
    'higher with more items',
  ],
  [
    'a parameter without effect gets a notice',
    'run --preset mimir --parameter reclaimTime=1s --duration 1s',
    true,
    'reclaimTime has no effect while randomNames is on',
  ],
  [
    'the death of a former name is no false death',
    'run --preset alertmanager --rolling-restart all@1s:address=new:down=6s:wait=2s',
    true,
    /false deaths +0 \(.*log its former name as failed/s,
  ],
]) {
  test(name, () =>
    inFolder({}, async (results) => {
      const { code, stdout, stderr } = await gossip(
        ...`${command} --protocol swim --nodes 12 --seed 1 --jobs 1 --repetitions 10`.split(' '),
        '--results',
        results,
      );
      assert.match(stdout + stderr, text);
      assert.is(code === 0, passes);
    }),
  );
}

test.run();
