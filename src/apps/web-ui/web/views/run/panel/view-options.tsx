import type { Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { Select } from '../../../select.tsx';
import { type Title, titleText } from '../../../simulation-titles.ts';
import { MEASURES, parseSizeMeasure, type SizeMeasure } from '../stage/measures.ts';

interface GraphOptionsProps {
  readonly measure: SizeMeasure | null;
  readonly onMeasure: (measure: SizeMeasure | null) => void;
  /** The error message, if the selected measure could not be loaded. */
  readonly problem: string | undefined;
  readonly communities: boolean;
  readonly onCommunities: (shown: boolean) => void;
}

/** Controls for how the graph is drawn: which measure determines the node sizes, and whether communities are shown. */
export function GraphOptions(props: GraphOptionsProps) {
  const { measure, onMeasure, problem, communities, onCommunities } = props;
  return (
    <>
      <Select
        label="Node size"
        value={measure ?? ''}
        options={[['', 'equal'], ...Object.entries(MEASURES)]}
        onChange={(name) => onMeasure(parseSizeMeasure(name))}
      />
      <label>
        <input
          type="checkbox"
          checked={communities}
          onChange={(event) => onCommunities(event.currentTarget.checked)}
        />{' '}
        Communities
      </label>
      {problem !== undefined && (
        <span class="wrong" role="status">
          {problem}
        </span>
      )}
    </>
  );
}

interface BesideChoiceProps {
  readonly simulation: Simulation | undefined;
  /** The titles of the other simulations that ran on the same graph. */
  readonly titles: ReadonlyMap<Simulation, Title>;
  /** The folder of the simulation that is shown side by side with this one, or an empty string if there is none. */
  readonly chosen: string;
  readonly onChoose: (folder: string) => void;
}

/**
 * A dropdown for choosing another simulation on the same graph. A run of the chosen simulation is shown side by side
 * with the current run. Simulations with the same seed are listed first.
 */
export function BesideChoice({ simulation, titles, chosen, onChoose }: BesideChoiceProps) {
  const others = [...titles.keys()];
  const isPaired = (other: Simulation) => other.seed === simulation?.seed;
  const groups = [
    ['Same seed', others.filter(isPaired)],
    ['Other seeds', others.filter((other) => !isPaired(other))],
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
          ([label, group]) =>
            group.length > 0 && (
              <optgroup key={label} label={label}>
                {group.map((other) => (
                  <option key={other.folder} value={other.folder}>
                    {titleText(titles.get(other)!)}
                  </option>
                ))}
              </optgroup>
            ),
        )}
      </select>
    </label>
  );
}
