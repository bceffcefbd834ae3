import type { CompletedSimulation } from '../../../simulator/index.ts';
import { createManifest } from '../../../simulator/manifests/create-manifest.ts';
import {
  type Manifest,
  resolveDescribedKind,
  rulesOf,
} from '../../../simulator/manifests/manifest.ts';
import type { FaultSpec } from '../../../simulator/model/faults/fault-spec.ts';
import { settingValues } from '../../../simulator/model/setting-values.ts';
import type { SimulationPlan } from '../../../simulator/plan/plan.ts';
import { missingCorrections } from '../../../simulator/plan/rules.ts';
import { isTimedRow, type OutcomeName } from '../../../simulator/record/outcomes.ts';
import type { TimedKind } from '../../../simulator/record/timed-outcomes.ts';
import type { PartialRunRow } from '../../../simulator/results/index.ts';
import type { Knowledge, Parameters } from '../../../strategies/index.ts';
import { knowledge } from '../../../strategies/index.ts';
import { behaviorTexts, type Combination, PLAIN_TEXTS } from './combination.ts';
import type { Conditions } from './conditions.ts';
import { type Inputs, readInputs } from './inputs.ts';
import { withObserved } from './protocol-descriptions.ts';
import { readConditions, startOn, unknownConditions } from './read-conditions.ts';

/** The fields of a run that are compared. */
export type ComparedRun = Pick<
  PartialRunRow,
  'run' | 'converged' | 'value' | 'delivery_histogram' | OutcomeName
>;

/** The runs of one algorithm with one combination of parameters on one graph. */
export interface Sample extends Combination {
  readonly conditions: Conditions;
  /** The inputs that no setting shows. Absent for runs without a manifest. */
  readonly inputs?: Inputs;
  /** The faults of the runs. Omitted from the JSON output, whose `settings` have them as columns. */
  readonly faultSpec: FaultSpec;
  /** The properties that determine which outcomes timed runs have. Absent for round-based runs. */
  readonly timedKind?: TimedKind;
  /** Set only if `conditions.isNetwork`: the name of the graph in the sample's simulation. */
  readonly graph?: string;
  /** Folder of the simulation. */
  readonly folder: string;
  /** The 1-based index of the parameter combination within its simulation. */
  readonly execution: number;
  /** The parameter values, keyed by name. */
  readonly parameterValues: Parameters;
  /** What each node must know about the graph. Null if unknown. */
  readonly knows: Knowledge | null;
  /** The seed of all runs. Null if unknown, in which case the runs are not paired with other runs. */
  readonly seed: number | null;
  /** The Gossip version that produced the runs. Null if unknown. */
  readonly version: string | null;
  /**
   * Set if these runs are outdated, because a later revision of the simulation rules corrected one of their recorded
   * results. Holds the number of the first such revision.
   */
  readonly correctedIn?: number;
  /** The rounds before round 1 of a running cluster. Absent if there are none, or if its nodes have no state. */
  readonly earlierRounds?: number;
  /** The planned number of runs. Null if unknown. */
  readonly planned: number | null;
  /** The number of live runs excluded from `runs` because they were late. */
  readonly lateRuns?: number;
  /** Runs ordered by their number. */
  readonly runs: readonly ComparedRun[];
}

/** A sample without its runs. */
export type DescribedSample = Omit<Sample, 'runs'>;

/** Returns the random draw that `redraw` applies to in a sample, or null if there is none. */
export function findDraw({ settings, timedKind }: DescribedSample): 'start' | 'graph' | null {
  // A broadcast draws its sources for each run in any case, and has the setting only if its edges are random.
  if (timedKind?.isBroadcast) return 'redraw' in settings ? 'graph' : null;
  return settings.start === 'random' || settings.source === 'random' ? 'start' : null;
}

/** Checks whether all runs of a sample share one random start or graph, which its seed decides. */
export function hasOneDraw(sample: DescribedSample): boolean {
  return sample.settings.redraw === 'graph' && findDraw(sample) !== null;
}

/** The data needed to build samples from a stored or just completed simulation. */
export interface SampledSimulation {
  readonly folder: string;
  readonly algorithm: string;
  readonly manifest: Manifest | null;
}

