import type { ComponentChildren } from 'preact';
import type { GraphPicture } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { hasNode } from '../../../replay/affected.ts';
import { shortName } from '../../graph/names.ts';
import { valueText } from '../../graph/paint.ts';
import { TitleLine } from '../../name.tsx';
import { Scroll } from '../../table.tsx';
import { useSettled } from '../../use-settled.ts';
import { NodeSearch } from '../run/panel/node-search.tsx';
import { Panel } from '../run/panel/panel.tsx';
import type { PanelState } from '../run/panel/use-panel.ts';
import { ValueTable } from '../run/panel/value-table.tsx';
import { Stage, type StageProps, type StageTrack } from '../run/stage/stage.tsx';
import type { Trouble } from './problems.ts';

interface ScreenProps extends Pick<StageProps, 'picks' | 'widths'> {
  readonly picture: GraphPicture;
  readonly track: StageTrack;
  /** What follows "Nodes" in the heading. */
  readonly details: readonly string[];
  /** The table's heading for the nodes that hold `track.shown.final`. */
  readonly heldName?: string;
  /** The community of each node, to show as areas. */
  readonly communities?: ArrayLike<number>;
  readonly selected: number | null;
  readonly panel: PanelState;
  readonly problems: readonly string[];
  /** The errors behind `problems`, which are folded. */
  readonly errors?: readonly string[];
  /** What stands in the place of a replay's timeline. */
  readonly controls?: ComponentChildren;
  /** The content of the panel above its table. */
  readonly children: ComponentChildren;
}

/** Arranges the stage and the panel of a replay for real nodes. */
export function Screen(props: ScreenProps) {
  const { picture, track, selected, panel, problems } = props;
  const { values, paint } = track.shown;
  const statusText = useSettled([track.text, track.exchangeText].filter(Boolean).join('; '), 600);
  function textOf(node: number): string {
    const isDown = hasNode(paint.affected?.down, node);
    return `${shortName(picture.names[node])}: ${isDown ? 'down' : valueText(values[node], null)}`;
  }
  return (
    <div class="run whole hosts">
      <div class={panel.isOpen ? 'run-screen with-panel' : 'run-screen'}>
        <p class="unseen" role="status">
          {statusText}
        </p>
        <div class="stages">
          <Stage
            picture={picture}
            track={track}
            communities={props.communities ?? null}
            selected={selected}
            onSelect={panel.select}
            centerOn={panel.found}
            textOf={textOf}
            picks={props.picks}
            widths={props.widths}
          >
            <h1>
              <TitleLine title={{ subject: 'Nodes', details: props.details }} />
            </h1>
          </Stage>
        </div>
        <Panel
          isOpen={panel.isOpen}
          onOpen={panel.setOpen}
          search={<NodeSearch names={picture.names} onFind={panel.find} field={panel.field} />}
        >
          {props.children}
          <ValueTable
            names={picture.names}
            values={values}
            rumor={null}
            held={paint.held}
            heldName={props.heldName}
            affected={paint.affected}
            isInitiallyOpen
            onSelect={panel.find}
          />
        </Panel>
        <div class="below">
          {props.controls}
          <Problems problems={problems} details={props.errors} />
        </div>
      </div>
    </div>
  );
}

/** The number of problems that are shown without a click. When a process dies, each of its nodes has one. */
const SHOWN_PROBLEMS = 2;

/** Lists the current problems, and announces them to screen readers. Their details are folded. */
export function Problems({ problems, details = [] }: Pick<Trouble, 'problems'> & Partial<Trouble>) {
  const paragraphs = [...new Set(problems)].map((problem) => (
    <p class="wrong" key={problem}>
      {problem}
    </p>
  ));
  const others = paragraphs.slice(SHOWN_PROBLEMS);
  const summary = others.length > 0 ? formatCount(others.length, 'more problem') : 'Details';
  return (
    <div class="problems">
      <div role="status">{paragraphs.slice(0, SHOWN_PROBLEMS)}</div>
      {others.length + details.length > 0 && (
        <details>
          <summary>{summary}</summary>
          <Scroll label={summary} isTall>
            {others}
            {[...new Set(details)].map((detail) => (
              <p key={detail}>{detail}</p>
            ))}
          </Scroll>
        </details>
      )}
    </div>
  );
}
