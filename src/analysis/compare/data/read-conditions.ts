import { splitCamelCase } from '../../../base/text/index.ts';
import { endsCutOff, type Manifest, rulesOf } from '../../../simulator/manifests/manifest.ts';
import type { Start } from '../../../simulator/model/index.ts';
import {
  appliesIn,
  describeFields,
  isTimed,
  SETTINGS,
  type SettingName,
  settingsWhere,
  settingText,
} from '../../../simulator/model/settings.ts';
import { describeEnd } from '../../../simulator/plan/model/until.ts';
import type { Conditions } from './conditions.ts';
import { describeStart } from './start-texts.ts';

/** The data that conditions are read from. */
interface ConditionsInput extends Pick<Manifest, 'spec' | 'schedule' | 'seed'> {
  readonly rules: number;
  readonly isCutOffEnded: boolean;
  readonly graph: Omit<Conditions, 'graph' | 'fields' | 'furtherRuns'> & { readonly name: string };
  readonly start: Start['kind'];
}

/** Returns the conditions of a stored simulation's runs on one of its graphs. */
export function readConditions(manifest: Manifest, index: number): Conditions {
  const graph = manifest.graphs[index];
  const start = startOn(manifest, index);
  // Use the hash that ignores edge weights, so that algorithms that read weights stay comparable with the others.
  const sha256 = ('unweightedSha256' in graph && graph.unweightedSha256) || graph.sha256;
  if (isTimed(manifest.spec)) return readTimedConditions(manifest, { ...graph, sha256 });
  const rules = { rules: rulesOf(manifest), isCutOffEnded: endsCutOff(manifest) };
  return readRoundConditions({ ...manifest, ...rules, graph: { ...graph, sha256 }, start });
}

/**
 * The conditions that apply to both exchange protocols and broadcast protocols. A condition that applies to only one
 * kind is excluded, because it would put the two kinds in separate tables.
 */
const TIMED_CONDITIONS = settingsWhere(
  (setting) =>
    setting === SETTINGS.nodeTable ||
    (setting.role === 'condition' &&
      !appliesIn(setting, 'rounds') &&
      appliesIn(setting, 'exchanges')),
);

function readTimedConditions(manifest: Manifest, graph: ConditionsInput['graph']): Conditions {
  const { spec } = manifest;
  const { nodes, faults, aggregate, tolerance } = spec;
  const { name, sha256, edges, connection, origin } = graph;
  return {
    ...(nodes === undefined
      ? { graph: name, sha256, nodes: graph.nodes, edges, connection, origin }
      : { graph: `${nodes} nodes`, sha256: `${nodes} nodes`, nodes, edges: null, isNetwork: true }),
    isTimed: true,
    fields: {
      ...formatSettings(spec, TIMED_CONDITIONS),
      // Live runs from different commands (measurements) may have used different hosts, so they are not comparable.
      ...(spec.measurement !== undefined && { measurement: spec.measurement }),
      ...(faults !== undefined && { faults: describeFields(faults) }),
      ...(aggregate === 'mean' && { aggregate, tolerance: String(tolerance) }),
      rules: String(rulesOf(manifest)),
    },
    furtherRuns: `further runs on the same ${nodes === undefined ? 'graph' : 'network'}${spec.live ? ' and hosts' : ''}`,
  };
}

/** Returns the kind of start values on a graph of a stored simulation. */
export function startOn({ spec, graphs }: Manifest, index: number): Start['kind'] {
  const graph = graphs[index];
  // Format 1 manifests do not record whether a graph provides start values, so assume that they were drawn at random.
  const guess = spec.randomInitialization === false ? 'numbers' : 'random';
  return 'start' in graph ? graph.start : (spec.start ?? guess);
}

/** Returns the conditions of runs without a manifest, such as runs of the original Python implementation. */
export function unknownConditions(graph: string): Conditions {
  return {
    graph,
    sha256: null,
    nodes: null,
    edges: null,
    fields: {},
    furtherRuns: 'further runs on the same graph',
  };
}

/** The conditions that `readRoundConditions` formats individually, because their meaning depends on other settings. */
const SPECIALLY_FORMATTED: readonly SettingName[] = [
  ...(['schedule', 'aggregate', 'clock', 'tolerance', 'faults', 'until'] as const),
  ...(['randomInitialization', 'start', 'source', 'sources', 'redraw'] as const),
];
const OTHERS = settingsWhere(({ role }) => role === 'condition').filter(
  ([name]) => !SPECIALLY_FORMATTED.includes(name),
);

/** Returns the conditions of a spec that need no special formatting, as strings keyed by readable name. */
export function otherConditions(spec: Manifest['spec']): Record<string, string> {
  return formatSettings(spec, OTHERS);
}

function formatSettings(spec: Manifest['spec'], settings: typeof OTHERS): Record<string, string> {
  // `none` is the network of the stored specs that have no MTU.
  const given = settings.filter(
    ([name]) => spec[name] !== undefined && !(name === 'mtu' && spec.mtu === 'none'),
  );
  return Object.fromEntries(
    given.map(([name, setting]) => [splitCamelCase(name, ' '), settingText(setting, spec[name])]),
  );
}

function readRoundConditions({
  spec,
  schedule,
  seed,
  rules,
  isCutOffEnded,
  graph,
  start,
}: ConditionsInput): Conditions {
  const { aggregate, tolerance, redraw } = spec;
  const { sources = 1, clock } = spec;
  const source = String(spec.source ?? 'random');
  const which = sources > 1 ? `${source} (${sources} nodes)` : source;
  const isDrawn = start === 'random' || (start === 'source' && source === 'random');
  return {
    graph: graph.name,
    sha256: graph.sha256,
    nodes: graph.nodes,
    edges: graph.edges,
    ...(graph.connection && { connection: graph.connection }),
    ...(graph.origin && { origin: graph.origin }),
    fields: {
      schedule,
      aggregate,
      ...(clock !== undefined && { 'clock rate': String(clock.rate) }),
      ...(aggregate === 'mean' && { tolerance: String(tolerance) }),
      start: `${start}${start === 'source' ? ` ${which}` : ''}${isDrawn && redraw === 'run' ? ' each run' : ''}`,
      ...(spec.faults !== undefined && { faults: describeFields(spec.faults) }),
      ...((isCutOffEnded || (spec.faults ?? spec.until ?? spec.interest) !== undefined) && {
        end: describeEnd(spec, isCutOffEnded),
      }),
      ...otherConditions(spec),
      // A different seed draws different start values, and that difference alone can make runs slower or faster.
      ...(isDrawn && redraw === 'graph' && { 'seed of the start': String(seed) }),
      rules: String(rules),
    },
    furtherRuns: describeStart(createPlaceholderStart(start, isDrawn, sources), spec).furtherRuns,
  };
}

/** Returns a placeholder `Start` of the given kind. It omits the data, which is not needed to describe the start. */
function createPlaceholderStart(kind: Start['kind'], isDrawn: boolean, count: number): Start {
  if (kind === 'source') return { kind, source: isDrawn ? 'random' : 'max-degree', count };
  return kind === 'values' ? { kind, values: new Float64Array() } : { kind };
}
