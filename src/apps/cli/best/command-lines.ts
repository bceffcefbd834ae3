/** The command lines that follow from the answer of a search. The web UI shows them too. */
import type { BestAnswer, Candidate } from '../../../analysis/best/public.ts';
import { toConfirmation } from '../../../analysis/best/search.ts';
import type { Settings } from '../../../base/schema/record.ts';
import { shellPath } from '../../../base/text/index.ts';
import { pickReading } from '../../../graph/formats/index.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { fitsNodeServices } from '../../../simulator/plan/node-services.ts';
import { formatClusterCommand, type SearchArguments } from './real-cluster.ts';

/** How to run the winner of a search again. */
export interface WinnerCommands {
  /** Repeats its new runs. */
  readonly command: string;
  /** Whether `command` also works with --deployment node-services. */
  readonly runsOnNodeServices: boolean;
  /** Times it on nodes with their own clocks, if `gossip cluster` can create the conditions. */
  readonly clusterCommand: string | undefined;
}

/**
 * Returns the commands for the winner.
 *
 * @param completed the simulations of the finalists
 */
export function formatWinnerCommands(
  { best, repetitions }: BestAnswer,
  completed: readonly { readonly plan: SimulationPlan }[],
  given: SearchArguments,
): WinnerCommands {
  const { plan } = completed.find(({ plan }) => plan.folder === best.folder)!;
  return {
    command: formatRunCommand(best, repetitions, given),
    runsOnNodeServices: fitsNodeServices(plan),
    clusterCommand: formatClusterCommand(best, plan, given),
  };
}

/** Returns the `gossip run` command that repeats the new runs of a finalist. */
export function formatRunCommand(
  finalist: Candidate,
  repetitions: number,
  given: SearchArguments,
): string {
  const { algorithm, ...own } = toConfirmation(finalist, repetitions);
  const { seed, ...conditions } = given.conditions;
  return formatCommand(
    'run',
    given,
    { algorithm, ...conditions, ...own },
    { history: 'none', seed },
  );
}

/** Returns the `gossip best` command that repeats a search. */
export function formatSearchCommand(given: SearchArguments): string {
  const { seed, ...conditions } = given.conditions;
  return formatCommand('best', given, conditions, { effort: given.flags.effort, seed });
}

/** Puts the flags that both commands have between their own settings. */
function formatCommand(
  verb: 'run' | 'best',
  { paths, flags, prefix = '' }: SearchArguments,
  first: Settings,
  last: Settings,
): string {
  const { values, name, strategies, protocols, exact, sample, results } = flags;
  const folders = Object.entries({ strategies, protocols, results }).flatMap(([flag, path]) =>
    path === undefined ? [] : `--${flag} ${shellPath(path)}`,
  );
  const settings = { ...first, ...pickReading(flags), values, name, exact, sample, ...last };
  return [`${prefix}gossip`, verb, ...paths.map(shellPath), spellFlag(settings), ...folders].join(
    ' ',
  );
}
