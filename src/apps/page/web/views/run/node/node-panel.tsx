import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useClient } from '../../../calls/client.ts';
import type { HistoryPlace, KnownHistory } from '../../../calls/history.ts';
import { useAnswer } from '../../../calls/use-request.ts';
import { formatNumber } from '../../../charts/axis.ts';
import { LineChart } from '../../../charts/line-chart.tsx';
import { counted } from '../../../format.ts';
import { Name } from '../../../name.tsx';
import { valuesOfNode } from '../stage/shown-values.ts';
import { useSettled } from '../use-settled.ts';
import { Choice } from './choice.tsx';
import { Neighbors } from './neighbors.tsx';

export interface NodePanelProps {
  readonly place: HistoryPlace;
  readonly node: number;
  readonly name: string;
  /** The node's value at the selected moment. */
  readonly value: number;
  /** The node's faults at that moment, such as "down"; empty: none. */
  readonly faults: string;
  /** The last completed round at that moment. */
  readonly round: number;
  readonly known: KnownHistory;
  readonly onRound: (round: number) => void;
  readonly onSelect: (node: number | null) => void;
  /** A new object moves the focus to this panel, after a search for the node. */
  readonly found: { readonly node: number } | null;
}

/** Delay before details of a round are requested, in milliseconds, to skip rounds while scrubbing. */
const PAUSE = 200;

/** The history of a node: its values, its neighbors and exchanges, and how it selected its last partner. */
export function NodePanel(props: NodePanelProps) {
  const { node, name, value, known, found, onSelect, onRound } = props;
  const client = useClient();
  const { folder, graph, execution, run } = props.place;
  const round = useSettled(props.round, PAUSE);
  const { value: story, error } = useAnswer(
    (signal) =>
      client.getNode({ place: { folder, graph, execution, run }, node, round }, { signal }),
    [client, folder, graph, execution, run, node, round],
  );
  // The previous details stay visible until the next ones arrive.
  const [shown, setShown] = useState(story);
  useEffect(() => {
    if (story !== undefined) setShown(story);
  }, [story]);
  const seen = story ?? (shown?.node === node ? shown : undefined);
  const values = useMemo(() => valuesOfNode(known.decoder, node), [known, node]);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (found !== null) heading.current?.focus();
  }, [found]);
  return (
    <section class="node-panel" aria-labelledby="node-name">
      <div class="row">
        <h2 id="node-name" ref={heading} tabIndex={-1} class="grow">
          Node <Name text={name} />
        </h2>
        <button type="button" onClick={() => onSelect(null)}>
          Close
        </button>
      </div>
      <p>
        Value: <b>{formatNumber(value)}</b>.
        {props.faults !== '' && ` This node is ${props.faults}.`}
        {seen !== undefined &&
          ` It took part in ${counted(seen.participations, 'exchange')} up to round ${seen.values.length - 1}.`}
      </p>
      <LineChart
        title="Value by round"
        lines={[{ label: name, values, color: 'var(--series-1)' }]}
        marker={props.round}
        onPick={onRound}
        height={110}
        fileName={`node ${name}`}
      />
      {error !== undefined && <p class="quiet">Details are not available: {error}.</p>}
      {seen !== undefined && (
        <>
          <Choice story={seen} onSelect={onSelect} />
          <Neighbors story={seen} onSelect={onSelect} />
        </>
      )}
    </section>
  );
}
