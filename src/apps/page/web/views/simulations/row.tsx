import { useEffect, useRef } from 'preact/hooks';
import type {
  GetSimulationResponse,
  Simulation,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useSummary } from '../../calls/summaries.ts';
import { count, moment } from '../../format.ts';
import { linkWith } from '../../link-with.ts';
import { Name } from '../../name.tsx';
import { goTo, placeLink } from '../../place.ts';
import { roundsText, speedUpText } from './results-text.ts';
import { Spark } from './spark.tsx';

/** A simulation in the list, with its results. */
export function Row({
  row,
  difference,
  baseline,
  index,
  isOpen,
  isChosen,
  params,
  onChoose,
}: {
  row: Simulation;
  /** How it differs from others with the same name. */
  difference: string;
  /** The simulation that its speed-up is relative to. */
  baseline: Simulation | undefined;
  index: number;
  isOpen: boolean;
  isChosen: boolean;
  params: URLSearchParams;
  onChoose: (choice: string, isChosen: boolean) => void;
}) {
  const { folder, name, algorithm, graphs, seed, finished, runs, timestamp } = row;
  const place = { simulation: folder, graph: graphs[0], execution: 1, run: 1 };
  const details = { simulation: isOpen ? null : folder, graph: null, execution: null };
  const line = useRef<HTMLTableRowElement>(null);
  // A link to a simulation scrolls to its row.
  useEffect(() => {
    if (isOpen) line.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  return (
    // Row 1 is the header.
    <tr ref={line} aria-rowindex={index + 2}>
      <td>
        <input
          type="checkbox"
          checked={isChosen}
          aria-label={`Compare ${folder}`}
          onChange={({ currentTarget }) => onChoose(folder, currentTarget.checked)}
        />
      </td>
      <td>
        <span class="row tight">
          <button
            type="button"
            class="open"
            aria-expanded={isOpen}
            aria-label={`Details of ${folder}`}
            onClick={() => goTo(linkWith('simulations', params, details), { replace: true })}
          >
            <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span>
          </button>
          {row.hasManifest && finished > 0 ? (
            <a href={placeLink('run', place)}>
              <Name text={name} />
            </a>
          ) : (
            <Name text={name} />
          )}
          <span class="quiet id">{row.id}</span>
        </span>
        {difference !== '' && (
          <div class="difference quiet">
            <Name text={difference} />
          </div>
        )}
      </td>
      <td class="of-algorithm">
        <Name text={algorithm} />
      </td>
      <td class="of-graphs">
        <Name text={graphs.join(', ')} />
      </td>
      <Results row={row} baseline={baseline} />
      <td class="number of-runs">
        {count(finished)}
        {runs !== undefined && runs !== finished && <span class="quiet"> of {count(runs)}</span>}
      </td>
      <td class="number of-seed">{seed === undefined ? '–' : `${seed}`}</td>
      <td class="date of-began">{moment(timestamp)}</td>
    </tr>
  );
}

/** The cells with results, which are requested when the row is shown. */
function Results({ row, baseline }: { row: Simulation; baseline: Simulation | undefined }) {
  const told: GetSimulationResponse | undefined = useSummary(row);
  const compared = useSummary(baseline?.folder === row.folder ? undefined : baseline);
  const isBaseline = baseline?.folder === row.folder;
  return (
    <>
      <td class="of-spread">
        <Spark curve={told?.curve ?? []} />
      </td>
      <td class="number of-rounds">{told === undefined ? '' : roundsText(told.summaries)}</td>
      <td class="number of-speed-up quiet">
        {isBaseline ? 'baseline' : speedUpText(told?.summaries, compared?.summaries)}
      </td>
    </>
  );
}
