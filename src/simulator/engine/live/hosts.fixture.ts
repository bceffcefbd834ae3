/** For tests: a live run on hosts whose clocks and network are virtual. Times are in microseconds. */
import { createHostedRun } from './hosted-run.ts';
import { createJudge } from './judge.ts';
import { withMeasuredLatencies } from './trace.ts';

/** Returns three hosts of unequal shares, with a latency for each pair. */
export function hostsOf({ graph: { nodeCount } }, latency = (a, b) => 100 + 3000 * (a + b)) {
  const ends = [1, nodeCount >> 1, nodeCount];
  return ends.map((end, a) => ({
    first: ends[a - 1] ?? 0,
    end,
    offset: 0,
    latencies: ends.map((_, b) => latency(a, b)),
  }));
}

/**
 * Executes a run and returns what its judge finds.
 *
 * @param options `wakeAt` returns when a host gets to what is due at a time; `skews` are the errors of the clocks
 */
export function runOnHosts(configuration, options = {}) {
  const { hosts = hostsOf(configuration), wakeAt = (_, due) => due } = options;
  const { skews = hosts.map(() => 0), repetition = 1 } = options;
  const judge = createJudge(configuration, repetition, hosts.length);
  const hostOf = (node) => hosts.findIndex(({ end }) => node < end);
  const inboxes = hosts.map(() => []);
  const nexts = skews.map((skew) => -skew);
  let now = Math.min(...nexts);
  const runs = hosts.map((nodes, host) =>
    createHostedRun(withMeasuredLatencies(configuration, hosts), repetition, {
      nodes,
      clock: () => now + skews[host],
      transmit(envelope) {
        const arrival = now + nodes.latencies[hostOf(envelope.to)];
        const inbox = inboxes[hostOf(envelope.to)];
        const before = inbox.findLastIndex((other) => other.arrival <= arrival);
        inbox.splice(before + 1, 0, { arrival, envelope });
      },
    }),
  );
  const dueAt = (host) =>
    nexts[host] === null
      ? Infinity
      : wakeAt(host, Math.min(nexts[host], inboxes[host][0]?.arrival ?? Infinity));
  for (let goesOn = true; goesOn; ) {
    const times = hosts.map((_, host) => dueAt(host));
    const host = times.indexOf(Math.min(...times));
    now = Math.max(now, times[host]);
    while (inboxes[host][0]?.arrival <= now) runs[host].receive(inboxes[host].shift().envelope);
    const next = runs[host].advance();
    nexts[host] = next === null ? null : next - skews[host];
    if (next === null) runs[host].end();
    const { facts, until } = runs[host].take();
    for (const piece of facts) judge.add(host, piece, piece[0]);
    goesOn = judge.add(host, new Float64Array(0), next === null ? Infinity : until);
  }
  const traced = hosts.map((host, index) => ({ ...host, lateness: runs[index].lateness() }));
  return judge.end({ hosts: traced, clockUncertainty: 0 });
}
