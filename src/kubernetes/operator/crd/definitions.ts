import { stringify } from 'yaml';
import { VALIDATIONS } from '../../../base/schema/index.ts';
import { graphResource } from '../../../graph/formats/index.ts';
import {
  JOINED_PROTOCOLS,
  TYPICAL_PROTOCOLS,
} from '../../../simulator/model/protocols/protocols.ts';
import { openProtocols, openStrategies } from '../../../simulator/plugins/index.ts';
import { simulationResource } from '../../../simulator/requests/index.ts';
import { listSpellings } from '../../../strategies/name.ts';
import { MUTABLE } from '../simulation.ts';
import { simulationStatus, UNSEEN } from '../status.ts';
import { isUntyped, type Structural, structural } from './structural.ts';

/** The kind-specific parts of a CustomResourceDefinition. */
interface KindDefinition {
  readonly kind: string;
  readonly plural: string;
  readonly shortName: string;
  readonly description: string;
  readonly spec: Structural;
  readonly status?: Structural;
  /** CEL rules for the whole resource. */
  readonly rules?: readonly object[];
  readonly columns: readonly PrinterColumn[];
}

/** A column of `kubectl get`. */
interface PrinterColumn {
  readonly name: string;
  readonly jsonPath: string;
  readonly type: 'string' | 'integer' | 'date';
  /** Shown only with `kubectl get --output wide`. */
  readonly wide?: true;
  readonly description?: string;
}

const GROUP = 'gossip.io';

