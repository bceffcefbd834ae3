import { useMeasures } from '../../measures/graph-measures.tsx';
import { MAIN_MEASURES, measureText } from '../../measures/words.ts';
import { goTo, linkWith } from '../../place.ts';

/** Returns the graph measure that the URL selects for a column of the table; null: none. */
export function graphMeasureOf(params: URLSearchParams): string | null {
  const name = params.get('measure') ?? '';
  return Object.hasOwn(MAIN_MEASURES, name) ? name : null;
}

/** Selects the graph measure that the table shows. */
export function MeasureChoice({ params }: { params: URLSearchParams }) {
  return (
    <label class="row">
      Graph measure
      <select
        value={graphMeasureOf(params) ?? ''}
        onChange={({ currentTarget: { value } }) =>
          goTo(linkWith('compare', params, { measure: value || null }), { replace: true })
        }
      >
        <option value="">none</option>
        {Object.entries(MAIN_MEASURES).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** A table cell with the value of a graph's measure. */
export function MeasureCell({
  folder,
  graph,
  measure,
}: {
  folder: string;
  graph: string;
  measure: string;
}) {
  const { value, error } = useMeasures(folder, graph, [measure]);
  const [found] = value?.measures ?? [];
  return (
    <td class="number" title={error ?? value?.remarks.join('; ')}>
      {found === undefined ? (error === undefined ? '…' : '–') : measureText(found)}
    </td>
  );
}
