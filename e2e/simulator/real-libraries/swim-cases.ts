/** Runs the cases of swim.csv. The library `simulate` plans them as `gossip run` does, without a process for each. */
import { simulate, type TimedRow } from '../../../src/apps/library/index.ts';
import swim from '../../../src/simulator/model/protocols/builtin/swim/swim.ts';

/** The columns of swim.csv that describe a case. */
export type Case = Readonly<Record<string, string>>;
/** For each outcome, its value in each run. */
export type Samples = Record<string, number[]>;

/** The number of runs by scenario. They and the seed were set before the first comparison. */
export const RUNS = { crash: 200, update: 400, steady: 12 };
/** Returns the seconds of a steady run after its warm-up. */
export const steadySeconds = (nodes: number): number => 3840 / nodes;
/** The seconds after which gossip about an update has long ceased. */
export const CEASED = 3;

const DATAGRAMS = ['ping', 'ack', 'ping_req', 'nack', 'gossip'];

async function execute(given: Case, options: object, faults = {}): Promise<readonly TimedRow[]> {
  const { rows } = await simulate({
    protocol: 'swim',
    preset: given.preset,
    nodes: Number(given.nodes),
    seed: 1,
    latency: `${given.latency_ms}ms`,
    streams: given.streams,
    faults: { loss: Number(given.loss), ...faults },
    items: 0,
    itemSize: '8B',
    repetitions: RUNS[given.scenario],
    parameters: {
      gossipNodes: Number(given.gossip_nodes),
      tcpFallback: given.tcp_fallback === 'true',
      retransmitMult: Number(given.retransmit_mult),
      reconnectInterval: '0s',
      suspicionMult: Number(given.suspicion_mult),
      pushPullInterval: `${given.push_pull_s}s`,
    },
    ...options,
  });
  return rows;
}

const columns = (rows: readonly TimedRow[], names: string[]): Samples =>
  Object.fromEntries(names.map((name) => [name, rows.map((row) => row[name])]));

async function crash(given: Case): Promise<Samples> {
  const duration = given.preset === 'wan' ? '200s' : '40s';
  const rows = await execute(given, { duration }, { crash: { count: 1, at: '0s' } });
  if (rows.some(({ detected }) => detected !== 1)) throw new Error('a crash was not detected');
  return columns(rows, ['first_suspect_ms', 'first_dead_ms', 'all_dead_ms']);
}

/** No column counts the source in a quantile, so this notes when each node has the update. */
async function update(given: Case): Promise<Samples> {
  const runs: number[][] = [];
  let published = 0;
  const watched: typeof swim = {
    ...swim,
    publish(node, item) {
      published = node.now;
      runs.push([0]);
      swim.publish(node, item);
    },
    receive(node, from, message) {
      const before = node.state.updates.size;
      swim.receive(node, from, message);
      if (node.state.updates.size > before) runs.at(-1)!.push(node.now - published);
    },
  };
  const workload = { items: 1, duration: `${CEASED}s` };
  const rows = await execute(given, { ...workload, protocol: 'watched', protocols: { watched } });
  const nodes = Number(given.nodes);
  for (const [run, { max_ms, delivered }] of rows.entries()) {
    const times = runs[run];
    const isSame = Math.round(delivered * (nodes - 1)) === times.length - 1;
    if (!isSame || Math.abs(max_ms - times.at(-1)!) > 0.001)
      throw new Error('the noted deliveries are not those of the columns');
  }
  const until = (share: number) => runs.map((times) => times[Math.ceil(share * nodes) - 1]);
  return {
    p50_ms: until(0.5),
    p90_ms: until(0.9),
    // Push-pull would end an unfinished run, later than all others. Without it, the library has no value either.
    max_ms: until(1).flatMap((time) => time ?? (given.push_pull_s === '0' ? [] : Infinity)),
    missed_share: runs.map((times) => (nodes - times.length) / (nodes - 1)),
  };
}

async function steady(given: Case): Promise<Samples> {
  const rows = await execute(given, { duration: `${steadySeconds(Number(given.nodes))}s` });
  return {
    ...columns(rows, ['datagrams_per_s', 'false_suspicions', 'false_deaths']),
    datagram_bytes_per_s: rows.map((row) =>
      DATAGRAMS.reduce((sum, kind) => sum + row[`bytes_per_s_${kind}`], 0),
    ),
  };
}

/** Runs a case, and returns the outcomes that swim.csv has for it. */
export const runCase = (given: Case): Promise<Samples> =>
  ({ crash, update, steady })[given.scenario](given);
