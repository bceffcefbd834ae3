import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';

const LINK = '--nodes 2 --source 0 --seed 1 --jobs 1 --repetitions 1';

/** Simulates two nodes, and returns the output with the stored runs. */
function run(flags, files = {}) {
  return inFolder(files, async (folder) => {
    const results = `${folder}/results`;
    const args = [...`${LINK} ${flags}`.split(' '), '--protocols', folder, '--results', results];
    const { code, stdout, stderr } = await gossip('run', ...args);
    assert.is(code, 0, stderr);
    const runs = JSON.parse((await gossip('results', results, '--format', 'json')).stdout);
    return { stdout, stderr, runs };
  });
}

const byColumn = (runs, key, value) =>
  Object.fromEntries(runs.map((row) => [row[key], row[value]]));

test('streams are tcp by default, and take a list', async () => {
  const flags = '--protocol flood --item-size 16KiB --items 2';
  const { runs, stdout } = await run(`${flags} --explain`);
  assert.equal(byColumn(runs, 'streams', 'mean_ms'), { tcp: 150 });
  assert.match(stdout, 'streams tcp');
  const listed = await run(`${flags} --streams tcp-no-idle-restart,quic,retransmitted`);
  assert.equal(byColumn(listed.runs, 'streams', 'mean_ms'), {
    'tcp-no-idle-restart': 100,
    quic: 50,
    retransmitted: 50,
  });
});

test('one byte more than a segment does not decide whether an item crosses a partition', async () => {
  const flags = '--protocol flood --partition 0.5@0s-25s --items 1 --duration 2min';
  const { runs } = await run(`${flags} --item-size 1433B,1434B`);
  assert.equal(byColumn(runs, 'item_bytes', 'delivered'), { 1433: 1, 1434: 1 });
});

test('--uplink takes a list, and needs --upload to matter', async () => {
  const { runs, stderr } = await run('--protocol flood --uplink fair,fifo');
  assert.equal(runs.map(({ uplink }) => uplink).sort(), ['fair', 'fifo']);
  assert.match(stderr, '--uplink has no effect, since upload rates are unlimited');
});

test('gossipsub and flood survive a cut of 15 s, and the answer says why plumtree does not', async () => {
  const flags = '--protocol gossipsub,flood,plumtree --partition 0.5@5s-20s';
  const { runs, stdout } = await run(flags);
  const { gossipsub, flood, plumtree } = byColumn(runs, 'protocol', 'delivered');
  assert.equal([gossipsub, flood, plumtree < 1], [1, 1, true]);
  assert.match(stdout, /timeouts differ \(.*plumtree 10s\).* add --stream-timeout 30s/);
  const same = await run(`${flags} --stream-timeout 30s`);
  assert.is(byColumn(same.runs, 'protocol', 'delivered').plumtree, 1);
  assert.not.match(same.stdout, 'timeouts differ');
});

test('a burst overflows the 32 frames that wait behind the one being written', async () => {
  const burst = '--protocol gossipsub --items 50 --item-interval 1us --item-size 128KiB';
  for (const network of ['--streams tcp', '--streams reliable --upload 100Mbit']) {
    const { runs, stdout } = await run(`${burst} ${network}`);
    // Counters are means over both nodes.
    assert.equal([runs[0].delivered, runs[0].dropped_frames], [33 / 50, 17 / 2]);
    assert.match(stdout, 'Outbound queues overflowed');
  }
  const { runs, stdout } = await run(`${burst} --parameter outboundQueue=0`);
  assert.equal([runs[0].delivered, runs[0].dropped_frames], [1, 0]);
  assert.not.match(stdout, 'overflowed');
});

test('the fix for a backlog in congestion windows works', async () => {
  const flags = '--protocol flood --item-size 1MB --loss 0.05';
  const { stdout } = await run(flags);
  const [, fix] = /to fix this, let the backlog drain with (.+)\.$/m.exec(stdout);
  const { runs } = await run(`${flags} ${fix}`);
  assert.equal([runs[0].delivered, runs[0].backlog_bytes], [1, 0]);
});

test('a backlog is noticed if only the framing exceeds a segment', async () => {
  const flags = '--item-size 1448B --loss 0.1 --item-interval 5ms --items 500';
  assert.match((await run(`--protocol flood ${flags}`)).stdout, 'ended with a backlog');
});

test('a saturated uplink is not taken for a small window', async () => {
  const { stdout } = await run('--protocol flood --item-size 1MB --upload 1Mbit --items 2');
  assert.match(stdout, 'raise --upload');
});

test('a run that outlasts all retries after a cut is not cut short', async () => {
  const flags = '--protocol flood --partition 0.5@0s-41s --items 2 --item-interval 42s --duration';
  assert.match((await run(`${flags} 54s`)).stdout, 'more items may still have been in transit');
  assert.not.match((await run(`${flags} 75s`)).stdout, 'more items may still have been in transit');
});

test('the answer says if only some rows count copies for unreachable peers', async () => {
  const flags = '--protocol flood --partition 0.5@1s-41s --item-size';
  assert.match((await run(`${flags} 1kB,20kB`)).stdout, 'do not compare bytes');
  assert.match((await run(`${flags} 1kB --streams tcp,reliable`)).stdout, 'do not compare bytes');
  assert.not.match((await run(`${flags} 200B,1kB`)).stdout, 'do not compare');
  assert.not.match((await run(`${flags} 20kB --streams tcp,quic`)).stdout, 'do not compare');
});

test("items above a library's limit get a warning with a size that fits", async () => {
  for (const [protocol, size, library] of [
    ['gossipsub', '1MiB', 'go-libp2p-pubsub'],
    ['flood', '2MB', 'go-libp2p-pubsub'],
    ['plumtree', '4KiB', 'iroh-gossip'],
    ['plumtree+hyparview', '4KiB', 'iroh-gossip'],
  ]) {
    const flags = `--protocol ${protocol} --items 1 --item-size`;
    const { stderr } = await run(`${flags} ${size}`);
    assert.match(
      stderr,
      `but ${library} would not deliver them, because with framing they exceed its default message size limit`,
    );
    const [, fitting] = /--item-size (\d+B)/.exec(stderr);
    assert.not.match((await run(`${flags} ${fitting}`)).stderr, 'limit');
  }
});

test('a custom protocol has limits, a backlog and urgent messages, and may call a counter uplink', async () => {
  const source = `export default {
    summary: 'sends padding first',
    counters: { uplink: 'waiting messages' },
    libraryLimits: { library: 'mine', itemBytes: 100, streamTimeout: 5000 },
    publish(node, item) {
      node.send(1, -1, 20000);
      node.send(1, -1, 1000000);
      node.sendUrgent(1, item, 200);
      node.count('uplink', node.backlog(1));
    },
    receive(node, from, item) {
      if (item >= 0) node.deliver(item, from);
    },
  };`;
  const { runs, stderr } = await run('--protocol padded --items 1', { 'padded.ts': source });
  assert.equal([runs[0].mean_ms, runs[0].uplink, runs[0].stream_timeout_ms], [150, 3 / 2, 5000]);
  assert.match(stderr, /but mine would not deliver them, .* message size limit/);
});

test.run();
