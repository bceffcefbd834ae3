import { MEASURES, type Measure, measureOf } from '../stage/measures.ts';

export interface GraphOptionsProps {
  readonly measure: Measure | null;
  readonly onMeasure: (measure: Measure | null) => void;
  /** The reason why the measure is not available. */
  readonly problem: string | undefined;
  readonly communities: boolean;
  readonly onCommunities: (shown: boolean) => void;
}

/** Options of the drawn graph: node sizes and communities. */
export function GraphOptions(props: GraphOptionsProps) {
  const { measure, onMeasure, problem, communities, onCommunities } = props;
  return (
    <>
      <label>
        Node size{' '}
        <select
          value={measure ?? ''}
          onChange={(event) => onMeasure(measureOf(event.currentTarget.value))}
        >
          <option value="">equal</option>
          {Object.entries(MEASURES).map(([name, title]) => (
            <option key={name} value={name}>
              {title}
            </option>
          ))}
        </select>
      </label>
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
