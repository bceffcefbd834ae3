import type { Knowledge } from '../../model/strategies/index.ts';
import type { Manifest } from '../../simulation/plan/index.ts';
import type { PartialRunRow } from '../../simulation/storage/index.ts';
import { behaviorTexts, PLAIN_TEXTS } from './behavior-texts.ts';
import { parametersText } from './parameters-text.ts';
import { conditionsOf, unknownConditions } from './read-conditions.ts';
import type { DescribedSample, Sample } from './sample.ts';

/** The data of a stored or played simulation that samples need. */
export interface SampledSimulation {
  readonly folder: string;
  readonly algorithm: string;
  readonly manifest: Manifest | null;
}

/** Returns the samples of a simulation: one for each graph and execution that has runs. */
export function samplesOf(
  simulation: SampledSimulation,
  knows: Knowledge | null,
  rows: readonly PartialRunRow[],
): Sample[] {
  const groups = Map.groupBy(rows, ({ graph, execution }) => JSON.stringify([graph, execution]));
  return [...groups.values()].map((runs) => ({
    ...describeSample(simulation, knows, runs[0]),
    runs: runs.toSorted((a, b) => a.run - b.run),
  }));
}

/** The fields of a run that identify its sample. */
type SampledRun = Pick<PartialRunRow, 'graph' | 'execution'> &
  Partial<Pick<PartialRunRow, 'factor' | 'prior_partner_factor' | 'weighting_param_a'>>;

/** Describes the sample that a run belongs to. Without a manifest, the parameters are read from the run. */
export function describeSample(
  { folder, algorithm, manifest }: SampledSimulation,
  knows: Knowledge | null,
  run: SampledRun,
): DescribedSample {
  const { graph, execution } = run;
  const index = manifest?.graphs.findIndex(({ name }) => name === graph) ?? -1;
  return {
    conditions:
      manifest === null || index < 0 ? unknownConditions(graph) : conditionsOf(manifest, index),
    ...{ folder, algorithm, execution, knows },
    parameters: parametersText(manifest?.executions[execution - 1] ?? parametersOf(run)),
    // The published system only has the plain exchange.
    behavior: manifest === null ? PLAIN_TEXTS : behaviorTexts(manifest.spec),
    seed: manifest?.seed ?? null,
    version: manifest?.versions.gossip ?? null,
    planned: manifest?.spec.repetitions ?? null,
  };
}

function parametersOf(run: SampledRun): Record<string, number> {
  const named = {
    factor: run.factor,
    priorPartnerFactor: run.prior_partner_factor,
    weightingParamA: run.weighting_param_a,
  };
  return Object.fromEntries(
    Object.entries(named).filter(
      (entry): entry is [string, number] => typeof entry[1] === 'number',
    ),
  );
}
