/**
 * The inputs of runs that no setting shows, such as custom code and the attributes in a graph's file. Files can be
 * edited between two simulations, so equal settings do not imply equal inputs.
 */
import { fingerprint } from '../../../base/plugins/hashes.ts';
import { LATENCY_PREFIX } from '../../../graph/listed-edges.ts';
import type { Manifest } from '../../../simulator/manifests/manifest.ts';
import type { SettingValues } from '../../../simulator/model/setting-values.ts';
import { SETTINGS, tableName } from '../../../simulator/model/settings.ts';
import type { Conditions } from './conditions.ts';

/** An input, and the value that a sample has for it. */
interface Input {
  /** The name of its variable. */
  readonly name: string;
  /** What the input belongs to, such as a protocol. Only the values of one owner are compared. */
  readonly owner: string;
  readonly value: string;
}

/** What a manifest records about the inputs of its runs on one graph. */
export interface Inputs {
  /** The hash of the graph with all attributes in use. */
  readonly sha256: string;
  /** The attributes in use. `value` is a hash, or empty if the manifest is too old to have one. */
  readonly attributes: readonly Input[];
  /** Identifies the command and the graph's file in such an old manifest. A command reads each file once. */
  readonly reading?: string;
  readonly others: readonly Input[];
  /** Whether the strategy reads communities that the Louvain method drew from the seed. */
  readonly hasDetectedCommunities: boolean;
  /** The file of each table, keyed by its name in results, such as table:3fa9c1d2. */
  readonly files: Readonly<Record<string, string>>;
}

/** The fields of a sample that depend on its inputs. */
interface Described {
  readonly inputs?: Inputs;
  readonly settings: SettingValues;
  readonly conditions: Conditions;
}

/** The inputs that describe the network, which rows must share to be ranked. */
export const NETWORK_INPUTS = /^(node_attribute_|edge_latencies$|region_latencies$)/;
/** The inputs that belong to a strategy or a protocol, and so are part of what is compared. */
export const COMPARED_INPUTS = /^(edge_attribute_|(strategy|protocol)_code$|betweenness_sample$)/;

const HASH_DIGITS = 8;

/** Returns the inputs of a stored simulation's runs on one of its graphs. */
export function readInputs(manifest: Manifest, index: number): Inputs {
  const { spec, strategy, protocol, timestamp } = manifest;
  const { name: graph, sha256, file, betweennessSample, communities } = manifest.graphs[index];
  const recorded = manifest.format === 1 ? undefined : manifest;
  const { attributes = [], edgeAttributes = [], attributeHashes } = recorded?.graphs[index] ?? {};
  const used = [
    ...attributes.map((name) => ({ name: `node_attribute_${name}`, owner: name })),
    ...edgeAttributes.map((name) => ({
      name: name.startsWith(LATENCY_PREFIX) ? 'edge_latencies' : `edge_attribute_${name}`,
      owner: name,
    })),
  ];
  const codeInput = (name: string, owner: string, code?: Manifest['strategy']) => ({
    name,
    owner,
    value: code ? fingerprint(code)!.slice(0, HASH_DIGITS) : 'built-in',
  });
  const others = [
    codeInput('strategy_code', spec.algorithm, strategy),
    codeInput('protocol_code', spec.protocol ?? SETTINGS.protocol.default, protocol),
    {
      name: 'betweenness_sample',
      owner: `${spec.algorithm} ${graph}`,
      value: String(betweennessSample ?? 'all'),
    },
  ];
  // Only a custom table has its hash in `latency`. The built-in table can change between versions.
  if (spec.latency?.startsWith('regions')) {
    const value = tableName(JSON.stringify(spec.regions?.ms ?? null));
    others.push({ name: 'region_latencies', owner: spec.latency, value });
  }
  return {
    sha256,
    attributes: used.map((input, at) => ({ ...input, value: attributeHashes?.[at] ?? '' })),
    ...(used.length > 0 && !attributeHashes && { reading: tableName(`${timestamp} ${file}`) }),
    others,
    hasDetectedCommunities: communities !== null && spec.communities !== 'planted',
    files: readTableFiles(manifest),
  };
}

