import { setImmediate } from 'node:timers/promises';
import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  buildSamples,
  comparisonMessage,
  listRounds,
  type Sample,
} from '../../../../analysis/compare/index.ts';
import { summarizeSamples } from '../../../../analysis/compare/questions/summarize.ts';
import type { StoredSimulation } from '../../../../analysis/results/index.ts';
import type {
  CompareSimulationsRequest,
  CompareSimulationsResponseSchema,
  Contestant,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { quantile } from '../../../../base/statistics/index.ts';
import type { PartialRunRow } from '../../../../simulator/results/index.ts';
import type { KnowledgeLookup } from '../../../../strategies/index.ts';
import { spellLabel } from '../../web/labels.ts';
import { describeFaults } from './fault-texts.ts';
import { checkGraphExists, checkIsRoundBased, type FindSimulation } from './find.ts';
import { fieldsMessage, summaryMessage, wellFormed } from './messages.ts';
import { collectAll, type LoadRows } from './rows.ts';
import { invalid, missing, tooLarge } from './rpc-errors.ts';

const MAX_CANDIDATES = 16;
/** The maximum number of runs per candidate. It is limited because the web UI draws a dot for each run. */
const MAX_RUNS = 20_000;
/**
 * Limits on the amount of data in an answer or a trend. They are needed because the server computes these on its main
 * thread, and other requests must wait during that computation.
 */
const TREND_LIMITS = { contestants: 500, samples: 2000, runs: 200_000 };
const QUARTILES = [0, 0.25, 0.5, 0.75, 1];

/**
 * A candidate in a comparison, with its runs loaded. A candidate is one execution on one graph. The API calls it a
 * `Contestant`.
 */
export interface LoadedCandidate {
  readonly simulation: StoredSimulation;
  readonly graph: string;
  readonly sample: Sample;
}

/**
 * Loads the candidates of a comparison. The methods throw ConnectError if a candidate does not exist, or if the request
 * has too many candidates.
 */
export interface CandidateLoader {
  /** Returns one entry for each requested candidate. All must be in rounds. */
  loadForRanking(
    request: Pick<CompareSimulationsRequest, 'contestants' | 'baseline'>,
  ): Promise<LoadedCandidate[]>;
  /**
   * Returns one entry for each selected pair of execution and graph, without duplicates. A candidate that does not name
   * a graph selects all executions of its simulation on all graphs.
   */
  loadAll(candidates: readonly Contestant[]): Promise<LoadedCandidate[]>;
  /** Returns one execution on one graph. */
  load(candidate: Pick<Contestant, 'folder' | 'graph' | 'execution'>): Promise<LoadedCandidate>;
}

/**
 * Creates a loader of comparison candidates.
 *
 * @param findKnowledge returns the information that an algorithm requires nodes to have, or null if that is unknown
 */
export function createCandidateLoader(
  find: FindSimulation,
  loadRows: LoadRows,
  findKnowledge: KnowledgeLookup,
): CandidateLoader {
  async function load(
    candidate: Pick<Contestant, 'folder' | 'graph' | 'execution'>,
    kind?: 'rounds',
  ): Promise<LoadedCandidate> {
    const { folder, graph } = candidate;
    const execution = candidate.execution || 1;
    const simulation = await find(folder);
    if (kind === 'rounds') checkIsRoundBased(simulation);
    checkGraphExists(simulation, graph);
    const runs: PartialRunRow[] = [];
    for await (const row of loadRows(simulation, graph)) {
      if (row.execution === execution) runs.push(row);
      if (runs.length > MAX_RUNS) {
        throw tooLarge(`${folder} has over ${MAX_RUNS} runs of one execution on ${graph}`);
      }
    }
    if (runs.length === 0) {
      throw missing(`${folder} has no finished run of execution ${execution} on ${graph}`);
    }
    const knows = await findKnowledge(simulation.algorithm, simulation.manifest?.strategy);
    return { simulation, graph, sample: buildSamples(simulation, knows, runs)[0] };
  }

  async function loadAllExecutions({ folder, graph }: Contestant): Promise<LoadedCandidate[]> {
    const simulation = await find(folder);
    if (graph !== '') checkGraphExists(simulation, graph);
    checkTrendSize(0, simulation.finished);
    const rows = await collectAll(loadRows(simulation, graph || null));
    if (rows.length === 0) throw missing(`${folder} has no finished run${graph && ` on ${graph}`}`);
    const knows = await findKnowledge(simulation.algorithm, simulation.manifest?.strategy);
    const samples = buildSamples(simulation, knows, rows);
    return samples.map((sample) => ({ simulation, graph: sample.runs[0].graph, sample }));
  }

  return {
    load,
    async loadForRanking({ contestants, baseline }) {
      checkCandidateCount(contestants, MAX_CANDIDATES);
      if (baseline > contestants.length) {
        throw invalid(`baseline: ${baseline} is out of range. Use 0 to ${contestants.length}`);
      }
      const loaded: LoadedCandidate[] = [];
      for (const candidate of contestants) loaded.push(await load(candidate, 'rounds'));
      return loaded;
    },
    async loadAll(candidates) {
      checkCandidateCount(candidates, TREND_LIMITS.contestants);
      const loaded = new Map<string, LoadedCandidate>();
      let runs = 0;
      for (const candidate of candidates) {
        const { folder, graph, execution } = candidate;
        for (const entry of graph === '' || execution === 0
          ? await loadAllExecutions(candidate)
          : [await load(candidate)]) {
          const key = JSON.stringify([folder, entry.graph, entry.sample.execution]);
          if (!loaded.has(key)) runs += entry.sample.runs.length;
          loaded.set(key, entry);
        }
        checkTrendSize(loaded.size, runs);
      }
      return [...loaded.values()];
    },
  };
}

function checkCandidateCount({ length }: readonly Contestant[], max: number): void {
  if (length < 1 || length > max)
    throw invalid(`contestants: the list has ${length} entries. Use 1 to ${max}`);
}

function checkTrendSize(samples: number, runs: number): void {
  const over =
    samples > TREND_LIMITS.samples
      ? `${TREND_LIMITS.samples} combinations of execution and graph`
      : runs > TREND_LIMITS.runs && `${TREND_LIMITS.runs} runs`;
  if (over)
    throw tooLarge(
      `these simulations have over ${over}: select fewer simulations, or use the command gossip compare`,
    );
}

/** Implements SimulationService.compareSimulations. */
export function compareSimulations(loader: CandidateLoader) {
  return async (
    request: CompareSimulationsRequest,
  ): Promise<MessageInitShape<typeof CompareSimulationsResponseSchema>> => {
    const loaded = await loader.loadForRanking(request);
    // Let other tasks run first, because the comparison blocks the event loop for a while.
    await setImmediate();
    const samples = loaded.map(({ sample }) => sample);
    const { comparison: _, ...response } = comparisonMessage(samples, request.baseline, spellLabel);
    return {
      ...response,
      contestants: loaded.map((candidate, index) => ({
        ...toCandidateMessage(candidate),
        ...response.contestants[index],
      })),
    };
  };
}

/** Returns the response fields of a candidate in rounds that do not depend on the other candidates. */
function toCandidateMessage(candidate: LoadedCandidate) {
  const { execution, runs, conditions } = candidate.sample;
  const rounds = listRounds([candidate.sample]);
  return {
    ...executionMessage(candidate),
    runs: runs.map(({ run }) => run),
    rounds: runs.map((run) => run.num_rounds!),
    converged: runs.map((run) => run.converged),
    summary: summaryMessage(candidate.graph, execution, summarizeSamples([candidate.sample])),
    quartiles: rounds.every(Number.isFinite) ? QUARTILES.map((q) => quantile(rounds, q)) : [],
    furtherRuns: conditions.furtherRuns,
  };
}

/** Returns the fields of the message Compared that say what a candidate is. */
export function executionMessage({ simulation, graph, sample }: LoadedCandidate) {
  const { execution, seed } = sample;
  return {
    contestant: { folder: simulation.folder, graph, execution },
    name: wellFormed(simulation.name),
    algorithm: wellFormed(simulation.algorithm),
    parameters: wellFormed(sample.parameters),
    seed: seed === null ? undefined : BigInt(seed),
    fields: fieldsMessage(simulation, { graph, execution }),
    faults: describeFaults(simulation.manifest?.spec.faults),
    knows: sample.knows ?? '',
    isTimed: sample.timedKind !== undefined,
  };
}
