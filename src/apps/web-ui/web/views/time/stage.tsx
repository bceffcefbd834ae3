import type { ComponentChildren, ComponentProps } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { MessageFate } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { CRASHED, LEAVING, PAUSED } from '../../../replay/time/statuses.ts';
import { count } from '../../format.ts';
import type { NodePositions } from '../../graph/geometry.ts';
import { layOut } from '../../graph/layout/use-picture.ts';
import { ActiveFaults } from './active-faults.tsx';
import { type ArrangementName, arrange } from './arrangement.ts';
import { type Hidden, kindColor, PARTITION_LETTERS } from './draw.ts';
import { listActive } from './faults.ts';
import { Picture } from './picture.tsx';
import { type Progress, STATES } from './progress.ts';
import type { Scene } from './scene.ts';
import { kindText, timeText } from './words.ts';

interface StageProps
  extends Pick<ComponentProps<typeof Picture>, 'section' | 'onSection' | 'onSelect'> {
  readonly scene: Scene;
  readonly progress: Progress;
  readonly time: number;
  readonly selected: number | null;
  readonly arrangement: ArrangementName;
  /** The latest arrival time in any scene, which sets the scale of the `arrival` layout. See `arrange`. */
  readonly latest: number;
  /** The heading. */
  readonly children: ComponentChildren;
}

/**
 * By default, graph edges are hidden if there are more than `MAX_SHOWN_LINKS`, and overlay edges are hidden if there
 * are more than `MAX_SHOWN_EDGES`. Drawing that many edges would obscure the picture.
 */
const MAX_SHOWN_LINKS = 400;
const MAX_SHOWN_EDGES = 5000;

/** Shows a recording at one moment: its progress, the picture, and a legend with toggles. */
export function Stage(props: StageProps) {
  const { scene, progress, selected, arrangement: name, latest, children, ...view } = props;
  const { length, edgesName } = scene.recording;
  const time = Math.min(props.time, length);
  const [hidden, setHidden] = useState<Hidden>(
    new Set([
      ...(edgesName !== '' || scene.network.sources.length > MAX_SHOWN_LINKS
        ? (['graph'] as const)
        : []),
      ...(scene.edges.nodes.length > MAX_SHOWN_EDGES ? (['edges'] as const) : []),
    ]),
  );
  const links = useLinks(name === 'links' ? scene : null);
  const arrangement = useMemo(
    () => (links ? { ...links, guides: [] } : arrange(name, scene, latest)),
    [name, scene, latest, links],
  );
  const states = useMemo(() => new Uint8Array(scene.names.length), [scene]);
  const { figure, text, active, moment } = useMemo(() => {
    // If a longer recording is shown side by side with this one, the playback time can pass the end of this recording.
    // In that case, draw no messages.
    const flying = props.time > length ? 0 : scene.findFlying(time);
    const active = listActive(scene.recording.faults, time);
    const partitions = active
      .filter(({ kind }) => kind === 'partition')
      .slice(0, PARTITION_LETTERS.length);
    return {
      ...progress.at(time, states),
      active,
      moment: { scene, time, states, flying, partitions, hidden, selected },
    };
  }, [progress, props.time, hidden, selected]);
  const statusText =
    props.time > length
      ? `Shown until ${timeText(time)}: ${text}`
      : `At ${timeText(time)}: ${text}; ${count(moment.flying)} in flight`;
  const legend = useMemo(
    () => <Legend scene={scene} progress={progress} hidden={hidden} onHidden={setHidden} />,
    [scene, progress, hidden],
  );
  return (
    <div class="timed-stage">
      <div class="timed-head">
        {children}
        <p class="moment">
          <b class="share">{figure}</b> <span>{statusText}</span>
        </p>
      </div>
      <Picture {...view} moment={moment} arrangement={arrangement} label={statusText}>
        <ActiveFaults active={active} marked={moment.partitions} names={scene.names} />
      </Picture>
      {legend}
    </div>
  );
}

/** Lays out the graph of a scene in a worker. Returns the latest node positions, or null until the first arrive. */
function useLinks(scene: Scene | null): NodePositions | null {
  const network = scene?.recording.network;
  // Key the layout by the graph's edges, so that it is reused when the user switches items. Each item has its own
  // recording of the same graph.
  const key = useMemo(() => `${network?.sources} ${network?.targets}`, [network]);
  const [layout, setLayout] = useState<{ key: string; places: NodePositions }>();
  useEffect(() => network && layOut(network, null, (places) => setLayout({ key, places })), [key]);
  return layout?.key === key ? layout.places : null;
}

interface LegendProps extends Pick<StageProps, 'scene' | 'progress'> {
  readonly hidden: Hidden;
  readonly onHidden: (hidden: Hidden) => void;
}

/** The legend for the symbols that appear in a recording, with checkboxes to hide them. */
function Legend({ scene, progress, hidden, onHidden }: LegendProps) {
  const { messages, network, outages } = scene;
  const { edgesName, hops } = scene.recording;
  const kinds = new Set(messages.kinds);
  const fates = new Set(messages.fates);
  const statuses = new Set(outages.values);
  const toggle = (
    name: Parameters<Hidden['has']>[0],
    text: string,
    mark: string,
    color?: string,
  ) => (
    <label key={name} style={{ '--mark': color }}>
      <input
        type="checkbox"
        checked={!hidden.has(name)}
        onChange={() =>
          onHidden(
            new Set(
              hidden.has(name) ? [...hidden].filter((other) => other !== name) : [...hidden, name],
            ),
          )
        }
      />
      {mark !== '' && <i class={mark} />}
      {text}
    </label>
  );
  const explain = (text: string, mark: string) => (
    <span key={mark}>
      <i class={mark} />
      {text}
    </span>
  );
  return (
    <div class="timed-legend">
      <p>
        <b>Nodes</b>
        {STATES.map(
          (state, at) => Boolean(progress.legend[at]) && explain(progress.legend[at], state),
        )}
        {(statuses.has(PAUSED) || statuses.has(CRASHED)) && explain('down', 'cross')}
        {statuses.has(LEAVING) && explain('is leaving or has left', 'line away')}
      </p>
      <p>
        <b>Messages</b>
        {messages.kindNames.map(
          (name, kind) =>
            kinds.has(kind) && toggle(`kind ${name}`, kindText(name), '', kindColor(kind)),
        )}
      </p>
      <p>
        <b>Marks</b>
        {fates.has(MessageFate.FIRST_COPY) && explain('first copy', 'first')}
        {fates.has(MessageFate.DUPLICATE) && toggle('duplicates', 'duplicate', 'duplicate')}
        {fates.has(MessageFate.LOST) && explain('lost', 'cross lost')}
        {hops.some(({ before }) => before !== undefined) &&
          toggle('tree', 'tree of first copies', 'line tree')}
        {edgesName !== '' && toggle('edges', edgesName, 'line')}
        {network.sources.length > 0 && toggle('graph', 'all links', 'line faint')}
      </p>
    </div>
  );
}
