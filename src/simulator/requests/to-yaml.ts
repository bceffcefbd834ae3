import type { Settings } from '../../base/schema/record.ts';
import { toRecord } from '../../base/schema/record.ts';
import { formatYaml } from '../../base/text/yaml.ts';
import { withoutControls } from '../model/notation/amounts.ts';

/** The name and the spec of a Simulation resource. */
export interface NamedSpec {
  readonly name: string;
  readonly spec: Settings;
  /** The name of the graph to select. Absent if the spec has `nodes`. */
  readonly graph?: string;
}

/**
 * Writes Simulation resources as one YAML file.
 *
 * @param others further resources, which come first
 */
export function toYaml(simulations: readonly NamedSpec[], others: readonly object[] = []): string {
  const resources = simulations.map(({ name, spec, graph }) => {
    const { graphSelector: _, ...settings } = spec;
    const graphSelector = graph === undefined ? undefined : { matchLabels: { name: graph } };
    const fields = Object.entries({
      graphSelector,
      ...settings,
      faults: withoutControls(toRecord(spec.faults)),
    });
    return {
      apiVersion: 'gossip.io/v1',
      kind: 'Simulation',
      metadata: { name },
      spec: Object.fromEntries(fields.filter(([, value]) => JSON.stringify(value) !== '{}')),
    };
  });
  return [...others, ...resources].map(formatYaml).join('---\n');
}
