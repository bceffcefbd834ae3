import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';

const callIn = (folder, line) => gossip(...line.split(' '), '--seed', '1', '--results', folder);
const call = (line) => inFolder({}, (folder) => callIn(folder, line));
const BOTH =
  '--protocol swim,scuttlebutt --nodes 12 --latency 1ms --crash 1@5s --warm-up 20s --repetitions 8';

for (const [name, flags, more] of [
  ['the cheaper protocol is faster too', '--parameter threshold=12', /\.$/],
  [
    'one has false deaths',
    '--parameter threshold=2',
    /; the number of false deaths .* with scuttlebutt/,
  ],
  [
    'they run under several conditions',
    '--parameter threshold=12 --loss 0,0.01',
    /^Nodes send 19 to 20 times/,
  ],
]) {
  test(`a headline has the detection time and the traffic if ${name}`, () =>
    inFolder({}, async (folder) => {
      for (const command of ['run', 'compare']) {
        const { stdout } = await callIn(folder, `${command} ${BOTH} ${flags}`);
        const headline = stdout.split('\n').slice(0, 2);
        assert.match(headline.join(), /time until (all know of a crash|dead for all)/);
        const cost =
          /odes send [\d.]+( to [\d.]+)? times as many bytes with scuttlebutt.* as with swim/;
        assert.match(headline.find((sentence) => cost.test(sentence)) ?? '', more, headline.join());
      }
    }));
}

test('in a sweep of sizes, it has the range of the traffic', async () => {
  const { stdout } = await call(`run ${BOTH.replace('12', '6,12')}`);
  assert.match(
    stdout.split('\n')[1],
    'Nodes send 13 to 21 times as many bytes with scuttlebutt as with swim.',
  );
});

test('a cluster whose digest fits no datagram is refused, in any row of a sweep', async () => {
  for (const [flags, limit] of [
    ['scuttlebutt --nodes 1309', '1,308'],
    ['flood+scuttlebutt --nodes 1309', '1,308'],
    ['scuttlebutt --nodes 63 --parameter nameBytes=9,1000', '62'],
  ]) {
    const { code, stderr } = await call(`run --protocol ${flags}`);
    assert.is(code, 2);
    assert.match(stderr, `fit into no datagram, which holds ${limit} members at most`);
  }
  const short = 'run --protocol scuttlebutt --warm-up 0s --duration 1s --repetitions 1';
  for (const flags of ['--nodes 62 --parameter nameBytes=1000', '--nodes 1309 --preset cassandra'])
    assert.is((await call(`${short} ${flags}`)).code, 0);
});

test('plan reports that refusal too', async () => {
  const { stdout } = await gossip('plan', '--protocol', 'scuttlebutt', '--nodes', '1309');
  assert.match(stdout, /Does not fit: .* fit into no datagram/);
});

test('a cluster that fell apart in the warm-up meets no limit on false deaths', async () => {
  const flags = '--protocol scuttlebutt --nodes 8 --repetitions 10 --duration 10min';
  const limited = (interval) =>
    call(`compare ${flags} --parameter interval=${interval} --require false_deaths<=5`);
  assert.match((await limited('3s')).stdout, /^With 95 % confidence/);
  assert.match((await limited('60s')).stdout, /^No verdict: 10 of 10 runs ended split/);
  for (const fault of ['0', '1@10s']) {
    const { stdout } = await call(`run ${flags} --parameter interval=60s --crash ${fault}`);
    assert.is(stdout.split('\n\n')[0].match(/ended split/g).length, 1);
    assert.not.match(stdout, 'No running node');
  }
});

test('a run that ends before the detector can react to a lasting fault gets no verdict', async () => {
  const flags =
    '--protocol scuttlebutt --preset cassandra --nodes 8 --slow 2:30s --repetitions 10 --require false_deaths<=20';
  assert.match(
    (await call(`compare ${flags} --duration 15s`)).stdout,
    /^No verdict: .*--duration 1min/,
  );
  assert.match((await call(`compare ${flags} --duration 1min`)).stdout, /^fails /m);
});

test("the time for swim's repairs does not count toward that reaction", async () => {
  const flags =
    '--protocol swim --preset alertmanager --nodes 8 --slow 1:100ms --repetitions 10 --require false_deaths<=20';
  assert.match((await call(`compare ${flags} --duration 29s`)).stdout, /^No verdict: runs ended/);
  assert.match((await call(`compare ${flags} --duration 30s`)).stdout, /^With 95 % confidence/);
});

test('below plumtree, which has a threshold too, that of phi goes by its alias', async () => {
  const detect = async (parameter) => {
    const flags = `--nodes 6 --crash 1@1s --repetitions 1 --parameter ${parameter}`;
    const { stdout } = await call(`run --protocol plumtree+scuttlebutt ${flags}`);
    assert.match(stdout, 'membership protocol is called phi_threshold');
    return Number(/crash after ([\d.]+) s/.exec(stdout)[1]);
  };
  assert.ok((await detect('phi_threshold=32')) > 2 * (await detect('threshold=32')));
});

test('settings under which no member could be convicted are refused', async () => {
  const { stderr } = await call(
    'run --protocol scuttlebutt --nodes 4 --preset cassandra --parameter interval=6s',
  );
  assert.match(stderr, 'raise maxLocalPause');
});

test.run();
