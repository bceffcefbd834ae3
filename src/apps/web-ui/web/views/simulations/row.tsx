import pLimit from 'p-limit';
import { useEffect, useRef } from 'preact/hooks';
import { timedProtocolOf } from '../../../../../analysis/compare/data/distinguish/fields.ts';
import type {
  GetSimulationResponse,
  Simulation,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../calls/client.ts';
import { useRequest } from '../../calls/use-request.ts';
import { count, timestampText } from '../../format.ts';
import { Name } from '../../name.tsx';
import { goTo, linkWith, placeLink } from '../../place.ts';
import { displayName, formatSubject } from '../../simulation-titles.ts';
import { describeSearch, filterGraphs, type ListedSimulation } from './rows.ts';
import { selectOnGraphs, watchLink } from './selection.ts';
import { resultTexts } from './words.ts';

/** A simulation in the list, with its results. */
export function Row({
  row,
  index,
  isOpen,
  chosen,
  params,
  onChoose,
}: {
  row: ListedSimulation;
  index: number;
  isOpen: boolean;
  chosen: readonly string[];
  params: URLSearchParams;
  onChoose: (choices: readonly string[], isChosen: boolean) => void;
}) {
  const { folder, graphs, seed, finished, runs, timestamp } = row;
  const name = displayName(row, timedProtocolOf(row));
  const wanted = filterGraphs(row, params.get('filter') ?? '');
  // A simulation that is already selected as a whole stays so under any filter.
  const choices = chosen.includes(folder) ? [folder] : selectOnGraphs(row, wanted);
  const details = { simulation: isOpen ? null : folder, graph: null, execution: null };
  const line = useRef<HTMLTableRowElement>(null);
  // Scroll to the row when it is expanded, so that a link to a simulation brings its row into view.
  useEffect(() => {
    if (isOpen) line.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  return (
    // `aria-rowindex` is 1-based, and row 1 is the header.
    <tr ref={line} aria-rowindex={index + 2}>
      <td>
        <input
          type="checkbox"
          checked={choices.every((choice) => chosen.includes(choice))}
          aria-label={`Compare ${folder}`}
          onChange={({ currentTarget }) => onChoose(choices, currentTarget.checked)}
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
            <a href={watchLink({ folder, graph: wanted[0], execution: 1 }, row.isTimed)}>
              <Name text={name} />
            </a>
          ) : (
            <Name text={name} />
          )}
          <span class="quiet id">{row.id}</span>
        </span>
        {row.remarks.map((remark) => (
          <div key={remark} class="difference quiet">
            <Name text={remark} />
          </div>
        ))}
        {row.search !== '' && (
          <div class="difference">
            <a class="quiet" href={placeLink('best', { search: row.search })}>
              {describeSearch(row)}
            </a>
          </div>
        )}
      </td>
      <td class="of-algorithm">
        <bdi title={row.algorithm}>{formatSubject(row)}</bdi>
      </td>
      <td class="of-graphs">
        <Name text={graphs.join(', ')} />
      </td>
      <Results row={row} />
      <td class="number of-runs">
        {count(finished)}
        {runs !== undefined && runs !== finished && <span class="quiet"> of {count(runs)}</span>}
      </td>
      <td class="number of-seed" title={seed?.toString()}>
        {seed === undefined ? '–' : `${seed}`}
      </td>
      <td class="date of-began">{timestampText(timestamp)}</td>
    </tr>
  );
}

/** The result cells of a row. Their data is requested when the row is shown. */
function Results({ row }: { row: Simulation }) {
  const details = useSummary(row);
  return (
    <>
      <td class="of-spread">
        <Spark curve={details?.curve ?? []} />
      </td>
      <td class="of-result">
        {details?.outcomes &&
          resultTexts(JSON.parse(details.outcomes)).map(([label, text]) => (
            <div key={label}>
              <span class="quiet">{label}</span> {text}
            </div>
          ))}
      </td>
    </>
  );
}

const SPARK_WIDTH = 96;
const SPARK_HEIGHT = 24;

/** A sparkline of a run's progress. `curve` holds values from 0 to 1, at even steps of rounds or time. */
function Spark({ curve }: { curve: readonly number[] }) {
  if (curve.length < 2) return null;
  const points = curve.map((share, index) => {
    const x = 1 + (index / (curve.length - 1)) * (SPARK_WIDTH - 2);
    return `${x.toFixed(1)} ${(SPARK_HEIGHT - 2 - share * (SPARK_HEIGHT - 4)).toFixed(1)}`;
  });
  const line = `M${points.join('L')}`;
  return (
    <svg class="spark" viewBox={`0 0 ${SPARK_WIDTH} ${SPARK_HEIGHT}`} aria-hidden="true">
      <path
        class="area"
        d={`${line}L${SPARK_WIDTH - 1} ${SPARK_HEIGHT - 1}L1 ${SPARK_HEIGHT - 1}z`}
      />
      <path class="curve" d={line} />
    </svg>
  );
}

/** Each table row requests a summary. Without this limit, those requests would delay all others. */
const enqueue = pLimit(2);
const summaries = new Map<string, Promise<GetSimulationResponse>>();

/**
 * Returns the details of a simulation for its row, or undefined while they load or if they cannot be read. The details
 * are cached, and requested again only when more runs have finished.
 */
function useSummary({ folder, finished }: Simulation): GetSimulationResponse | undefined {
  const client = useClient();
  const key = `${folder} ${finished}`;
  return useRequest(async () => {
    if (finished === 0) return undefined;
    const summary =
      summaries.get(key) ?? enqueue(() => client.getSimulation({ folder, isBrief: true }));
    summaries.set(key, summary);
    // Do not cache a failure, so that the request is retried.
    summary.catch(() => summaries.delete(key));
    return summary;
  }, [client, key]).value;
}
