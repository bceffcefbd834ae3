import { useMemo, useRef } from 'preact/hooks';
import { StepKind } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { count } from '../../format.ts';
import { Name } from '../../name.tsx';
import { pathTo, type Scene } from './scene.ts';
import { describeCostOfLoss, roundPath, SPENT, stepText, timeText } from './words.ts';

/**
 * The props shared by the components that explain a recording in the side panel: the scene, and callbacks that select a
 * node or seek to a time.
 */
export interface ExplanationProps {
  readonly scene: Scene;
  readonly onSelect: (node: number) => void;
  readonly onTime: (time: number) => void;
}

/** Summarizes how many nodes the item reached, with a button that selects the last node to receive it. */
export function Spread({ scene, onSelect }: ExplanationProps) {
  const { recording, names, hopOf, deliveries } = scene;
  const { reached = 0, receivers = 0, last = 0 } = recording.items[recording.item - 1] ?? {};
  const slowest = deliveries.at(-1)?.node;
  const outages = scene.outagesAt(Infinity);
  const missed = names.findIndex((_, node) => hopOf[node] === undefined && outages[node] === 0);
  const reachedText = reached === receivers ? 'all' : `${count(reached)} of`;
  return (
    <>
      <p class="finding">
        {recording.items.length > 1 ? `Item ${recording.item - 1}` : 'The item'}{' '}
        {reached === 0
          ? `reached none of ${formatCount(receivers, 'receiver')}.`
          : `reached ${reachedText} ${formatCount(receivers, 'receiver')} in ${timeText(last)}.`}
      </p>
      <p class="row">
        {slowest !== undefined && (
          <button type="button" class="main" onClick={() => onSelect(slowest)}>
            {recording.hasUnknownSenders ? (
              'Show the last node'
            ) : (
              <>
                Why was node <Name text={names[slowest]} /> last?
              </>
            )}
          </button>
        )}
        {reached < receivers && missed !== -1 && (
          <button type="button" onClick={() => onSelect(missed)}>
            Show a node that missed it
          </button>
        )}
      </p>
    </>
  );
}

/**
 * Explains how a node first received the item. Shows the path that the item took, and a breakdown of the delay along
 * that path.
 */
export function Path({ scene, node, onSelect, onTime }: ExplanationProps & { node: number }) {
  const { names, recording } = scene;
  const { regions, regionOf } = scene.network;
  const path = pathTo(scene, node);
  const costOfLoss = useMemo(() => describeCostOfLoss(scene, node), [scene, node]);
  if (path.length === 0) return <Miss diagram={recording.diagrams[node]} costOfLoss={costOfLoss} />;
  if (path.at(-1)!.isSource) return <p class="finding">This node is a source of the item.</p>;
  const { text, hops, totals } = roundPath(path);
  const total = hops.at(-1)!.time;
  const [[largest, largestTime] = []] = totals;
  return (
    <div class="path">
      <p class="finding">
        This node received the item after <span class="total">{text(total)}</span>
        {path[0].isSource && ` and ${formatCount(path.length - 1, 'hop')}`}
        {largest !== undefined &&
          `, ${largestTime === total ? 'all' : text(largestTime!)} of it ${SPENT.get(largest)}`}
        .
      </p>
      {costOfLoss !== '' && <p>{costOfLoss}</p>}
      {totals.length > 1 && (
        <>
          <div class="spent-bar" aria-hidden="true">
            {path.flatMap(({ steps }, hop) =>
              steps.map(({ kind, duration }, at) => (
                <i key={`${hop} ${at}`} class={classOf(kind)} style={{ flexGrow: duration }} />
              )),
            )}
          </div>
          <ul class="spent">
            {totals.map(([kind, units]) => (
              <li key={kind}>
                <i class={classOf(kind)} /> <span>{SPENT.get(kind)}</span> <b>{text(units)}</b>
              </li>
            ))}
          </ul>
        </>
      )}
      <ol class="hops">
        {path.map(({ node, time, steps, isSource }, hop) => (
          <li key={hop}>
            {steps.length > 0 && (
              <ul class="spent">
                {steps.map((step, at) => (
                  <li key={at}>
                    <i class={classOf(step.kind)} /> <span>{stepText(step, names)}</span>{' '}
                    <b>{text(hops[hop].steps[at])}</b>
                  </li>
                ))}
              </ul>
            )}
            <p>
              <span>
                <button type="button" class="link" onClick={() => onSelect(node)}>
                  Node <Name text={names[node]} />
                </button>{' '}
                {regions.length > 0 && (
                  <>
                    in <Name text={regions[regionOf[node]]} />{' '}
                  </>
                )}
                {isSource ? 'has the item' : 'receives the item'}
              </span>
              <button type="button" class="link" onClick={() => onTime(time)}>
                at {text(hops[hop].time)}
              </button>
            </p>
          </li>
        ))}
      </ol>
      {recording.hasUnknownSenders && !path[0].isSource && (
        <p class="quiet">
          The item's path is unknown, because the protocol does not report who sent each copy.
        </p>
      )}
      {recording.isLive && (
        <p class="quiet">
          A live run measures when nodes receive an item, but not what caused the delays along the
          way.
        </p>
      )}
    </div>
  );
}

/** Says that a node never got the item. The diagram is wider than the side panel, so it opens in a dialog. */
function Miss({ diagram, costOfLoss }: { diagram?: string; costOfLoss: string }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const source = diagram && `data:image/svg+xml,${encodeURIComponent(diagram)}`;
  const alt = 'A sequence diagram of the faults and messages that may explain why';
  return (
    <>
      <p class="finding">This node did not receive the item.</p>
      {costOfLoss !== '' && <p>{costOfLoss}</p>}
      {source && (
        <>
          <button type="button" class="sequence" onClick={() => dialog.current!.showModal()}>
            <img src={source} alt={alt} />
            Enlarge the diagram
          </button>
          <dialog ref={dialog} class="sequence" aria-label="Sequence diagram">
            <form method="dialog" class="row">
              <button type="submit">Close</button>
              <a href={source} download="violation.svg">
                Download as SVG
              </a>
            </form>
            <img src={source} alt={alt} />
          </dialog>
        </>
      )}
    </>
  );
}

const CLASSES = new Map<StepKind, string>(
  Object.entries(StepKind).map(([name, kind]) => [kind, `of-${name.toLowerCase()}`]),
);
const classOf = (kind: StepKind) => CLASSES.get(kind);