/** Returns the samples of a simulation: one for each graph and execution that has runs. */
export function buildSamples<Run extends PartialRunRow>(
  simulation: SampledSimulation,
  knows: Knowledge | null,
  rows: readonly Run[],
): (DescribedSample & { readonly runs: readonly Run[] })[] {
  const groups = Map.groupBy(rows, ({ graph, execution }) => `${execution} ${graph}`);
  return [...groups.values()].map((runs) => {
    const sample = describeSample(simulation, knows, runs[0]);
    return {
      ...sample,
      ...(sample.timedKind && { timedKind: withObserved(sample.timedKind, runs) }),
      runs: runs.map(requireDelivery).sort((a, b) => a.run - b.run),
    };
  });
}

/**
 * Marks a timed run with incomplete delivery as not converged. Version 1 of the rules stored a timed exchange as
 * converged even if its nodes agreed on the wrong value.
 */
function requireDelivery<Run extends PartialRunRow>(run: Run): Run {
  return run.converged && isTimedRow(run) && run.delivered! < 1
    ? { ...run, converged: false }
    : run;
}

/** Returns the samples of a simulation that has just completed. */
export function buildCompletedSamples<Run extends PartialRunRow>({
  plan,
  manifest,
  rows,
}: Omit<CompletedSimulation, 'rows'> & { readonly rows: readonly Run[] }) {
  const { name, strategy } = plan.algorithm;
  return buildSamples(
    { folder: plan.folder, algorithm: name, manifest },
    knowledge(strategy),
    rows,
  );
}

/** Returns the samples that a plan will produce, without runs. */
export function buildPlannedSamples(plan: SimulationPlan): Sample[] {
  const unmeasured = plan.graphs.map(() => ({ communities: null, betweennessSample: null }));
  const manifest = createManifest(plan, unmeasured, 'none', '');
  const simulation = { folder: plan.folder, algorithm: plan.algorithm.name, manifest };
  return manifest.graphs.flatMap(({ name: graph }) =>
    manifest.executions.map((_, index) => ({
      ...describeSample(simulation, null, { graph, execution: index + 1 }),
      runs: [],
    })),
  );
}

/** The fields of a run that identify its sample. */
type SampledRun = Pick<PartialRunRow, 'graph' | 'execution'> &
  Partial<Pick<PartialRunRow, 'factor' | 'prior_partner_factor' | 'weighting_param_a'>>;

/** Describes the sample that a run belongs to. Without a manifest, the parameters are read from the run. */
function describeSample(
  { folder, algorithm, manifest }: SampledSimulation,
  knows: Knowledge | null,
  run: SampledRun,
): DescribedSample {
  const { graph, execution } = run;
  const index = manifest?.graphs.findIndex(({ name }) => name === graph) ?? -1;
  const isKnown = manifest !== null && index >= 0;
  const parameterValues = manifest?.executions[execution - 1] ?? readRunParameters(run);
  const conditions = isKnown ? readConditions(manifest, index) : unknownConditions(graph);
  const missing = manifest ? missingCorrections(manifest, rulesOf(manifest)) : [];
  const correction = missing.find(({ onlyAdds }) => !onlyAdds);
  return {
    conditions,
    faultSpec: (isKnown && manifest.spec.faults) || {},
    ...(isKnown && { inputs: readInputs(manifest, index) }),
    ...(correction && { correctedIn: correction.revision }),
    ...(isKnown && 'earlierRounds' in manifest && { earlierRounds: manifest.earlierRounds }),
    ...(conditions.isTimed && { timedKind: resolveDescribedKind(manifest) }),
    ...(conditions.isNetwork && { graph }),
    folder,
    algorithm,
    execution,
    knows,
    parameters: parametersText(parameterValues),
    parameterValues,
    settings: isKnown
      ? {
          ...settingValues({ ...manifest.spec, start: startOn(manifest, index) }),
          rules: rulesOf(manifest),
        }
      : { ...settingValues({}), schedule: 'unknown', aggregate: 'unknown', start: 'unknown' },
    // Runs without a manifest come from the original Python implementation, which only has the plain exchange.
    behavior: manifest === null ? PLAIN_TEXTS : behaviorTexts(manifest.spec),
    seed: manifest?.seed ?? null,
    version: manifest?.versions.gossip ?? null,
    planned: manifest?.spec.repetitions ?? null,
  };
}

function readRunParameters(run: SampledRun): Record<string, number> {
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

/** Returns an execution's parameters as text: "factor=1.5 favor=inside". */
export function parametersText(parameters: Parameters): string {
  return Object.entries(parameters)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}
