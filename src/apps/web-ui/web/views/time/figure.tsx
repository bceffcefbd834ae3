import './time.css';
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Recording } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { Name } from '../../name.tsx';
import { type Clock, type Playable, useClock } from '../../playback/clock.ts';
import { TIME } from '../../playback/scales.ts';
import { Timeline } from '../../playback/timeline.tsx';
import { NodeSearch } from '../run/panel/node-search.tsx';
import { ARRANGEMENTS, listArrangements } from './arrangement.ts';
import { Menu } from './controls.tsx';
import { Curves } from './curves.tsx';
import { Entries, type Entry } from './entries.tsx';
import { FaultLanes } from './fault-lanes.tsx';
import { faultText } from './faults.ts';
import { Membership } from './membership.tsx';
import { type ExplanationProps, Path, Spread } from './path.tsx';
import { FULL_VIEWPORT } from './picture.tsx';
import { createSceneProgress } from './progress.ts';
import { Beliefs } from './reputation.tsx';
import { createScene, type Scene } from './scene.ts';
import { Stage } from './stage.tsx';
import { timeText } from './words.ts';

/** The user's selections in a figure. A field is null if nothing is selected. */
export interface Choices {
  /** Milliseconds since the recordings began. */
  readonly time: number | null;
  readonly node: number | null;
  readonly arrangement: string | null;
}

interface TimedFigureProps {
  /** One or two recordings, each with a label that distinguishes it. */
  readonly sides: readonly { readonly label: string; readonly recording: Recording }[];
  /**
   * The user's selections. Pass them to make this a controlled component, for example to store the selections in the
   * URL.
   */
  readonly choices?: Choices;
  readonly onChoose?: (changes: Partial<Choices>) => void;
  /** Playback restarts when this value changes. Defaults to the first recording. */
  readonly subject?: unknown;
  /** Whether the recordings are still growing because a live run is in progress. */
  readonly isGrowing?: boolean;
  /** Additional content of the panel: `controls` goes above the explanations, and `children` below. */
  readonly controls?: ComponentChildren;
  readonly children?: ComponentChildren;
}

/**
 * The debounce delay before the current time is reported to the caller, in milliseconds. Browsers allow only about 100
 * URL changes in 30 s.
 */
const DEBOUNCE_MS = 350;

