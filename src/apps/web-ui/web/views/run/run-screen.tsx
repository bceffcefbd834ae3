import { useState } from 'preact/hooks';
import type {
  GetSimulationResponse,
  GraphPicture,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { HistoryPlace, LoadedHistory } from '../../calls/history.ts';
import { createCameraLink } from '../../graph/camera.ts';
import type { NodePositions } from '../../graph/geometry.ts';
import { stateOf } from '../../graph/paint.ts';
import { TitleLine } from '../../name.tsx';
import { goTo, linkWith, parsePlace, placeLink, useInUrl } from '../../place.ts';
import { titleText } from '../../simulation-titles.ts';
import { useTitle } from '../../title.ts';
import { useSettled } from '../../use-settled.ts';
import { NodePanel } from './panel/node-panel.tsx';
import { NodeSearch } from './panel/node-search.tsx';
import { Panel, RunDetails } from './panel/panel.tsx';
import { usePanel } from './panel/use-panel.ts';
import { BesideChoice } from './panel/view-options.tsx';
import { RunTimeline } from './playback/run-timeline.tsx';
import { positionChanges, type RunParams } from './run-params.ts';
import { parseSizeMeasure, useCommunities, useSizes } from './stage/measures.ts';
import { Stage } from './stage/stage.tsx';
import { isAtOnce, useBeside, usePair } from './stage/use-pair.ts';
import { useTitles } from './stage/use-titles.ts';
import { describeNodeStatus } from './words.ts';

export interface RunScreenProps {
  readonly about: GetSimulationResponse;
  readonly picture: GraphPicture;
  /** The node positions while the layout is still settling, or null to use the positions in `picture`. */
  readonly places: NodePositions | null;
  readonly known: LoadedHistory;
  readonly place: HistoryPlace;
  readonly run: RunParams;
  readonly params: URLSearchParams;
}

/** Shows a run moment by moment: the graph, a panel with details, and the timeline. */
export function RunScreen({ about, picture, places, known, place, run, params }: RunScreenProps) {
  const { names } = picture;
  const { simulation } = about;
  const beside = useBeside(params.get('beside') ?? '', place);
  const titles = useTitles(about, run, beside.about);
  const title = titleText(titles.own, `${run.graph}, run ${run.run}`);
  useTitle(title);
  const [urlPosition, move] = useInUrl('run', run.position, positionChanges);
  const { moments, track, ...pair } = usePair(
    names,
    [
      {
        place,
        known,
        label: titles.labels[0],
        isAtOnce: isAtOnce(simulation?.schedule),
      },
      {
        place: beside.place,
        known: beside.known,
        label: titles.labels[1] ?? '',
        isAtOnce: isAtOnce(beside.simulation?.schedule),
      },
    ],
    urlPosition,
    move,
  );

  const measure = parseSizeMeasure(params.get('size'));
  const sized = useSizes(place.folder, picture, measure);
  const areCommunitiesShown = params.get('rims') === '1';
  const communities = useCommunities(place.folder, picture, areCommunitiesShown);
  const change = (changes: Record<string, string | null>) => {
    goTo(linkWith('run', parsePlace(location.hash).params, changes), { replace: true });
  };
  const selected = run.node !== null && run.node < names.length ? run.node : null;
  const { isOpen, setOpen, select, find, found, field } = usePanel(run.node !== null, (node) =>
    change({ node: node === null ? null : `${node}` }),
  );
  const [link] = useState(createCameraLink);
  const said = [track?.text, track?.exchangeText, track?.endingText];
  const statusText = useSettled(said.filter(Boolean).join('; '), 600);

  if (track === null) return <RunPlaceholder known={known} nodes={names.length} run={run} />;
  const view = { picture, places, communities, selected, link, sizes: sized.sizes };
  return (
    <div class={isOpen ? 'run-screen with-panel' : 'run-screen'}>
      <p class="unseen" role="status">
        {statusText}
      </p>
      <div class={pair.beside === null ? 'stages' : 'stages two'}>
        <Stage {...view} track={track} onSelect={select} centerOn={found}>
          <h1>
            <TitleLine title={titles.own} graph={run.graph} />
          </h1>
        </Stage>
        {pair.beside !== null && (
          <Stage {...view} track={pair.beside} onSelect={select}>
            <h2>{titles.beside && <TitleLine title={titles.beside} />}</h2>
          </Stage>
        )}
        {beside.error !== undefined && <p class="wrong">{beside.error}</p>}
      </div>
      <Panel
        isOpen={isOpen}
        onOpen={setOpen}
        search={<NodeSearch names={names} onFind={find} field={field} />}
      >
        <RunDetails
          about={about}
          run={run}
          params={params}
          picture={picture}
          known={known}
          place={place}
          moments={moments}
          track={track}
          measure={measure}
          communities={communities}
          places={places ?? picture}
          areCommunitiesShown={areCommunitiesShown}
          title={title}
          sized={sized}
          change={change}
          select={select}
          beside={
            <BesideChoice
              simulation={simulation}
              titles={titles.others}
              chosen={beside.place.folder}
              onChoose={(folder) => change({ beside: folder })}
            />
          }
        >
          {selected !== null && (
            <NodePanel
              place={place}
              node={selected}
              name={names[selected]}
              value={track.shown.values[selected]}
              state={stateOf(track.shown.paint, selected)}
              faults={describeNodeStatus(track.shown.paint.affected, selected)}
              position={track.position}
              isAtOnce={isAtOnce(simulation?.schedule)}
              known={known}
              onRound={(round) => moments.go({ round, exchange: null })}
              onSelect={select}
              found={found}
            />
          )}
        </RunDetails>
      </Panel>
      <RunTimeline moments={moments} text={track.text} runs={pair.runs} />
    </div>
  );
}

/** The placeholder for a run that is still loading or cannot be loaded. */
function RunPlaceholder({
  known,
  nodes,
  run,
}: {
  known: LoadedHistory;
  nodes: number;
  run: RunParams;
}) {
  const { beginning } = known.decoder;
  if (known.error !== undefined) {
    return (
      <p class="notice">
        <span class="wrong">{known.error}</span>{' '}
        <a href={placeLink('simulations', { simulation: run.folder })}>See which runs there are</a>
      </p>
    );
  }
  if (beginning !== null && beginning.nodes !== nodes) {
    return (
      <p class="notice wrong">
        The run has {beginning.nodes} nodes, but its graph has {nodes}.
      </p>
    );
  }
  return <p class="quiet waiting">Loading the run…</p>;
}
