import { formatCount } from '../../../base/errors/index.ts';
import { mean } from '../../../base/statistics/index.ts';
import { readPublishedEnvironment } from '../../../cluster/node-runner/environment.ts';
import { runPublishedNodes } from '../../../cluster/node-runner/run.ts';
import { timestamp } from '../../../simulation/plan/index.ts';
import { tidyRow } from '../../../simulation/record/tidy-runs.ts';
import {
  guardedField,
  openStorageToWrite,
  type RunRow,
  runsCsv,
} from '../../../simulation/storage/index.ts';
import { forReader } from '../terminal/print.ts';
import { watchRuns } from '../terminal/progress.ts';

/** The flags that supplement the environment variables of the original Python runner. */
interface PublishedFlags {
  readonly results: string;
  readonly maxRounds: number | null;
  readonly port: number;
  readonly format: 'table' | 'json' | 'csv';
}

/**
 * Runs the simulation that the environment variables of the original Python runner define, prints the number of rounds,
 * and returns the exit code.
 */
export async function runFromEnvironment({
  results,
  format,
  ...flags
}: PublishedFlags): Promise<number> {
  const environment = readPublishedEnvironment(process.env);
  const { variables, executions, folder } = environment;
  const total = executions.length * variables.REPETITIONS;
  return watchRuns(total, results, async ({ signal, notice, step, end }) => {
    const storage = await openStorageToWrite(results, process.env, { notice, signal });
    const rows = await runPublishedNodes(environment, {
      ...flags,
      storage,
      timestamp: timestamp(new Date()),
      signal,
      notice,
      onRun: step,
    });
    end();
    if (format === 'csv')
      process.stdout.write(
        forReader(runsCsv(rows.map(tidyRow), undefined, undefined, guardedField)),
      );
    else if (format === 'json') console.log(JSON.stringify(rows, null, 2));
    else for (const line of formatExecutionLines(rows, variables.REPETITIONS)) console.log(line);
    console.error(`Results: ${storage.describe()}/${folder}`);
  });
}

/** Returns one line per execution, with graph, algorithm, parameters and mean number of rounds. */
function* formatExecutionLines(rows: readonly RunRow[], repetitions: number): Generator<string> {
  for (let first = 0; first < rows.length; first += repetitions) {
    const runs = rows.slice(first, first + repetitions);
    const { graph, algorithm, factor, prior_partner_factor, weighting_param_a } = runs[0];
    const parameters = Object.entries({ factor, prior_partner_factor, weighting_param_a })
      .filter(([, value]) => value !== null)
      .map(([name, value]) => ` ${name}=${value}`);
    const rounds = mean(runs.map(({ num_rounds }) => num_rounds!));
    const notConverged = runs.filter(({ converged }) => !converged).length;
    const note = notConverged === 0 ? '' : `, ${notConverged} not converged`;
    yield `${graph} ${algorithm}${parameters.join('')}: ${Number(rounds.toFixed(2))} rounds (${formatCount(runs.length, 'run')}${note})`;
  }
}
