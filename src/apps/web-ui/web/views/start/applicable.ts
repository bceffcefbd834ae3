/** Decides which settings and parameters apply to the protocols that a form selects, from the server's declarations. */
import type {
  ListStrategiesResponse,
  ProtocolChoice,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { SETTING_DEFAULTS } from '../../../../../simulator/model/notation/setting-defaults.gen.ts';
import { splitLatencies, TABLE_FILE } from '../../../../../simulator/model/time/latency-list.ts';
import { expandAlgorithms } from './all-algorithms.ts';
import { type Form, splitList } from './form.ts';
import { type FieldSchema, formFields, parseSchemaProperties, type Schemas } from './schema.ts';

/** What the server offers. */
export interface Offer extends Pick<ListStrategiesResponse, 'strategies' | 'protocols'> {
  /** The fields of a Simulation's spec that a form can show. */
  readonly spec: Schemas;
  /** The algorithms that the keyword `all` stands for. */
  readonly allAlgorithms: readonly string[];
}

/** What applies to a form. */
export interface Applicable {
  readonly protocols: readonly ProtocolChoice[];
  /** Whether the nodes of any selected protocol choose partners with a strategy. */
  readonly usesAlgorithm: boolean;
  readonly fields: Schemas;
  /** The fields that may have nothing to act on, and so stay folded. */
  readonly unlikely: readonly string[];
  /** The parameters of the strategies and protocols, each with the names of those that have it. */
  readonly parameters: ReadonlyMap<string, { readonly schema: FieldSchema; readonly of: string[] }>;
}

/** Reads the server's declarations. */
export function parseOffer({
  strategies,
  protocols,
  specSchema,
}: Pick<ListStrategiesResponse, 'strategies' | 'protocols' | 'specSchema'>): Offer {
  const schemas = parseSchemaProperties(specSchema);
  const allAlgorithms = schemas.algorithm?.['x-all'] ?? [];
  return { strategies, protocols, spec: formFields(schemas), allAlgorithms };
}

/** Returns the names of the selected protocols. */
export function listProtocolNames({ fields }: Form): string[] {
  const names = splitList(fields.protocol);
  return names.length > 0 ? names : [SETTING_DEFAULTS.protocol];
}

/**
 * Returns the selected protocols that the server has. A pair that it cannot join counts as its two parts, so that their
 * settings stay in the form while it shows the server's reason.
 */
export function listProtocols(form: Form, { protocols }: Offer): ProtocolChoice[] {
  const names = listProtocolNames(form).flatMap((name) =>
    protocols.some((protocol) => protocol.name === name) ? name : name.split('+'),
  );
  return protocols.filter(({ name }) => names.includes(name));
}

/** Whether a protocol always spreads a rumor from its sources, as an epidemic does. */
export function impliesRumor({ fixedSettings }: ProtocolChoice): boolean {
  return fixedSettings.includes('start');
}

/** Returns what applies to a form. */
export function findApplicable(form: Form, offer: Offer): Applicable {
  const { graph } = form;
  const protocols = listProtocols(form, offer);
  const isOpen = ([path]: [string, unknown]) =>
    protocols.length === 0 ||
    protocols.some(({ fixedSettings }) => !fixedSettings.includes(path.split('.')[0]));
  // What was typed for another protocol stays in the form, but must have no effect.
  const fields = Object.fromEntries(Object.entries(form.fields).filter(isOpen));
  const hasExchanges = protocols.some(({ kind }) => kind === 'exchange');
  const hasBroadcasts = protocols.some(({ kind }) => kind !== 'exchange');
  const isTimed = hasBroadcasts || Boolean(fields.latency?.trim() || fields.period?.trim());
  const usesAlgorithm = protocols.some((protocol) => protocol.usesAlgorithm);
  const modes = { rounds: !isTimed, exchanges: isTimed && hasExchanges, broadcasts: hasBroadcasts };
  const hasGraph = graph?.kind !== 'none';
  const has = (field: string, value: string) => splitList(fields[field]).includes(value);
  const hasSource = has('start', 'source') || protocols.some(impliesRumor);
  const hasPeers = !hasGraph && protocols.some(({ kind }) => kind === 'broadcast');
  // Without a latency, a timed simulation reads those on the edges of a file.
  const mayReadEdges = !fields.latency?.trim() && graph?.kind === 'file';
  const readsLatencies =
    mayReadEdges ||
    splitLatencies(fields.latency ?? '').some(
      (value) => TABLE_FILE.test(value) || value.startsWith('edges'),
    );
  // What the modes of a setting do not tell.
  const conditions: Readonly<Record<string, boolean>> = {
    nodes: !hasGraph,
    peers: hasPeers,
    redraw: !hasBroadcasts || hasExchanges || hasPeers,
    connect: hasGraph,
    orderNodes: hasGraph,
    communities: usesAlgorithm,
    measureDecimals: usesAlgorithm,
    start: hasExchanges,
    source: hasBroadcasts || hasSource,
    sources: hasSource,
    tolerance: has('aggregate', 'mean'),
    'clock.rate': has('schedule', 'asynchronous'),
    preset: protocols.some(({ presets }) => presets.length > 0),
    roundTrip: readsLatencies,
    latencyUnit: readsLatencies,
    latencyColumn: readsLatencies,
  };
  const applies = ([name, schema]: [string, FieldSchema]) =>
    // A latency turns a simulation in rounds into a timed one.
    name === 'latency' ||
    ((conditions[name] ?? true) &&
      (isTimed || !schema['x-in-time']) &&
      (schema['x-modes']?.some((mode) => modes[mode]) ?? true));
  const applicable = Object.entries(offer.spec)
    .filter(isOpen)
    .filter(applies)
    .map(([name, schema]) => [name, isTimed && schema['x-duration'] ? toDuration(schema) : schema]);
  const algorithms = usesAlgorithm ? expandAlgorithms(form.algorithms, offer) : [];
  const strategies = offer.strategies.filter(({ name }) => algorithms.includes(name));
  const parameters = listParameters([...protocols, ...strategies]);
  const unlikely = mayReadEdges ? ['roundTrip', 'latencyUnit', 'latencyColumn'] : [];
  return { protocols, usesAlgorithm, fields: Object.fromEntries(applicable), unlikely, parameters };
}

function toDuration(schema: FieldSchema): FieldSchema {
  return { description: schema.description, 'x-list': schema['x-list'], 'x-dimension': 'duration' };
}

function listParameters(owners: readonly Pick<ProtocolChoice, 'name' | 'parametersSchema'>[]) {
  const parameters = new Map<string, { schema: FieldSchema; of: string[] }>();
  for (const { name: owner, parametersSchema } of owners) {
    for (const [name, schema] of Object.entries(parseSchemaProperties(parametersSchema))) {
      // All parameters but `favor` can be swept.
      const entry = parameters.get(name) ?? {
        schema: { ...schema, 'x-list': name !== 'favor' },
        of: [],
      };
      parameters.set(name, { ...entry, of: [...entry.of, owner] });
    }
  }
  return parameters;
}
