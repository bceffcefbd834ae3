import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { humanizeText, nameText } from '../../../simulation-titles.ts';
import { expandAlgorithms, withAll } from '../all-algorithms.ts';
import type { Offer } from '../applicable.ts';
import { type AlgorithmGroup, algorithmGroups } from './algorithm-groups.ts';

const MEMORIES = [
  ['plain', 'no memory'],
  ['memory', 'memory'],
  ['complexMemory', 'complex memory'],
] as const;

/** Selects algorithms. Each selected algorithm runs as a separate simulation. */
export function Algorithms({
  offer,
  chosen,
  problem,
  onChange,
}: {
  offer: Offer;
  chosen: readonly string[];
  problem?: string;
  onChange: (chosen: string[]) => void;
}) {
  const id = useId();
  const { strategies, allAlgorithms } = offer;
  const groups = algorithmGroups(strategies);
  const running = expandAlgorithms(chosen, offer);
  // A link can spell a name differently, or name an algorithm that this server lacks.
  const unlisted = running.filter((name) => !strategies.some((listed) => listed.name === name));
  const checkbox = (name: string, label: ComponentChildren) => (
    <label class="check">
      <input
        type="checkbox"
        checked={running.includes(name)}
        aria-invalid={problem !== undefined}
        onChange={({ currentTarget }) =>
          onChange(
            currentTarget.checked ? [...chosen, name] : running.filter((other) => other !== name),
          )
        }
      />
      {label}
    </label>
  );
  return (
    <fieldset class="algorithms step" aria-describedby={`${id}-problem`}>
      <legend>Strategies</legend>
      <div>
        <label class="check">
          <input
            type="checkbox"
            checked={allAlgorithms.every((name) => running.includes(name))}
            aria-describedby={`${id}-all`}
            onChange={({ currentTarget }) =>
              onChange(currentTarget.checked ? withAll(chosen, offer) : ['default'])
            }
          />
          All algorithms
        </label>
        <small id={`${id}-all`} class="quiet">
          {allAlgorithms.length} in total: those of the original Python implementation, and custom
          ones.
        </small>
      </div>
      <p id={`${id}-problem`} class="wrong" aria-live="polite">
        {problem}
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">how a node selects its partner</th>
            <th scope="col" class="knows">
              it must know
            </th>
            {MEMORIES.map(([memory, title]) => (
              <th key={memory} scope="col" class="variant">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {groups.map((group) => (
            <tr key={group.name}>
              <th scope="row" title={describe(group)}>
                <bdi>{nameText(group.name)}</bdi>
              </th>
              <td class="knows quiet">{group.knows}</td>
              {MEMORIES.map(([memory, title]) => (
                <td key={memory} class="variant">
                  {group[memory] !== null &&
                    checkbox(
                      group[memory],
                      <span class="unseen">
                        {nameText(group.name)}, {title}
                      </span>,
                    )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {unlisted.map((name) => (
        <p key={name}>{checkbox(name, <bdi>{name}</bdi>)}</p>
      ))}
      <Explanations groups={groups} />
    </fieldset>
  );
}

function Explanations({ groups }: { groups: readonly AlgorithmGroup[] }) {
  return (
    <details>
      <summary class="explain">What the strategies and memories do</summary>
      <p>
        An algorithm is a strategy with or without memory. Each runs as a separate simulation with
        the same seed, so you can compare them. With memory, a neighbor is less likely to be
        selected after the first exchange. With complex memory, the probability drops after every
        exchange, and is reset when the node's value changes.
      </p>
      {groups.map((group) => (
        <p key={group.name}>
          <b>
            <bdi title={group.name}>{nameText(group.name)}</bdi>
          </b>{' '}
          <span class="quiet">{describe(group)}</span>
        </p>
      ))}
    </details>
  );
}

function describe({ summary, knows }: AlgorithmGroup): string {
  return `${humanizeText(summary).replaceAll('`', '')}; a node must know ${knows}`;
}