/** Returns the CustomResourceDefinition of a kind in gossip.io/v1. */
function createDefinition(kind: KindDefinition): object {
  const { plural, shortName, spec, status, rules = [] } = kind;
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${GROUP}` },
    spec: {
      group: GROUP,
      scope: 'Namespaced',
      names: {
        kind: kind.kind,
        listKind: `${kind.kind}List`,
        plural,
        singular: kind.kind.toLowerCase(),
        shortNames: [shortName],
      },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          ...(status && { subresources: { status: {} } }),
          additionalPrinterColumns: kind.columns.map(({ wide, ...column }) => ({
            ...column,
            ...(wide && { priority: 1 }),
          })),
          schema: {
            openAPIV3Schema: {
              type: 'object',
              description: kind.description,
              required: ['spec'],
              properties: {
                apiVersion: { type: 'string' },
                kind: { type: 'string' },
                metadata: { type: 'object', properties: { name: { type: 'string' } } },
                spec: { description: `Specification of the ${kind.kind}.`, ...spec },
                ...(status && {
                  status: {
                    description: `Current state of the ${kind.kind}, as the operator reports it.`,
                    ...status,
                  },
                }),
              },
              ...(rules.length > 0 && { 'x-kubernetes-validations': rules }),
            },
          },
        },
      ],
    },
  };
}

/** The CustomResourceDefinition of Graph. */
const graphDefinition = createDefinition({
  kind: 'Graph',
  plural: 'graphs',
  shortName: 'g',
  description: 'A Graph is a network that Simulations run on.',
  spec: structural(graphResource.shape.spec),
  columns: [
    { name: 'Series', jsonPath: '.metadata.labels.series', type: 'string' },
    { name: 'Type', jsonPath: '.spec.graphType', type: 'string' },
    { name: 'Object', jsonPath: '.spec.source.object', type: 'string', wide: true },
    { name: 'Age', jsonPath: '.metadata.creationTimestamp', type: 'date' },
  ],
});

const MAX_NAME_LENGTH = 63;

const spec = structural(simulationResource.shape.spec);
const fields = Object.entries(spec.properties as Record<string, Structural>);
const immutable = fields.filter(([field]) => !MUTABLE.includes(field)).map(immutabilityRule);

const algorithms = openStrategies().names();
const protocols = openProtocols().names();

/** The CEL rule with which the API server rejects an unknown algorithm, even in a dry run. */
const knownAlgorithm = {
  rule: `has(self.strategies) || !has(self.algorithm) || self.algorithm.lowerAscii().replace('_', '').replace('-', '') in ${JSON.stringify(algorithms.flatMap(listSpellings))}`,
  message: `unknown algorithm. For a custom one, name its ConfigMap in spec.strategies. A Simulation has one algorithm: to run all, use gossip run --algorithm all --on kubernetes. Built-in algorithms: ${algorithms.join(', ')}`,
  fieldPath: '.algorithm',
};

/** The CEL rule with which the API server rejects an unknown protocol. */
const knownProtocol = {
  rule: `has(self.protocols) || has(self.moduleSha256) || !has(self.protocol) || self.protocol in ${JSON.stringify([...protocols, ...JOINED_PROTOCOLS])}`,
  message: `unknown protocol. For a custom one, name its ConfigMap in spec.protocols. For a WebAssembly module, set spec.moduleSha256. Built-in protocols: ${protocols.join(', ')}. A broadcast protocol can also run on top of a membership protocol, as in ${TYPICAL_PROTOCOLS.joined}`,
  fieldPath: '.protocol',
};

/** The CustomResourceDefinition of Simulation. */
const simulationDefinition = createDefinition({
  kind: 'Simulation',
  plural: 'simulations',
  shortName: 'sim',
  description:
    'A Simulation runs a gossip protocol on one or more graphs. Deleting it keeps its results.',
  spec: {
    ...spec,
    [VALIDATIONS]: [
      ...(spec[VALIDATIONS] as object[]),
      knownAlgorithm,
      knownProtocol,
      ...immutable,
    ],
  },
  status: { ...structural(simulationStatus), default: { observedGeneration: UNSEEN } },
  rules: [
    {
      rule: `size(self.metadata.name) <= ${MAX_NAME_LENGTH}`,
      message: `a Simulation's name can have at most ${MAX_NAME_LENGTH} characters`,
      fieldPath: '.metadata.name',
    },
  ],
  columns: [
    { name: 'State', jsonPath: '.status.state', type: 'string' },
    { name: 'Progress', jsonPath: '.status.progress', type: 'string' },
    { name: 'Algorithm', jsonPath: '.spec.algorithm', type: 'string' },
    { name: 'Age', jsonPath: '.metadata.creationTimestamp', type: 'date' },
    { name: 'Deployment', jsonPath: '.status.deployment', type: 'string', wide: true },
    { name: 'Seed', jsonPath: '.status.seed', type: 'integer', wide: true },
    { name: 'Results', jsonPath: '.status.results', type: 'string', wide: true },
    {
      name: 'Message',
      jsonPath: '.status.conditions[?(@.type=="Ready")].message',
      type: 'string',
      wide: true,
    },
  ],
});

/**
 * Returns the CEL rule that makes a field immutable: the old and new values must be equal, or both absent. CEL's type
 * checker does not know untyped fields, so they are accessed through `dyn`. They are compared with `new in [old]`,
 * because the API server cannot estimate the cost of `==` for untyped fields.
 */
function immutabilityRule([field, schema]: [string, Structural]) {
  const object = (name: string) => (isUntyped(schema) ? `dyn(${name})` : name);
  const after = `${object('self')}.${field}`;
  const before = `${object('oldSelf')}.${field}`;
  const equal = isUntyped(schema) ? `${after} in [${before}]` : `${after} == ${before}`;
  return {
    rule: `has(${after}) == has(${before}) && (!has(${after}) || ${equal})`,
    message: `spec.${field} cannot be changed: create a Simulation with another name`,
    reason: 'FieldValueForbidden',
  };
}

const HEADER =
  '# Generated by `npm run generate` from the schemas in src; edit the schemas, not this file.\n';

/** Returns the content of the files in deploy/base/crds, by file name. */
export function definitionFiles(): Map<string, string> {
  const definitions = { graphs: graphDefinition, simulations: simulationDefinition };
  return new Map(
    Object.entries(definitions).map(([name, definition]) => [
      `${name}.yaml`,
      HEADER + stringify(definition, { lineWidth: 0, aliasDuplicateObjects: false }),
    ]),
  );
}
