import { useMemo } from 'preact/hooks';
import type { Compared, Contestant } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { placeLink } from '../../place.ts';
import { Scroll, VirtualRows } from '../../table.tsx';
import { parseSelections, selectedParam, watchLink } from '../simulations/selection.ts';
import { changeWith } from './request.ts';
import { createExecutionLabels } from './words.ts';

/** Lists what is compared. Each execution can be watched, made the baseline, or removed. */
export function ExecutionList({
  executions,
  params,
}: {
  executions: readonly Compared[];
  params: URLSearchParams;
}) {
  const labels = useMemo(() => createExecutionLabels(executions), [executions]);
  const change = changeWith(params);

  /** If the execution's whole simulation is selected, its other executions take that place. */
  function remove(place: Contestant) {
    const places = executions.map((other) => other.contestant!);
    const siblings = places.filter(({ folder }) => folder === place.folder).map(selectedParam);
    const list = parseSelections(params).flatMap((key) => (key === place.folder ? siblings : key));
    change({ with: list.filter((key) => key !== selectedParam(place)) });
  }

  function row(execution: Compared, index: number) {
    const place = execution.contestant!;
    const key = selectedParam(place);
    const label = labels[index];
    return (
      <tr key={key}>
        <th scope="row">
          <bdi>{label}</bdi>
        </th>
        <td>
          <span class="row">
            <a href={watchLink(place, execution.isTimed)} aria-label={`Watch ${label}`}>
              Watch
            </a>
            <a
              href={placeLink('simulations', { simulation: place.folder })}
              aria-label={`Details of ${label}`}
            >
              Details
            </a>
            <button
              type="button"
              aria-label={`Make baseline: ${label}`}
              disabled={executions.length === 1 || params.get('baseline') === key}
              onClick={() => change({ baseline: key })}
            >
              Make baseline
            </button>
            <button type="button" aria-label={`Remove ${label}`} onClick={() => remove(place)}>
              Remove
            </button>
          </span>
        </td>
      </tr>
    );
  }

  return (
    <Scroll label="Compared executions">
      <table class="executions">
        <VirtualRows rows={executions} columns={2} row={row} />
      </table>
    </Scroll>
  );
}
