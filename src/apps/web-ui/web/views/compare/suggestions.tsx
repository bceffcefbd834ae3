import { useEffect, useMemo } from 'preact/hooks';
import { useConnection } from '../../calls/connection.ts';
import { useSimulations } from '../../calls/simulations.ts';
import { goTo, placeLink } from '../../place.ts';
import { Select } from '../../select.tsx';
import {
  createGroupLink,
  describeGroupConditions,
  groupSimulations,
  groupTitle,
} from '../simulations/answers/groups.ts';

/**
 * Suggests groups of stored simulations that can be compared. If the user has not selected any executions, it navigates
 * to the comparison of the most recent group.
 */
export function Suggestions({ list }: { list: readonly string[] }) {
  const { simulations, isComplete, error } = useSimulations();
  const { state } = useConnection();
  const groups = useMemo(() => groupSimulations(simulations), [simulations]);
  const apart = useMemo(() => describeGroupConditions(groups), [groups]);
  const links = groups.map(createGroupLink);
  const [latest] = links;
  const isEmpty = list.length === 0;
  useEffect(() => {
    if (isEmpty && isComplete && latest !== undefined) goTo(latest, { replace: true });
  }, [isEmpty, isComplete, latest]);

  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (!isComplete) return isEmpty ? <p class="quiet">Loading simulations…</p> : null;
  if (latest === undefined && isEmpty) {
    return (
      <div class="nothing">
        <p class="answer-text">Nothing to compare yet.</p>
        <p>Run two protocols, algorithms or settings on the same graph with the same seed.</p>
        {state !== 'none' && (
          <p>
            <a
              class="button main"
              href={placeLink('start', { algorithm: ['default', 'default_complex_memory'] })}
            >
              Compare two algorithms
            </a>
          </p>
        )}
      </div>
    );
  }
  if (groups.length < 2) return null;
  const chosen = placeLink('compare', { with: list });
  const options = groups.map(
    (group, at) => [links[at], groupTitle(group, apart.get(group))] as const,
  );
  if (!links.includes(chosen)) options.unshift([chosen, 'Your selection']);
  return (
    <Select label="Comparison" isLabelHidden value={chosen} options={options} onChange={goTo} />
  );
}
