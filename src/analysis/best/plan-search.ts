/** Plans the trials and the new runs of a search, with the planner of the interface that asks for it. */
import type { Settings } from '../../base/schema/record.ts';
import type { Strategies } from '../../model/strategies/index.ts';
import type { PlannedSimulation } from '../../simulation/plan/index.ts';
import { isDefault, listCandidates } from './candidates.ts';
import type { Search } from './public.ts';
import { type Entrant, listEntrants, toConfirmation } from './search.ts';

/** Plans simulations under the conditions of a search, with further settings. */
export type Planner = (further: Settings) => Promise<readonly PlannedSimulation[]>;

/** Plans the candidates that apply to the graph, `default` first. */
export async function planEntrants(planner: Planner, strategies: Strategies): Promise<Entrant[]> {
  const candidates = listCandidates(strategies);
  const algorithm = [...new Set(candidates.map((candidate) => candidate.algorithm))];
  const planned = await planner({ algorithm });
  return listEntrants(
    candidates,
    planned.map(({ plan }) => plan),
  );
}

/** Plans the new runs of each finalist. */
export async function planFinalists(
  planner: Planner,
  { finalists, repetitions }: Search,
): Promise<PlannedSimulation[]> {
  const all = [];
  for (const finalist of finalists) {
    const planned = (await planner(toConfirmation(finalist, repetitions))).at(-1)!;
    // Other plans repeat the warnings of default's, or advise parameters, which the search chooses.
    const warnings = isDefault(finalist) ? planned.plan.warnings : [];
    all.push({ ...planned, plan: { ...planned.plan, warnings } });
  }
  return all;
}
