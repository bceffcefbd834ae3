import type { Structural } from './structural.ts';

/** What differs between the CustomResourceDefinitions of two kinds. */
export interface Kind {
  readonly kind: string;
  readonly plural: string;
  readonly shortName: string;
  readonly description: string;
  readonly spec: Structural;
  readonly status?: Structural;
  /** CEL rules for the whole resource. */
  readonly rules?: readonly object[];
  readonly columns: readonly Column[];
}

/** A column of `kubectl get`. */
export interface Column {
  readonly name: string;
  readonly jsonPath: string;
  readonly type: 'string' | 'integer' | 'date';
  /** Shown only with `kubectl get --output wide`. */
  readonly wide?: true;
  readonly description?: string;
}

const GROUP = 'gossip.io';

/** Returns the CustomResourceDefinition of a kind in gossip.io/v1. */
export function definitionOf(kind: Kind): object {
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
