/** Plans the trials and the new runs of a search, with the planner of the interface that asks for it. */
import type { Settings } from '../../base/schema/record.ts';
import type { Strategies } from '../../simulator/model/strategies.ts';
import type { SimulationPlan } from '../../simulator/plan/index.ts';
import { isDefault, isWorthRacing, listCandidates } from './candidates.ts';
import type { Search } from './public.ts';
import { type Entrant, listEntrants, toConfirmation } from './search.ts';

interface Planned {
  readonly plan: SimulationPlan;
}

/** Plans simulations under the conditions of a search, with further settings. */
export type Planner<Item extends Planned = Planned> = (
  further: Settings,
) => Promise<readonly Item[]>;

/** Plans the candidates that apply to the graph and the conditions, `default` first. */
export async function planEntrants(planner: Planner, strategies: Strategies): Promise<Entrant[]> {
  const candidates = listCandidates(strategies);
  const algorithm = [...new Set(candidates.map((candidate) => candidate.algorithm))];
  const planned = await planner({ algorithm });
  return listEntrants(
    candidates,
    planned.map(({ plan }) => plan),
  ).filter(({ plan }) => isWorthRacing(plan));
}

/** Plans the new runs of each finalist. */
export async function planFinalists<Item extends Planned>(
  planner: Planner<Item>,
  { finalists, repetitions }: Search,
): Promise<Item[]> {
  const all = [];
  for (const finalist of finalists) {
    const planned = (await planner(toConfirmation(finalist, repetitions))).at(-1)!;
    // Other plans repeat the warnings of default's, or advise parameters, which the search chooses.
    const warnings = isDefault(finalist) ? planned.plan.warnings : [];
    all.push({ ...planned, plan: { ...planned.plan, warnings } });
  }
  return all;
}
