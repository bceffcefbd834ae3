import type { Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useSimulations } from '../../../calls/simulations.ts';

export interface BesideChoiceProps {
  readonly simulation: Simulation | undefined;
  readonly graph: string;
  /** The folder of the simulation beside this one; empty: none. */
  readonly chosen: string;
  readonly onChoose: (folder: string) => void;
}

/** Selects a simulation whose run is shown beside this one: on the same graph, and if possible with the same seed. */
export function BesideChoice({ simulation, graph, chosen, onChoose }: BesideChoiceProps) {
  const { simulations } = useSimulations();
  const hash = `graph ${graph}`;
  const others = simulations.filter(
    (one) =>
      one.folder !== simulation?.folder &&
      one.graphs.includes(graph) &&
      one.fields[hash] === simulation?.fields[hash],
  );
  const isPaired = (one: Simulation) => one.seed === simulation?.seed;
  const groups = [
    ['Same seed', others.filter(isPaired)],
    ['Other seeds', others.filter((one) => !isPaired(one))],
  ] as const;
  if (others.length === 0) {
    return <p class="quiet">No other simulation has runs on this graph.</p>;
  }
  return (
    <label class="beside">
      Beside it{' '}
      <select value={chosen} onChange={(event) => onChoose(event.currentTarget.value)}>
        <option value="">nothing</option>
        {groups.map(
          ([label, some]) =>
            some.length > 0 && (
              <optgroup key={label} label={label}>
                {some.map((one) => (
                  <option key={one.folder} value={one.folder}>
                    {one.name}
                  </option>
                ))}
              </optgroup>
            ),
        )}
      </select>
    </label>
  );
}
