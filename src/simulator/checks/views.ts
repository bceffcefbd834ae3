/** Checks the views of a membership protocol at the end of a run. */
import type { TimedRun } from '../engine/events/measurements.ts';
import { findCutOff } from './connected.ts';
import type { Violation } from './properties.ts';

type ViewCheck = (
  run: TimedRun,
  nodeCount: number,
  nameOf: (node: number) => string,
) => Iterable<Violation>;

/** Every node that is up must list exactly the other nodes that are up, at their current addresses. */
export const checkFullViews: ViewCheck = function* (run, nodeCount, nameOf) {
  const isUp = Array.from({ length: nodeCount }, (_, node) => run.viewOf(node) !== null);
  for (const node of isUp.keys()) {
    const view = new Set(run.viewOf(node));
    for (let peer = 0; isUp[node] && peer < nodeCount; peer++) {
      const isOutdated = isUp[peer] && view.has(peer) && run.lacksAddress(node, peer);
      if (peer === node || (view.has(peer) === isUp[peer] && !isOutdated)) continue;
      const [name, other] = [node, peer].map((index) => `node ${nameOf(index)}`);
      const why = isOutdated ? ' at a former address' : ', which is gone';
      yield !view.has(peer)
        ? { kind: 'unlisted', text: `${name} does not list ${other}, which is up`, node, peer }
        : { kind: 'stale', text: `${name} still lists ${other}${why}`, node, peer };
    }
  }
};

/** The views must connect all nodes that are up, in either direction. */
export const checkPartialViews: ViewCheck = function* (run, nodeCount, nameOf) {
  const up = [...Array(nodeCount).keys()].filter((node) => run.viewOf(node) !== null);
  if (up.length === 0) return;
  const { inside: peer, outside } = findCutOff(up, (node) =>
    run.viewOf(node)!.filter((other) => !run.lacksAddress(node, other)),
  );
  for (const node of outside) {
    const text = `the overlay is split: no path of views joins node ${nameOf(node)} and node ${nameOf(peer)}`;
    yield { kind: 'split', text, node, peer };
  }
};
