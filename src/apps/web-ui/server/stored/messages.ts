import type { MessageInitShape } from '@bufbuild/protobuf';
import { readTableFiles } from '../../../../analysis/compare/data/inputs.ts';
import type { RunsSummary } from '../../../../analysis/compare/index.ts';
import {
  collectFields,
  formatFields,
  type StoredSimulation,
} from '../../../../analysis/results/index.ts';
import type {
  RunSchema,
  SimulationSchema,
  SummarySchema,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { AGGREGATE_CODES, SCHEDULE_CODES } from '../../../../hosts/converters/enums.ts';
import { timedKindOf } from '../../../../simulator/manifests/index.ts';
import { listRunOutcomes } from '../../../../simulator/record/create-record.ts';
import type { PartialRunRow } from '../../../../simulator/results/index.ts';
import { outcomeFields } from '../../run-outcomes.ts';
import { describeFaults } from './fault-texts.ts';

/**
 * The aggregate and schedule to assume for results without a manifest. Such results come from the original Python
 * implementation, which supports only this aggregate and this schedule.
 */
const LEGACY_SPEC = { aggregate: 'minimum', schedule: 'ascending' };

/** Converts a stored simulation to its protobuf message. */
export function simulationMessage(
  simulation: StoredSimulation,
): MessageInitShape<typeof SimulationSchema> {
  const { manifest, seed, runs } = simulation;
  const { aggregate, schedule } = manifest?.spec ?? LEGACY_SPEC;
  return {
    folder: simulation.folder,
    name: wellFormed(simulation.name),
    id: wellFormed(simulation.id),
    algorithm: wellFormed(simulation.algorithm),
    seed: seed === null ? undefined : BigInt(seed),
    timestamp: wellFormed(simulation.timestamp),
    graphs: simulation.graphs.map(wellFormed),
    finished: uint32(simulation.finished),
    runs: runs === null ? undefined : uint32(runs),
    hasManifest: manifest !== null,
    aggregate: AGGREGATE_CODES[aggregate as keyof typeof AGGREGATE_CODES],
    schedule: SCHEDULE_CODES[schedule as keyof typeof SCHEDULE_CODES],
    fields: fieldsMessage(simulation),
    tableFiles: Object.fromEntries(
      Object.entries(readTableFiles(manifest)).map((entry) => entry.map(wellFormed)),
    ),
    faults: describeFaults(manifest?.spec.faults),
    isTimed: timedKindOf(manifest) !== undefined,
    isWithoutGraph: manifest?.spec.nodes !== undefined,
  };
}

/**
 * Returns the fields of a simulation as a map from name to formatted value. If `only` is given, the map contains just
 * the values that apply to that execution on that graph.
 */
export function fieldsMessage(
  { manifest }: Pick<StoredSimulation, 'manifest'>,
  only?: { readonly graph: string; readonly execution: number },
): Record<string, string> {
  // A manifest without graphs has no runs, so its fields are not needed.
  if (manifest === null || manifest.graphs.length === 0) return {};
  const part = only && {
    graphs: manifest.graphs.filter(({ name }) => name === only.graph),
    executions: manifest.executions.slice(only.execution - 1, only.execution),
  };
  const fields = collectFields({ manifest: { ...manifest, ...part } as typeof manifest });
  return Object.fromEntries(
    Object.entries(formatFields(fields)).map((entry) => entry.map(wellFormed)),
  );
}

/** Returns the names of the outcomes of a timed simulation, or undefined for a simulation in rounds. */
export function listTimedOutcomes({ manifest }: StoredSimulation): string[] | undefined {
  const timedKind = timedKindOf(manifest);
  return timedKind && listRunOutcomes({ spec: manifest!.spec, timedKind }).map(({ name }) => name);
}

/**
 * Converts a row of runs.csv to its protobuf message.
 *
 * @param timedOutcomes for a timed run, the names of its outcomes
 */
export function runMessage(
  row: PartialRunRow,
  timedOutcomes?: readonly string[],
): MessageInitShape<typeof RunSchema> {
  const isTimedOutcome = (cell: [string, unknown]): cell is [string, number] =>
    typeof cell[1] === 'number' && timedOutcomes!.includes(cell[0]);
  const cells = timedOutcomes && Object.entries(row).filter(isTimedOutcome);
  return {
    ...(cells ? { outcomes: Object.fromEntries(cells) } : outcomeFields(row)),
    graph: wellFormed(row.graph),
    execution: uint32(row.execution),
    run: uint32(row.run),
    converged: row.converged,
    value: row.value ?? undefined,
    // A protocol may have a counter of this name.
    deliveryHistogram:
      typeof row.delivery_histogram === 'string' ? row.delivery_histogram : undefined,
  };
}

/** Converts the summary of an execution's runs on one graph to its protobuf message. */
export function summaryMessage(
  graph: string,
  execution: number,
  summary: RunsSummary,
): MessageInitShape<typeof SummarySchema> {
  const { interval, rumor } = summary;
  return {
    graph: wellFormed(graph),
    execution: uint32(execution),
    runs: summary.runs,
    converged: summary.converged,
    cutOff: summary.cutOff,
    mean: summary.meanRounds ?? undefined,
    interval: intervalMessage(interval),
    median: summary.medianRounds ?? undefined,
    t99: summary.t99 ?? undefined,
    maxLoad: summary.maxLoad ?? undefined,
    messages: summary.messages ?? undefined,
    rumor: rumor && { ...rumor, interval: intervalMessage(rumor.interval) },
    time: summary.time ?? undefined,
  };
}

function intervalMessage(interval: RunsSummary['interval']) {
  return interval === null ? undefined : { low: interval.low, high: interval.high };
}

/** Replaces lone surrogates, which protobuf strings cannot contain because they are encoded as UTF-8. */
export function wellFormed(text: string): string {
  return text.toWellFormed();
}

/** Clamps a number to the range of uint32 fields. */
export function uint32(value: number): number {
  return Math.min(2 ** 32 - 1, Math.max(0, value));
}
