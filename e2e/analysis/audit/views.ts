/** Replays the beliefs in a trace, by the definitions of the manual and without the code of checks or outcomes. */
import type { Trace } from './trace.ts';

const LISTED = ['alive', 'suspect'];
const EXCLUDED = ['dead', 'left'];
/** An exclusion that has lasted this long is no passing false death. */
const LASTING_MS = 30_000;

/** Returns the false deaths and exclusions of a run, and the state of its views at the end. */
export function replayViews({ nodes, absences, beliefs, end }: Trace, isFull: boolean) {
  const up = nodes.map((node) => !absences[node][0]?.isJoin);
  const pairs = nodes.flatMap((node) =>
    nodes
      .filter((peer) => peer !== node)
      .map((peer) => ({
        node,
        peer,
        belief: isFull && up[node] && up[peer] ? 'alive' : 'unknown',
        excludedSince: Infinity,
      })),
  );
  type Entry = (typeof pairs)[number];
  const areUp = ({ node, peer }: Entry) => up[node] && up[peer];
  const isListed = ({ belief }: Entry) => LISTED.includes(belief);
  let falseDeaths = 0;
  let longestExclusion = 0;

  function updateExclusions(time: number): void {
    for (const pair of pairs) {
      longestExclusion = Math.max(longestExclusion, time - pair.excludedSince);
      if (!areUp(pair) || isListed(pair)) pair.excludedSince = Infinity;
      else if (EXCLUDED.includes(pair.belief))
        pair.excludedSince = Math.min(pair.excludedSince, Math.max(0, time));
    }
  }

  function setUp(node: number, isUp: boolean, isReset: boolean): void {
    up[node] = isUp;
    for (const pair of pairs) if (isReset && pair.node === node) pair.belief = 'unknown';
  }

  function believe({ time_ms, node, peer, belief }: Trace['beliefs'][number]): void {
    const entries = pairs.filter((pair) => pair.peer === peer);
    const entry = entries.find((pair) => pair.node === node)!;
    const isNews = !entries.some((pair) => up[pair.node] && pair.belief === 'dead');
    if (belief === 'dead' && isNews && areUp(entry) && time_ms >= 0) falseDeaths++;
    entry.belief = belief;
  }

  function areConnected(links: readonly Entry[]): boolean {
    const reached = new Set(nodes.filter((node) => up[node]).slice(0, 1));
    for (const next of reached)
      for (const { node, peer } of links)
        if (node === next || peer === next) reached.add(node).add(peer);
    return reached.size === up.filter(Boolean).length;
  }

  // The sort is stable, so at equal times, nodes stop and start before they believe anything.
  const steps = [
    ...nodes.flatMap((node) =>
      absences[node].flatMap(({ from, until, isReset }) => [
        { time: from, apply: () => setUp(node, false, false) },
        { time: until, apply: () => setUp(node, true, isReset) },
      ]),
    ),
    ...beliefs.map((event) => ({ time: event.time_ms, apply: () => believe(event) })),
  ];
  for (const { time, apply } of steps
    .filter(({ time }) => time < end)
    .sort((a, b) => a.time - b.time)) {
    apply();
    updateExclusions(time);
  }
  updateExclusions(end);

  const running = pairs.filter(areUp);
  const isWhole = isFull ? running.every(isListed) : areConnected(running.filter(isListed));
  const hasStale = pairs.some((pair) => up[pair.node] && !up[pair.peer] && isListed(pair));
  return {
    falseDeaths,
    longestExclusion,
    /** Whether full views list all nodes that are up, or partial views connect them. */
    isWhole,
    /** Whether the views are whole, and full ones list no node that is down. */
    isRight: isWhole && !(isFull && hasStale),
    /** Whether lasting exclusions cut the cluster in two, or partial views do not connect it. */
    isCut: isFull
      ? !areConnected(running.filter(({ excludedSince }) => end - excludedSince < LASTING_MS))
      : !isWhole,
  };
}
