import { stringify } from 'yaml';
import type { PreviewGraphResponse } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { type SimulationClient, useClient } from '../../../calls/client.ts';
import { type RequestState, useRetainedRequest } from '../../../calls/use-request.ts';
import { MAIN_MEASURES, measureText } from '../../../measures/words.ts';
import { Sketch } from '../../../sketch/index.tsx';
import { useSettled } from '../../../use-settled.ts';
import type { RequestFile } from '../check.ts';
import { type GraphChoice, graphParam } from '../form.ts';
import { generatedResource } from './generated.ts';

/** The measures that are most useful for judging a graph before simulating on it. */
const PREVIEW_MEASURES = [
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
  // There is no preview if no graph is selected, or if the server is read-only and the graph is not stored.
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
        {PREVIEW_MEASURES.map((measure) => {
          const found = measures.get(measure);
          return (
            <div key={measure} title={found?.meaning}>
              <dt>{MAIN_MEASURES[measure]}</dt>
              <dd>{found === undefined ? '…' : measureText(found)}</dd>
            </div>
          );
        })}
      </dl>
      <figcaption class="quiet">
        Community detection is randomized. Each simulation uses its own seed, so it may find more or
        fewer communities than this preview.
      </figcaption>
    </figure>
  );
}

type Preview = Pick<PreviewGraphResponse, 'graph' | 'measures' | 'remarks'>;

/** The debounce delay after a slider move or keystroke, in milliseconds. */
const DEBOUNCE_MS = 120;

/**
 * Requests the layout and measures of the selected graph. The previous preview is kept until the new preview arrives.
 *
 * @param mayRead whether the server can preview examples, uploaded files and generated graphs, in addition to stored
 * graphs
 */
export function usePreview(
  graph: GraphChoice | null,
  files: readonly RequestFile[],
  mayRead: boolean,
): RequestState<Preview | null> {
  const client = useClient();
  const key = useSettled(graph === null ? '' : graphParam(graph), DEBOUNCE_MS);
  const settledFiles = useSettled(files, DEBOUNCE_MS);
  return useRetainedRequest(
    (signal) =>
      !graph?.name || (graph.kind !== 'stored' && !mayRead)
        ? Promise.resolve(null)
        : fetchPreview(client, graph, files, signal),
    [client, key, settledFiles, mayRead],
  );
}

async function fetchPreview(
  client: SimulationClient,
  graph: GraphChoice,
  files: readonly RequestFile[],
  signal: AbortSignal,
): Promise<Preview> {
  if (graph.kind === 'stored') {
    const place = { folder: graph.folder, graph: graph.name };
    const [drawn, measured] = await Promise.all([
      client.getGraph(place, { signal }),
      client.measureGraph({ ...place, measures: Object.keys(MAIN_MEASURES) }, { signal }),
    ]);
    return { graph: drawn.graph, measures: measured.measures, remarks: measured.remarks };
  }
  const request = { graph: graph.name, files: [] as RequestFile[], examples: [] as string[] };
  if (graph.kind === 'example') request.examples.push(graph.name);
  if (graph.kind === 'file') request.files.push(...files);
  if (graph.kind === 'generated') {
    const content = new TextEncoder().encode(stringify(generatedResource(graph)));
    request.files.push({ name: 'graph.yaml', content });
  }
  return client.previewGraph(request, { signal });
}
