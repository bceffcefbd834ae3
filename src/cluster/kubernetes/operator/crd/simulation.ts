import { VALIDATIONS } from '../../../../base/schema/index.ts';
import { BUILTIN_PROTOCOLS } from '../../../../model/protocols/index.ts';
import { simulationResource } from '../../../../simulation/plan/index.ts';
import { openStrategies } from '../../../../simulation/plugins/index.ts';
import { simulationStatus, UNSEEN } from '../status.ts';
import { definitionOf } from './definition.ts';
import { isUntyped, type Structural, structural } from './structural.ts';

/** The fields of a spec that may be changed. All others are immutable. */
const MUTABLE = ['suspend', 'ttlSecondsAfterFinished'];
const LONGEST_NAME = 63;

const spec = structural(simulationResource.shape.spec);
const fields = Object.entries(spec.properties as Record<string, Structural>);
const immutable = fields.filter(([field]) => !MUTABLE.includes(field)).map(immutabilityRule);

const algorithms = openStrategies().names();
const protocols = Object.keys(BUILTIN_PROTOCOLS);

/** Lets the API server refuse an unknown algorithm, also in a dry run. */
const knownAlgorithm = {
  rule: `has(self.strategies) || !has(self.algorithm) || self.algorithm in ${JSON.stringify(algorithms)}`,
  message: `unknown algorithm. For a custom one, name its ConfigMap in spec.strategies. Built-in algorithms: ${algorithms.join(', ')}`,
  fieldPath: '.algorithm',
};

/** Lets the API server refuse an unknown protocol. */
const knownProtocol = {
  rule: `has(self.protocols) || !has(self.protocol) || self.protocol in ${JSON.stringify(protocols)}`,
  message: `unknown protocol. For a custom one, name its ConfigMap in spec.protocols. Built-in protocols: ${protocols.join(', ')}`,
  fieldPath: '.protocol',
};

/** The CustomResourceDefinition of Simulation. */
export const simulationDefinition = definitionOf({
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
      rule: `size(self.metadata.name) <= ${LONGEST_NAME}`,
      message: `a Simulation's name can have at most ${LONGEST_NAME} characters`,
      fieldPath: '.metadata.name',
    },
  ],
  columns: [
    { name: 'State', jsonPath: '.status.state', type: 'string' },
    { name: 'Progress', jsonPath: '.status.progress', type: 'string' },
    { name: 'Algorithm', jsonPath: '.spec.algorithm', type: 'string' },
    { name: 'Age', jsonPath: '.metadata.creationTimestamp', type: 'date' },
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
 * Returns the CEL rule by which the API server refuses a change of a field: it must be absent before and after, or equal.
 * CEL's checker does not know fields without a type, so these are read through `dyn`. Their comparison is written as a
 * search in a list of one, since the API server cannot estimate the cost of `==` for them.
 */
function immutabilityRule([field, schema]: [string, Structural]) {
  const object = (name: string) => (isUntyped(schema) ? `dyn(${name})` : name);
  const [after, before] = [`${object('self')}.${field}`, `${object('oldSelf')}.${field}`];
  const equal = isUntyped(schema) ? `${after} in [${before}]` : `${after} == ${before}`;
  return {
    rule: `has(${after}) == has(${before}) && (!has(${after}) || ${equal})`,
    message: `spec.${field} cannot be changed: create a Simulation with another name`,
    reason: 'FieldValueForbidden',
  };
}
