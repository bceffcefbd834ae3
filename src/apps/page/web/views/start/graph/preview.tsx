import type { RequestState } from '../../../calls/use-request.ts';
import { MAIN_MEASURES, measureText } from '../../../measures/words.ts';
import { Sketch } from '../../../sketch/index.tsx';
import type { Preview } from './use-preview.ts';

/** The most useful measures of a graph that was not played yet. */
const SHOWN = [
  'nodeCount',
  'numEdges',
  'averageNodeDegree',
  'averagePathLength',
  'diameter',
  'numCommunities',
];

/** The selected graph and its measures. */
export function GraphPreview({
  name,
  preview,
}: {
  name: string;
  preview: RequestState<Preview | null>;
}) {
  const { value, error, isPending } = preview;
  if (error !== undefined) {
    return (
      <div class="preview">
        <p class="wrong">{error}</p>
      </div>
    );
  }
  // The server does not read graphs that are not stored.
  if (value === null) return null;
  const measures = new Map(value?.measures.map((measure) => [measure.name, measure]));
  return (
    <figure class="preview" aria-busy={isPending}>
      <div class="drawn">
        {value?.graph !== undefined ? (
          <Sketch picture={value.graph} label={`The graph ${name}`} />
        ) : (
          <p class="quiet">
            {value === undefined ? 'Drawing the graph…' : 'This graph is too large for a preview.'}
          </p>
        )}
      </div>
      <dl>
        {SHOWN.map((measure) => {
          const found = measures.get(measure);
          return (
            <div key={measure} title={found?.meaning}>
              <dt>{MAIN_MEASURES[measure]}</dt>
              <dd>{found === undefined ? '…' : measureText(found)}</dd>
            </div>
          );
        })}
      </dl>
    </figure>
  );
}
