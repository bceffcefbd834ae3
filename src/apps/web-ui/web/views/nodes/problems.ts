/** Says what is wrong with node services. */

import { capitalized } from '../../../../../analysis/answer/format.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { indexNames } from '../../../../../node/state.ts';
import { findComponents } from '../../../node-components.ts';
import { count } from '../../format.ts';
import { shortName } from '../../graph/names.ts';
import { listCutOff } from './cut-off.ts';
import { mapLabels } from './names.ts';

export interface Trouble {
  /** In plain words, the most important first. */
  readonly problems: readonly string[];
  /** Errors as they were reported, with addresses and codes. */
  readonly details: readonly string[];
}

const MAX_NAMES = 5;
const LIST = new Intl.ListFormat('en');

/** Describes the nodes that have failed, are down, cut off or unwell, the calls that fail between the others, and errors of their strategies. */
export function describeTrouble(report: WatchedNodes): Trouble {
  const { nodes, isDown } = report;
  const calls = listFailedCalls(report);
  const silent = new Set(calls.filter((call) => !call.isToDown).map(({ partner }) => partner));
  const errors = nodes.flatMap(({ strategyProblem = '' }, node) =>
    isDown[node] ? [] : strategyProblem,
  );
  const problems = [
    describeMissing(report),
    ...describeUnwell(report, 'saveProblem', 'cannot save'),
    ...describeUnwell(report, 'readinessProblem', 'cannot serve entries yet'),
    silent.size > 0 ? `Calls to ${nameNodes([...silent])} fail.` : '',
    ...errors,
  ];
  return {
    problems: problems.filter((problem) => problem !== ''),
    details: calls.map(({ text }) => text),
  };
}

/** Names the nodes that have failed, are down or are cut off. */
function describeMissing(report: WatchedNodes): string {
  const failed = listFailed(report);
  const cutOff = listCutOff(report).map((node) => report.graph!.names[node]);
  const clauses = [
    toClause(failed, 'has failed', 'have failed'),
    describeDown(report, failed),
    toClause(cutOff, 'is cut off', 'are cut off'),
  ];
  return clauses
    .filter(Boolean)
    .map((clause) => `${capitalized(clause)}.`)
    .join(' ');
}

/** In a graph, a node that has failed is simply down. */
function listFailed(report: WatchedNodes): string[] {
  if (!report.nodes.some(({ clock }) => clock?.members)) return [];
  const labels = mapLabels(report);
  return report.members
    .filter(({ status }) => status === 'failed')
    .map(({ name }) => labels.get(name) ?? name);
}

/** Names the nodes that are up and have a kind of problem, with the reason of the first. */
function describeUnwell(
  { nodes, isDown, graph }: WatchedNodes,
  field: 'saveProblem' | 'readinessProblem',
  what: string,
): string[] {
  const unwell = [...nodes.keys()].filter((node) => !isDown[node] && nodes[node].clock?.[field]);
  if (unwell.length === 0) return [];
  const subject = nameNodes(unwell.map((node) => graph!.names[node]));
  const whose = unwell.length > 1 ? ' The first says' : ' It says';
  return [`${capitalized(subject)} ${what}.${whose}: ${nodes[unwell[0]].clock![field]}.`];
}

function describeDown(report: WatchedNodes, failed: readonly string[]): string {
  const down = report.graph!.names.filter((_, node) => report.isDown[node]);
  const state = (labels: readonly string[]): string => toClause(labels, 'is down', 'are down');
  if (canAgree(report)) return state(down.filter((label) => !failed.includes(label)));
  return `the nodes cannot all agree, because ${state(down) || 'they are not connected'}`;
}

/** False only if it is certain that the minimum cannot reach some node that is up. */
function canAgree(report: WatchedNodes): boolean {
  const { up, hasUnseen, componentOf } = findComponents(report);
  const minimums = new Map<number, number>();
  for (const node of up) {
    const component = componentOf(node);
    minimums.set(
      component,
      Math.min(minimums.get(component) ?? Infinity, report.nodes[node].value),
    );
  }
  return hasUnseen || new Set(minimums.values()).size <= 1;
}

/** A node may not call a neighbor again for a long time, so a failure also ends when that neighbor has restarted. */
function listFailedCalls({ nodes, isDown, graph }: WatchedNodes) {
  const indexes = indexNames(nodes);
  const labels = graph!.names;
  return [...nodes.keys()]
    .filter((caller) => !isDown[caller])
    .flatMap((caller) =>
      nodes[caller].neighbors.flatMap(({ name, problem, failedAtMs }) => {
        const node = indexes.get(name) ?? -1;
        if (failedAtMs === undefined || failedAtMs < (nodes[node]?.startedAtMs ?? 0)) return [];
        const partner = labels[node] ?? name;
        const text = `${labels[caller]} got no answer from ${partner}: ${problem}`;
        return { partner, isToDown: isDown[node], text };
      }),
    );
}

/** Returns "node 7 is down" or "nodes 7 and 9 are down". Without names, it returns an empty string. */
function toClause(names: readonly string[], singular: string, plural: string): string {
  if (names.length === 0) return '';
  return `${nameNodes(names)} ${names.length === 1 ? singular : plural}`;
}

/** Returns "node 7" or "nodes 7 and 9". Without the noun, a name could pass for a count. */
function nameNodes(names: readonly string[]): string {
  const shown = names.slice(0, MAX_NAMES).map(shortName);
  if (names.length > MAX_NAMES) shown.push(`${count(names.length - MAX_NAMES)} more`);
  return `${names.length === 1 ? 'node' : 'nodes'} ${LIST.format(shown)}`;
}