/** Plays back one or two recordings on a shared timeline, and explains what happened to the selected node. */
export function TimedFigure(props: TimedFigureProps) {
  const { sides, isGrowing = false, controls, children } = props;
  const [localChoices, setLocalChoices] = useState<Choices>({
    time: null,
    node: null,
    arrangement: null,
  });
  const {
    choices = localChoices,
    onChoose = (changes) => setLocalChoices((was) => ({ ...was, ...changes })),
  } = props;
  const [first, second] = sides.map(({ recording }) => recording);
  const scenes = useMemo(
    () => sides.map(({ recording }) => createScene(recording)),
    [first, second],
  );
  const length = Math.max(...scenes.map(({ recording }) => recording.length));
  const latest = Math.max(...scenes.map(({ recording }) => recording.hops.at(-1)?.time ?? 0));
  // Faults can make the timeline of an item much longer than its spread.
  const timeline = { length, isGrowing, detail: latest };
  const [time, clock] = usePlayback(timeline, choices.time, props.subject ?? first);
  const { isPlaying, goTo } = clock;
  useEffect(() => {
    if (isPlaying || props.onChoose === undefined) return;
    // At the end of the recording, report null instead of the time, so that a copied link starts playback from the
    // beginning.
    const timer = setTimeout(() => onChoose({ time: time < length ? time : null }), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [isPlaying ? null : time]);

  const subjects = useMemo(
    () => scenes.map((scene) => resolveSubject(scene, choices.node, scenes[0])),
    [scenes, choices.node],
  );
  const tracks = useMemo(
    () =>
      scenes.map((scene, side) => ({
        progress: createSceneProgress(scene, subjects[side] ?? 0),
        // The recording of a single item includes all of the item's deliveries, so its progress curve can be extended
        // to the end of the shared timeline.
        end: scene.recording.item > 0 ? length : scene.recording.length,
      })),
    [scenes, subjects],
  );
  const offered = useMemo(
    () => listArrangements(scenes).filter((name) => !isGrowing || name !== 'arrival'),
    [scenes, isGrowing],
  );
  const arrangement = offered.find((name) => name === choices.arrangement) ?? offered[0];
  const View = arrangement === 'rows' ? Membership : Stage;
  const [section, onSection] = useState(FULL_VIEWPORT);
  const onSelect = (node: number | null) => onChoose({ node });
  const labels = sides.map(({ label }) => label);
  const panel = useMemo(
    () => (
      <aside class="timed-panel" aria-label="Details">
        {controls}
        <Explanations
          scenes={scenes}
          labels={labels}
          subjects={subjects}
          onSelect={onSelect}
          node={choices.node}
          onTime={goTo}
        />
        <div class="choices">
          <NodeSearch names={scenes[0].names} onFind={onSelect} />
          <Menu
            label="Arrange nodes"
            value={arrangement}
            options={offered.map((name) => [name, ARRANGEMENTS[name]])}
            onChange={(name) => onChoose({ arrangement: name })}
          />
        </div>
        {children}
      </aside>
    ),
    [scenes, subjects, arrangement, controls, children, labels.join()],
  );
  return (
    <div class="timed-figure">
      <div class={sides.length > 1 ? 'timed-screen two' : 'timed-screen'}>
        <div class="timed-stages">
          {scenes.map((scene, side) => (
            <View
              key={side}
              scene={scene}
              time={time}
              length={length}
              arrangement={arrangement}
              latest={latest}
              section={section}
              onSection={onSection}
              onSelect={onSelect}
              progress={tracks[side].progress}
              selected={subjects[side]}
            >
              <h2>{labels[side]}</h2>
            </View>
          ))}
        </div>
        <Timeline
          clock={clock}
          time={time}
          text={timeText(time)}
          rows={<FaultLanes scenes={scenes} length={length} />}
        >
          <Curves sides={tracks} length={length} />
        </Timeline>
        {panel}
      </div>
    </div>
  );
}

/**
 * Returns the current time of recordings, in milliseconds, and their clock.
 *
 * @param requested the time to show. If null, playback starts, except that users who prefer reduced motion see the end.
 * @param subject playback restarts when this value changes
 */
function usePlayback(
  { length, isGrowing, detail }: Pick<Playable, 'length' | 'isGrowing' | 'detail'>,
  requested: number | null,
  subject: unknown,
): [number, Clock] {
  const [reached, seek] = useState(requested ?? 0);
  const time = Math.min(reached, length);
  const clock: Clock = useClock({
    scale: TIME,
    length,
    isGrowing,
    detail,
    now: () => time,
    seek,
    step: (direction, hasShift) => clock.goTo(time + (direction * length) / (hasShift ? 10 : 100)),
  });
  useEffect(() => {
    if (requested !== null) clock.goTo(requested);
  }, [requested]);
  useEffect(() => {
    if (requested !== null) return;
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) clock.goTo(length);
    else clock.play(isGrowing ? Math.max(0, length - 1000) : 0);
  }, [subject]);
  return [time, clock];
}

/**
 * Returns the node that a scene focuses on, which is normally the selected node. If no node is selected, returns the
 * most notable node if the recording includes beliefs, and null otherwise. The first scene decides which node that is,
 * because the curves of both scenes share one label.
 */
function resolveSubject(scene: Scene, selected: number | null, first: Scene): number | null {
  const { names, recording } = scene;
  if (selected !== null && selected < names.length) return selected;
  if (!recording.membership) return null;
  const { lanes } = first.recording.membership ?? recording.membership;
  return lanes.find(({ node }) => node < names.length)?.node ?? 0;
}

interface ExplanationsProps extends Pick<ExplanationProps, 'onTime'> {
  readonly scenes: readonly Scene[];
  readonly labels: readonly string[];
  readonly subjects: readonly (number | null)[];
  /** The node that the user has selected. */
  readonly node: number | null;
  readonly onSelect: (node: number | null) => void;
}

/** Shows a summary of each scene. If a scene focuses on a node, explains what happened to that node instead. */
function Explanations({ scenes, labels, subjects, node, onSelect, onTime }: ExplanationsProps) {
  const box = useRef<HTMLDivElement>(null);
  const before = useRef(node);
  useEffect(() => {
    // When the selected node changes, move the focus to the explanation. The button that had the focus may have been
    // removed, and on a phone the explanation would otherwise be off screen.
    if (before.current !== node) box.current!.focus();
    before.current = node;
  }, [node]);
  return (
    <div class="explanations" ref={box} tabIndex={-1}>
      {scenes.map((scene, side) => {
        const { item, beliefs, messages, edges, faults, faultsCutAt } = scene.recording;
        const subject = subjects[side];
        const given = { scene, onSelect, onTime };
        const lists = {
          Messages: messages,
          Edges: edges,
          Beliefs: beliefs?.changes,
          'Some faults': { cutAt: faultsCutAt },
        };
        return (
          <div key={side} class={`side-${side}`}>
            {scenes.length > 1 && <p class="side">{labels[side]}</p>}
            {subject !== null && (
              <h3>
                <span>
                  Node <Name text={scene.names[subject]} />
                </span>
                {side === 0 && node !== null && (
                  <button type="button" onClick={() => onSelect(null)}>
                    Back
                  </button>
                )}
              </h3>
            )}
            {item > 0 &&
              (subject === null ? <Spread {...given} /> : <Path {...given} node={subject} />)}
            {beliefs && <Beliefs {...given} node={subject!} />}
            {item === 0 && !beliefs && subject !== null && scene.recording.items.length > 0 && (
              <p class="quiet">Select an item to see the path that it took to reach this node.</p>
            )}
            {faults.length > 0 && (
              <Entries
                title="Faults"
                entries={faults.map(
                  (fault): Entry => [Math.max(0, fault.from), faultText(fault, scene.names)],
                )}
                onTime={onTime}
              />
            )}
            {Object.entries(lists).map(
              ([name, list]) =>
                list?.cutAt !== undefined && (
                  <p key={name} class="wrong">
                    {name} after {timeText(list.cutAt)} are omitted because there are too many.
                  </p>
                ),
            )}
          </div>
        );
      })}
    </div>
  );
}
