import type { ComponentChildren } from 'preact';
import type {
  GetSimulationResponse,
  GraphPicture,
} from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { HistoryPlace, LoadedHistory } from '../../../calls/history.ts';
import type { NodePositions } from '../../../graph/geometry.ts';
import GraphMeasures from '../../../measures/graph-measures.tsx';
import { linkWith } from '../../../place.ts';
import type { Moments } from '../playback/use-moments.ts';
import { positionChanges, type RunParams } from '../run-params.ts';
import type { NodeSizes, SizeMeasure } from '../stage/measures.ts';
import type { Track } from '../stage/use-track.ts';
import { AboutRun } from './about-run.tsx';
import { Curve } from './curve.tsx';
import { valueRecords } from './nodes.ts';
import { Downloads, Share } from './share.tsx';
import { ValueTable } from './value-table.tsx';
import { GraphOptions } from './view-options.tsx';

interface PanelProps {
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
  /** The field that finds a node. A phone shows it even while the panel is collapsed. */
  readonly search: ComponentChildren;
  readonly children: ComponentChildren;
}

/** The side panel of a run. It can be collapsed to give the graph more space. */
export function Panel({ isOpen, onOpen, search, children }: PanelProps) {
  return (
    <aside class={isOpen ? 'panel' : 'panel folded'} aria-label="Details">
      <button
        type="button"
        class="fold"
        aria-expanded={isOpen}
        title={isOpen ? 'Hide details' : 'Show details'}
        onClick={() => onOpen(!isOpen)}
      >
        {isOpen ? 'Hide' : 'Details'} <span aria-hidden="true">{isOpen ? '›' : '‹'}</span>
      </button>
      {search}
      {isOpen && <div class="panel-content">{children}</div>}
    </aside>
  );
}

interface RunDetailsProps {
  /** The title of exported images. */
  readonly title: string;
  readonly about: GetSimulationResponse;
  readonly run: RunParams;
  readonly params: URLSearchParams;
  readonly picture: GraphPicture;
  /** The current positions of the nodes. */
  readonly places: NodePositions;
  readonly known: LoadedHistory;
  readonly place: HistoryPlace;
  readonly moments: Moments;
  readonly track: Track;
  readonly measure: SizeMeasure | null;
  readonly sized: NodeSizes;
  /** The community of each node, or null if communities are hidden. */
  readonly communities: ArrayLike<number> | null;
  readonly areCommunitiesShown: boolean;
  /** Changes parameters in the URL. */
  readonly change: (changes: Record<string, string | null>) => void;
  readonly select: (node: number | null) => void;
  /** The control that selects a second run to show side by side with this run. */
  readonly beside: ComponentChildren;
  /** The details of the selected node. */
  readonly children: ComponentChildren;
}

/** The content of the side panel: the selected node, and everything about the run. */
export function RunDetails(props: RunDetailsProps) {
  const { about, run, params, picture, places, known, place, moments, track, communities } = props;
  const { values, paint, scale, final, isMean } = track.shown;
  const { names } = picture;
  const rumor = paint.isRumor ? final : null;
  const file = `${about.simulation?.name || place.folder} on ${picture.name}, run ${place.run}`;
  const { beginning, rounds } = known.decoder;
  return (
    <>
      <Share link={linkWith('run', params, positionChanges(track.position))}>
        <Downloads
          name={`${file} round ${track.position.round}`}
          moment={() => ({
            graph: { ...picture, x: Array.from(places.x), y: Array.from(places.y) },
            paint,
            scale,
            final,
            isMean,
            communities,
            title: props.title,
            sizes: props.sized.sizes,
            exchange: track.exchange,
            caption: [track.text, track.exchangeText].filter(Boolean).join('; '),
          })}
          values={() => valueRecords(names, values, rumor, paint)}
        />
      </Share>
      {props.children}
      <AboutRun about={about} run={run} params={params} />
      <section aria-label="View">
        <h2>View</h2>
        <div class="options">
          <GraphOptions
            measure={props.measure}
            onMeasure={(size) => props.change({ size })}
            problem={props.sized.problem}
            communities={props.areCommunitiesShown}
            onCommunities={(shown) => props.change({ rims: shown ? '1' : null })}
          />
          {props.beside}
        </div>
      </section>
      <section aria-label="Graph">
        <h2>Graph</h2>
        <GraphMeasures folder={run.folder} graph={run.graph} />
      </section>
      {known.error !== undefined && (
        <p class="wrong" role="status">
          Cannot load the rest of the run: {known.error}
        </p>
      )}
      <Curve
        rounds={rounds}
        known={known}
        isMean={isMean}
        isRumor={paint.isRumor}
        round={track.position.round}
        onPick={(round) => moments.go({ round, exchange: null })}
        fileName={`${file} rounds`}
      />
      <ValueTable
        names={names}
        values={values}
        rumor={rumor}
        held={paint.held}
        active={paint.active}
        affected={paint.affected}
        quantized={isMean && !beginning?.exact ? { place, position: track.position } : undefined}
        onSelect={props.select}
      />
    </>
  );
}
