import { setImmediate } from 'node:timers/promises';
import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  comparisonMessage,
  describeSample,
  roundsOf,
  type Sample,
  samplesOf,
  summarize,
} from '../../../../analysis/compare/index.ts';
import type { StoredSimulation } from '../../../../analysis/results/index.ts';
import type {
  CompareSimulationsRequest,
  CompareSimulationsResponseSchema,
  Contestant,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { quantile } from '../../../../base/statistics/index.ts';
import type { Knowledge } from '../../../../model/strategies/index.ts';
import type { PartialRunRow } from '../../../../simulation/storage/index.ts';
import { faultTexts } from './fault-texts.ts';
import { type FindSimulation, refuseGraph } from './find.ts';
import { fieldsMessage, summaryMessage, wellFormed } from './messages.ts';
import { invalid, missing, tooLarge } from './refusals.ts';
import { allOf, type RowsOf } from './rows.ts';

const MOST_CONTESTANTS = 16;
/** The maximum number of runs per candidate. It is limited because the web UI draws a dot for each run. */
const MOST_RUNS = 20_000;
/** Limits on the size of a trend. The server computes trends on the thread that also handles other requests. */
const MOST_OF_TREND = { contestants: 500, samples: 2000, runs: 200_000 };
const QUARTILES = [0, 0.25, 0.5, 0.75, 1];

/** A candidate in a comparison (one execution on one graph, `Contestant` in the API), with its runs loaded. */
export interface Entered {
  readonly simulation: StoredSimulation;
  readonly graph: string;
  readonly sample: Sample;
}

/**
 * Loads the candidates of a comparison. The methods throw ConnectError if a candidate does not exist or there are too
 * many.
 */
export interface EnterContestants {
  /** Returns one entry for each requested candidate. */
  ofRanking(asked: Pick<CompareSimulationsRequest, 'contestants' | 'baseline'>): Promise<Entered[]>;
  /**
   * Returns one entry for each selected pair of execution and graph, without duplicates. A candidate that names no
   * graph selects its whole simulation.
   */
  ofTrend(contestants: readonly Contestant[]): Promise<Entered[]>;
}

/**
 * Creates a loader of comparison candidates.
 *
 * @param knowledgeOf returns the information that an algorithm requires nodes to have, or null if that is unknown
 */
export function createEnterContestants(
  find: FindSimulation,
  rowsOf: RowsOf,
  knowledgeOf: (algorithm: string) => Promise<Knowledge | null>,
): EnterContestants {
  async function enter(contestant: Contestant): Promise<Entered> {
    const { folder, graph } = contestant;
    const execution = contestant.execution || 1;
    const simulation = await find(folder);
    refuseGraph(simulation, graph);
    const runs: PartialRunRow[] = [];
    for await (const row of rowsOf(simulation, graph)) {
      if (row.execution === execution) runs.push(row);
      if (runs.length > MOST_RUNS) {
        throw tooLarge(`${folder} has over ${MOST_RUNS} runs of one execution on ${graph}`);
      }
    }
    if (runs.length === 0) {
      throw missing(`${folder} has no finished run of execution ${execution} on ${graph}`);
    }
    const knows = await knowledgeOf(simulation.algorithm);
    return { simulation, graph, sample: { ...describeSample(simulation, knows, runs[0]), runs } };
  }

  async function enterWhole(folder: string): Promise<Entered[]> {
    const simulation = await find(folder);
    refuseLarge(0, simulation.finished);
    const rows = await allOf(rowsOf(simulation, null));
    if (rows.length === 0) throw missing(`${folder} has no finished run`);
    const samples = samplesOf(simulation, await knowledgeOf(simulation.algorithm), rows);
    return samples.map((sample) => ({ simulation, graph: sample.conditions.graph, sample }));
  }

  return {
    async ofRanking({ contestants, baseline }) {
      refuseCount(contestants, MOST_CONTESTANTS);
      if (baseline > contestants.length) {
        throw invalid(`baseline: ${baseline} is out of range. Use 0 to ${contestants.length}`);
      }
      const entered: Entered[] = [];
      for (const contestant of contestants) entered.push(await enter(contestant));
      return entered;
    },
    async ofTrend(contestants) {
      refuseCount(contestants, MOST_OF_TREND.contestants);
      const entered = new Map<string, Entered>();
      let runs = 0;
      for (const contestant of contestants) {
        const { folder, graph } = contestant;
        for (const one of graph === '' ? await enterWhole(folder) : [await enter(contestant)]) {
          const key = JSON.stringify([folder, one.graph, one.sample.execution]);
          if (!entered.has(key)) runs += one.sample.runs.length;
          entered.set(key, one);
        }
        refuseLarge(entered.size, runs);
      }
      return [...entered.values()];
    },
  };
}

function refuseCount({ length }: readonly Contestant[], most: number): void {
  if (length < 1 || length > most)
    throw invalid(`contestants: the list has ${length} entries. Use 1 to ${most}`);
}

function refuseLarge(samples: number, runs: number): void {
  const over =
    samples > MOST_OF_TREND.samples
      ? `${MOST_OF_TREND.samples} combinations of execution and graph`
      : runs > MOST_OF_TREND.runs && `${MOST_OF_TREND.runs} runs`;
  if (over)
    throw tooLarge(`these simulations have over ${over}: select fewer, or use gossip compare`);
}

/** Implements SimulationService.compareSimulations. */
export function compareSimulations(enter: EnterContestants) {
  return async (
    asked: CompareSimulationsRequest,
  ): Promise<MessageInitShape<typeof CompareSimulationsResponseSchema>> => {
    const entered = await enter.ofRanking(asked);
    // Yield to the event loop before the comparison, which blocks it for a while.
    await setImmediate();
    const samples = entered.map(({ sample }) => sample);
    const { comparison: _, ...told } = comparisonMessage(samples, asked.baseline);
    return {
      ...told,
      contestants: entered.map((one, index) => ({
        ...aloneMessage(one),
        ...told.contestants[index],
      })),
    };
  };
}

/** Returns the response fields of a candidate that do not depend on the other candidates. */
function aloneMessage({ simulation, graph, sample }: Entered) {
  const { execution, runs, seed } = sample;
  const rounds = runs.map(roundsOf);
  return {
    contestant: { folder: simulation.folder, graph, execution },
    name: wellFormed(simulation.name),
    algorithm: wellFormed(simulation.algorithm),
    parameters: wellFormed(sample.parameters),
    seed: seed === null ? undefined : BigInt(seed),
    runs: runs.map(({ run }) => run),
    rounds: runs.map((run) => run.num_rounds!),
    converged: runs.map((run) => run.converged),
    summary: summaryMessage(graph, execution, summarize(runs)),
    quartiles: rounds.every(Number.isFinite) ? QUARTILES.map((q) => quantile(rounds, q)) : [],
    furtherRuns: sample.conditions.furtherRuns,
    fields: fieldsMessage(simulation, { graph, execution }),
    faults: faultTexts(simulation.manifest?.spec.faults),
    knows: sample.knows ?? '',
  };
}
