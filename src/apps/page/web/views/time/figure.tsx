import './time.css';
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Recording } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { Name } from '../../name.tsx';
import { NodeSearch } from '../run/panel/node-search.tsx';
import { ARRANGEMENTS, type ArrangementName, arrangementsOf } from './arrangement.ts';
import { notableNodes } from './beliefs.ts';
import { useClock } from './clock.ts';
import { type Explaining, Path, Spread } from './path.tsx';
import { WHOLE } from './picture.tsx';
import { progressOf } from './progress.ts';
import { Beliefs, Notable } from './reputation.tsx';
import { type Scene, sceneOf } from './scene.ts';
import { Stage } from './stage.tsx';
import { Timeline } from './timeline.tsx';
import { timeText } from './words.ts';

/** What a reader has chosen in a figure; null: nothing. */
export interface Choices {
  /** Milliseconds since the recordings began. */
  readonly time: number | null;
  readonly node: number | null;
  readonly arrangement: string | null;
}

interface TimedFigureProps {
  /** One or two recordings, with what tells them apart. */
  readonly sides: readonly { readonly label: string; readonly recording: Recording }[];
  /** The choices, if the caller keeps them, as in the URL. */
  readonly choices?: Choices;
  readonly onChoose?: (changes: Partial<Choices>) => void;
  /** Playing begins anew when this changes. Default: the first recording. */
  readonly subject?: unknown;
  /** Whether the recordings grow, since a live run goes on. */
  readonly isGrowing?: boolean;
  /** Further content of the panel, above and below the explanations. */
  readonly controls?: ComponentChildren;
  readonly children?: ComponentChildren;
}

/** Delay before the caller learns of a moment, in milliseconds. Browsers allow about 100 changes of the URL in 30 s. */
const REST = 350;

/** Plays one or two recordings on one timeline, and explains the node that a reader selects. */
export function TimedFigure(props: TimedFigureProps) {
  const { sides, isGrowing = false, controls, children } = props;
  const [own, setOwn] = useState<Choices>({ time: null, node: null, arrangement: null });
  const { choices = own, onChoose = (changes) => setOwn((was) => ({ ...was, ...changes })) } =
    props;
  const [first, second] = sides.map(({ recording }) => recording);
  const scenes = useMemo(() => sides.map(({ recording }) => sceneOf(recording)), [first, second]);
  const length = Math.max(...scenes.map(({ recording }) => recording.length));
  const clock = useClock(length, choices.time, props.subject ?? first, isGrowing);
  const { time, isPlaying, goTo } = clock;
  useEffect(() => {
    if (isPlaying || props.onChoose === undefined) return;
    // At the end, a link should play the recording.
    const timer = setTimeout(() => onChoose({ time: time < length ? time : null }), REST);
    return () => clearTimeout(timer);
  }, [isPlaying ? null : time]);

  const subjects = useMemo(
    () => scenes.map((scene) => subjectOf(scene, choices.node)),
    [scenes, choices.node],
  );
  const tracks = useMemo(
    () =>
      scenes.map((scene, side) => ({
        progress: progressOf(scene, subjects[side] ?? 0),
        // A recording has all deliveries of its item, so that curve holds after its end.
        end: scene.recording.item > 0 ? length : scene.recording.length,
      })),
    [scenes, subjects],
  );
  const offered = useMemo(
    () => arrangementsOf(scenes).filter((name) => !isGrowing || name !== 'arrival'),
    [scenes, isGrowing],
  );
  const arrangement = offered.find((name) => name === choices.arrangement) ?? offered[0];
  const latest = Math.max(...scenes.map(({ recording }) => recording.hops.at(-1)?.time ?? 0));
  const [section, onSection] = useState(WHOLE);
  const onSelect = (node: number | null) => onChoose({ node });
  const labels = sides.map(({ label }) => label);
  const panel = useMemo(
    () => (
      <aside class="timed-panel" aria-label="Details">
        {controls}
        <Explanations
          {...{ scenes, labels, subjects, onSelect }}
          node={choices.node}
          onTime={goTo}
        />
        <div class="choices">
          <NodeSearch names={scenes[0].names} onFind={onSelect} />
          {offered.length > 1 && (
            <label>
              Arrange nodes
              <select
                value={arrangement}
                onChange={(event) => onChoose({ arrangement: event.currentTarget.value })}
              >
                {offered.map((name: ArrangementName) => (
                  <option key={name} value={name}>
                    {ARRANGEMENTS[name]}
                  </option>
                ))}
              </select>
            </label>
          )}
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
            <Stage
              key={side}
              {...{ scene, time, arrangement, latest, section, onSection, onSelect }}
              progress={tracks[side].progress}
              selected={subjects[side]}
            >
              <h2>{labels[side]}</h2>
            </Stage>
          ))}
        </div>
        <Timeline clock={clock} sides={tracks} />
        {panel}
      </div>
    </div>
  );
}

/** Returns the node that a scene is about: the selected one, or for beliefs by default the most notable. */
function subjectOf(scene: Scene, selected: number | null): number | null {
  if (selected !== null && selected < scene.names.length) return selected;
  return scene.recording.beliefs ? (notableNodes(scene)[0] ?? 0) : null;
}

interface ExplanationsProps extends Pick<Explaining, 'onTime'> {
  readonly scenes: readonly Scene[];
  readonly labels: readonly string[];
  readonly subjects: readonly (number | null)[];
  /** The node that the reader has selected. */
  readonly node: number | null;
  readonly onSelect: (node: number | null) => void;
}

/** For each scene: what it comes to, or what happens to its subject. */
function Explanations({ scenes, labels, subjects, node, onSelect, onTime }: ExplanationsProps) {
  const box = useRef<HTMLDivElement>(null);
  const before = useRef(node);
  useEffect(() => {
    // The button that was pressed may be gone, and on a phone the answer is out of sight.
    if (before.current !== node) box.current!.focus();
    before.current = node;
  }, [node]);
  return (
    <div class="explanations" ref={box} tabIndex={-1}>
      {scenes.map((scene, side) => {
        const { item, beliefs, messages, edges } = scene.recording;
        const [subject, given] = [subjects[side], { scene, onSelect, onTime }];
        const lists = { Messages: messages, Edges: edges, Beliefs: beliefs?.changes };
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
            {beliefs && <Notable {...given} />}
            {item === 0 && !beliefs && subject !== null && (
              <p class="quiet">Only an item has paths to nodes.</p>
            )}
            {Object.entries(lists).map(
              ([name, list]) =>
                list?.cutAt !== undefined && (
                  <p key={name} class="wrong">
                    {name} after {timeText(list.cutAt)} are left out, since there are too many.
                  </p>
                ),
            )}
          </div>
        );
      })}
    </div>
  );
}
