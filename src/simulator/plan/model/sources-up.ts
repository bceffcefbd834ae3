/** Keeps chance from putting a source among the nodes that are down from the start. */
import { type ListedFault, listFaults } from '../../model/faults/fault-list.ts';
import type { NodeFault, Outage } from '../../model/faults/settings.ts';
import { computeRunStart } from '../../model/node/progress.ts';
import { rumorValue } from '../../model/node/start.ts';
import { inferMode, type SimulationSpec } from '../../model/settings.ts';
import type { Setup } from '../../model/setup.ts';
import { parseTime } from './fault-times.ts';

/** Whether a source of a planned spec can be down from the start by chance, unless `withSourcesUp` is applied. */
export function mayStartDown(spec: SimulationSpec): boolean {
  const { start, source = 'random', redraw, runningFor, faults } = spec;
  const atStart = listFaults(faults).filter(beginsDown);
  if (start !== 'source' || atStart.length === 0) return false;
  if (source !== 'random') return atStart.some(isDrawn);
  const mode = inferMode(spec);
  // Broadcasts, running clusters and timed runs with a source of their own always draw among the nodes that are up.
  if (mode === 'broadcasts' || runningFor !== undefined) return false;
  return redraw === 'run' ? mode === 'rounds' : atStart.some(isDrawn);
}

function beginsDown({ kind, fault }: ListedFault): boolean {
  // The first round is 1, and the first instant 0.
  const isStart = (time?: number | string) =>
    time !== undefined && parseTime(time) === (typeof time === 'number' ? 1 : 0);
  if (kind === 'crash' || kind === 'leave') return isStart(fault.at);
  if (kind === 'pause') return fault.every === undefined && isStart(fault.from);
  return kind === 'restart' ? isStart(fault.from) : kind === 'join';
}

function isDrawn({ fault }: ListedFault): boolean {
  return !('nodes' in fault && fault.nodes) && !('where' in fault && fault.where);
}

/** Sources that all runs share are spared by the faults. Those of a single run are drawn among the nodes that are up. */
export function withSourcesUp(setup: Setup): Setup {
  const { start, faults, redraw, aggregate } = setup;
  if (start.kind !== 'source' || faults === undefined) return setup;
  if (start.source === 'random' && redraw === 'run')
    return { ...setup, start: { ...start, isUp: true } };
  const { values } = computeRunStart({ ...setup, behavior: undefined, faults: undefined }, 1);
  const spared = [...values.keys().filter((node) => values[node] === rumorValue(aggregate))];
  const spare = <Fault extends NodeFault>(fault: Fault): Fault =>
    fault.nodes.kind === 'random' ? { ...fault, nodes: { ...fault.nodes, spared } } : fault;
  const outages = faults.outages.map((outage) => (isFromStart(outage) ? spare(outage) : outage));
  const join = faults.join && { join: faults.join.map(spare) };
  return { ...setup, faults: { ...faults, outages, ...join } };
}

function isFromStart({ first, rollout }: Outage): boolean {
  return first.kind === 'fixed' && first.rounds === 0 && rollout === undefined;
}