/**
 * Adds each input in which samples differ to their settings, so that answers name it like any other variable. An input
 * of the network also becomes one of their conditions. Samples that do not use such an input keep their identity.
 */
export function withDifferingInputs<Sample extends Described>(
  samples: readonly Sample[],
): Sample[] {
  const known = samples.filter(({ inputs }) => inputs !== undefined);
  const uses = [...Map.groupBy(known, ({ conditions }) => conditions.sha256)].flatMap(
    ([graph, onGraph]) => {
      const identify = createAttributeLookup(onGraph.map(({ inputs }) => inputs!));
      return onGraph.flatMap((sample) => {
        const attributes = sample.inputs!.attributes.map((input) => ({
          name: input.name,
          owner: `${graph} ${input.owner}`,
          value: identify(sample.inputs!, input).slice(0, HASH_DIGITS),
        }));
        return [...attributes, ...sample.inputs!.others].map((input) => ({ ...input, sample }));
      });
    },
  );
  const differing = [...Map.groupBy(uses, ({ name, owner }) => `${name} ${owner}`).values()].filter(
    (same) => same.some(({ value }) => value !== same[0].value),
  );
  const bySample = Map.groupBy(differing.flat(), ({ sample }) => sample);
  return samples.map((sample) => {
    if (!bySample.has(sample)) return sample;
    const settings = { ...sample.settings };
    const fields = { ...sample.conditions.fields };
    for (const { name, value } of bySample.get(sample)!) {
      settings[name] = value;
      if (NETWORK_INPUTS.test(name)) fields[name.replaceAll('_', ' ')] = value;
    }
    return { ...sample, settings, conditions: { ...sample.conditions, fields } };
  });
}

/**
 * Returns a function that identifies the values of an attribute among inputs on one graph. Without a recorded hash,
 * values count as equal only if they come from the same command, or if the hashes of the whole graphs are equal.
 */
function createAttributeLookup(all: readonly Inputs[]) {
  const distinct = [
    ...new Map(all.map((inputs) => [`${inputs.sha256} ${inputs.reading}`, inputs])).values(),
  ];
  // The fewer attributes a hash covers, the more likely it is that another command has the same hash.
  distinct.sort((a, b) => a.attributes.length - b.attributes.length);
  return (inputs: Inputs, { name, owner, value }: Input): string => {
    if (value !== '') return value;
    const findIn = ({ attributes }: Inputs) =>
      attributes.find((other) => other.name === name && other.owner === owner);
    const isSibling = (other: Inputs) =>
      other.reading === inputs.reading && other.attributes.length < inputs.attributes.length;
    const { sha256 } = distinct.find((other) => isSibling(other) && findIn(other)) ?? inputs;
    const twin = distinct.find((other) => other.sha256 === sha256 && !other.reading);
    return (twin && findIn(twin)?.value) ?? sha256;
  };
}

/** Returns the file of each table of a simulation, keyed by the table's name in results. */
export function readTableFiles(manifest: Manifest | null): Record<string, string> {
  if (manifest?.format !== 2) return {};
  const { spec, tableFiles: { latency, nodeTable } = {} } = manifest;
  return {
    ...(latency && { [spec.latency!]: latency }),
    ...(nodeTable && { [SETTINGS.nodeTable.text(spec.nodeTable)]: nodeTable }),
  };
}

/** Returns a sentence for each input of the network in which the results of `withDifferingInputs` differ. */
export function describeDifferingNetworks(rows: readonly Pick<Described, 'settings'>[]): string[] {
  const names = new Set(rows.flatMap(({ settings }) => Object.keys(settings)));
  return [...names]
    .filter((name) => NETWORK_INPUTS.test(name))
    .map(
      (name) =>
        `Results with different hashes of the ${name.replaceAll('_', ' ')} are not compared with each other: their input may have been edited in between.`,
    );
}
