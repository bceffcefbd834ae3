/** Plays a round of node services exchange by exchange. The nodes report only its end, and whom each of them called. */
import { useEffect, useMemo, useState } from 'preact/hooks';
import { Fate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import { indexNames } from '../../../../../node/state.ts';
import { count } from '../../format.ts';
import type { StageTrack } from '../run/stage/stage.tsx';
import { isSameRun, listNewFailures, type Services, toTrack } from './node-states.ts';

/** The exchanges of a round, in the order of their turns. */
export interface Turns {
  readonly initiators: number[];
  readonly partners: number[];
  readonly initiatorsBefore: number[];
  readonly partnersBefore: number[];
  /** A call that failed is drawn as a lost request. */
  readonly fates: number[];
  /** The values of all nodes before each exchange. */
  readonly values: number[][];
}

/** The rounds of larger graphs only light their edges. */
const MAX_PLAYED_NODES = 100;

/** Returns how long a round of this many nodes plays, in milliseconds; 0 if it does not. */
export function timeRound(nodes: number): number {
  if (nodes > MAX_PLAYED_NODES || matchMedia('(prefers-reduced-motion: reduce)').matches) return 0;
  return Math.min(4000, Math.max(1200, 250 * nodes));
}

/**
 * Works out the exchanges between two reports. Returns null unless each node that is up has had one turn, and these
 * turns, in the server's order, lead exactly to the reported values.
 */
export function findTurns({ report, before }: Services): Turns | null {
  const { nodes, isDown, addresses } = report;
  if (before === null || before.addresses.join() !== addresses.join()) return null;
  // Turns on clocks have no order.
  if (nodes.some(({ clock }) => clock !== undefined)) return null;
  const indexes = indexNames(nodes);
  const order = [...nodes.keys()]
    .filter((node) => !isDown[node])
    .sort((a, b) => (nodes[a].numericId ?? 0) - (nodes[b].numericId ?? 0));
  const turns: Turns = {
    initiators: [],
    partners: [],
    initiatorsBefore: [],
    partnersBefore: [],
    fates: [],
    values: [],
  };
  const values = before.nodes.map(({ value }) => value);
  for (const node of order) {
    const last = before.nodes[node];
    if (!isSameRun(last, nodes[node]) || nodes[node].turns !== last.turns! + 1) return null;
    const { lastPartner } = nodes[node];
    const partner = indexes.get(lastPartner || listNewFailures(last, nodes[node])[0]);
    // The partner is not watched.
    if (partner === undefined) continue;
    turns.initiators.push(node);
    turns.partners.push(partner);
    turns.initiatorsBefore.push(values[node]);
    turns.partnersBefore.push(values[partner]);
    turns.values.push([...values]);
    turns.fates.push(lastPartner === '' ? Fate.REQUEST_LOST : 0);
    if (lastPartner !== '')
      values[node] = values[partner] = Math.min(values[node], values[partner]);
  }
  const isExplained = nodes.every(({ value }, node) => value === values[node]);
  return isExplained && turns.values.length > 0 ? turns : null;
}

/** Returns what the stage draws. While a round plays, `isPlaying` is set, and the track is behind the latest report. */
export function useTurns(services: Services): { track: StageTrack; isPlaying: boolean } {
  const { report } = services;
  const duration = timeRound(report.nodes.length);
  const turns = useMemo(() => (duration > 0 ? findTurns(services) : null), [services]);
  const [progress, setProgress] = useState({ turns, share: 0 });
  useEffect(() => {
    if (turns === null) return;
    const start = performance.now();
    let frame = requestAnimationFrame(function advance() {
      const share = (performance.now() - start) / duration;
      setProgress({ turns, share });
      if (share < 1) frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [turns]);

  const exchanges = turns?.values.length ?? 0;
  const at = progress.turns === turns ? Math.min(1, progress.share) * exchanges : 0;
  const done = Math.floor(at);
  const track = useMemo(() => {
    if (turns === null) return toTrack(services);
    if (done === exchanges) return { ...toTrack(services), flashes: [] };
    const nodes = report.nodes.map((state, node) => ({
      ...state,
      value: turns.values[done][node],
    }));
    const within = `, exchange ${count(done + 1)} of ${count(exchanges)}`;
    const during = toTrack({ ...services, report: { ...report, nodes } }, within);
    return { ...during, flashes: [], exchange: null, exchangeText: '' };
  }, [services, turns, done]);
  if (turns === null || done === exchanges) return { track, isPlaying: false };
  const flight = { exchanges: turns, at, isAtOnce: false, final: track.shown.final };
  return { track: { ...track, flight }, isPlaying: true };
}
