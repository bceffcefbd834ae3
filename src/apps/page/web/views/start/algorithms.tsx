import { useId } from 'preact/hooks';
import type { StrategyChoice } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { Name } from '../../name.tsx';
import { algorithmGroups } from './algorithm-groups.ts';

const MEMORIES = [
  ['plain', 'no memory'],
  ['memory', 'memory'],
  ['complexMemory', 'complex memory'],
] as const;

/** Selects algorithms. Each selected algorithm runs as a separate simulation. */
export function Algorithms({
  strategies,
  chosen,
  problem,
  onChange,
}: {
  strategies: readonly StrategyChoice[];
  chosen: readonly string[];
  problem?: string;
  onChange: (chosen: string[]) => void;
}) {
  const id = useId();
  const change = (name: string, isChosen: boolean) => {
    const others = chosen.filter((other) => other !== name);
    onChange(isChosen ? [...others, name] : others);
  };
  return (
    <fieldset class="algorithms" aria-describedby={`${id}-help ${id}-problem`}>
      <legend>Algorithms</legend>
      <p id={`${id}-help`} class="quiet">
        How a node selects its partner. Each algorithm runs as a separate simulation with the same
        seed, so you can compare them. Memory lowers the weight of a neighbor after the first
        exchange. Complex memory lowers it after each exchange, until the node's value changes.
      </p>
      <p id={`${id}-problem`} class="wrong" aria-live="polite">
        {problem}
      </p>
      <ul>
        {algorithmGroups(strategies).map((group) => (
          <li key={group.name}>
            <p>
              <b>
                <Name text={group.name} />
              </b>{' '}
              <span class="quiet">
                {group.summary}; nodes need to know {group.knows}
              </span>
            </p>
            <p class="row">
              {MEMORIES.map(([memory, title]) => {
                const name = group[memory];
                return (
                  name !== null && (
                    <label key={memory} class="check">
                      <input
                        type="checkbox"
                        checked={chosen.includes(name)}
                        aria-invalid={problem !== undefined}
                        onChange={({ currentTarget }) => change(name, currentTarget.checked)}
                      />
                      <span class="unseen">{group.name}, </span>
                      {title}
                    </label>
                  )
                );
              })}
            </p>
          </li>
        ))}
      </ul>
    </fieldset>
  );
}
