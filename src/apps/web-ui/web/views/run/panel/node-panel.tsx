import type { ComponentChildren } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { GetNodeResponse } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../../base/text/index.ts';
import type { HistoryPlace, LoadedHistory } from '../../../calls/history.ts';
import { useCall } from '../../../calls/use-request.ts';
import { formatNumber } from '../../../charts/axis.ts';
import { LineChart } from '../../../charts/line-chart.tsx';
import { getRumorValue, valueText } from '../../../graph/paint.ts';
import { Name } from '../../../name.tsx';
import { useSettled } from '../../../use-settled.ts';
import type { Position } from '../run-params.ts';
import { valuesOfNode } from '../stage/shown-values.ts';
import { describeLoss } from '../words.ts';
import { Draw, Neighbors, NodeSection, TurnWeights } from './node-section.tsx';
import {
  describeRumorExchange,
  describeValueChange,
  findPartnerValues,
  findRumorChanges,
  type NeighborRow,
  neighborRows,
  percent,
  weightText,
} from './nodes.ts';

interface NodePanelProps {
  readonly place: HistoryPlace;
  readonly node: number;
  readonly name: string;
  /** The node's value at the selected moment. */
  readonly value: number;
  /** Whether it is susceptible, active or stopped at that moment; null if the run has no such states. */
  readonly state: string | null;
  /** The faults that affect the node at the selected moment, such as "down", or an empty string if there are none. */
  readonly faults: string;
  readonly position: Position;
  readonly known: LoadedHistory;
  /** Whether all exchanges of a round take effect at its end. */
  readonly isAtOnce: boolean;
  readonly onRound: (round: number) => void;
  readonly onSelect: (node: number | null) => void;
  /** The result of the latest node search. Passing a new object moves the focus to this panel. */
  readonly found: { readonly node: number } | null;
}

/**
 * The debounce delay before a moment's details are requested, in milliseconds. It avoids a request for every moment
 * that the user passes while dragging the timeline.
 */
const DEBOUNCE_MS = 200;

/** The history of a node: its values, its neighbors and exchanges, and how it selected its most recent partner. */
export function NodePanel(props: NodePanelProps) {
  const { node, name, value, position, known, found, onSelect, onRound } = props;
  const { folder, graph, execution, run } = props.place;
  // As one text, so that the round of one moment is never paired with the exchange of another.
  const moment = useSettled(`${position.round} ${position.exchange ?? 0}`, DEBOUNCE_MS);
  const [round, exchange] = moment.split(' ').map(Number);
  const { value: history, error } = useCall('getNode', {
    place: { folder, graph, execution, run },
    node,
    round,
    exchange,
  });
  // Keep showing the node's details for the previous moment until the response for the new one arrives.
  const latest = useRef({ history, exchange });
  if (history !== undefined && history !== latest.current.history)
    latest.current = { history, exchange };
  const seen = latest.current.history?.node === node ? latest.current.history : undefined;
  const within = latest.current.exchange === 0 ? '' : `, exchange ${latest.current.exchange}`;
  const values = useMemo(() => valuesOfNode(known.decoder, node), [known, node]);
  const rumor = getRumorValue(known.decoder.beginning);
  return (
    <NodeSection name={name} found={found} onClose={() => onSelect(null)}>
      <p>
        {rumor === null ? 'Value:' : 'This node'} <b>{valueText(value, rumor)}</b>
        {rumor === null ? '.' : ' the rumor.'}
        {props.state !== null && (
          <>
            {' '}
            It is <b>{props.state}</b>.
          </>
        )}
        {props.faults !== '' && ` This node is ${props.faults}.`}
        {seen !== undefined &&
          ` This node took part in ${formatCount(seen.participations, 'exchange')} up to round ${seen.values.length - 1}${within}.`}
      </p>
      {rumor !== null ? (
        <RumorChanges values={values} rumor={rumor} onRound={onRound} />
      ) : (
        <LineChart
          title="Value by round"
          lines={[{ label: name, values, color: 'var(--series-1)' }]}
          marker={position.round - (position.exchange === null ? 0 : 1)}
          onPick={onRound}
          height={110}
          fileName={`node ${name}`}
        />
      )}
      {error !== undefined && <p class="quiet">Details are not available: {error}.</p>}
      {seen !== undefined && (
        <>
          <LastPick history={seen} onSelect={onSelect}>
            <Effect
              history={seen}
              within={latest.current.exchange}
              place={{ folder, graph, execution, run }}
              rumor={rumor}
              isAtOnce={props.isAtOnce}
            />
          </LastPick>
          <Neighbors
            rows={neighborRows(seen)}
            {...(seen.beta === undefined ? { columns: NEIGHBOR_COLUMNS } : CONTACT_TABLE)}
            onSelect={onSelect}
          />
        </>
      )}
    </NodeSection>
  );
}

/**
 * Lists the rounds in which a node learns or forgets the rumor. A node forgets the rumor when it restarts and loses its
 * state. Clicking a round selects that round.
 */
function RumorChanges({
  values,
  rumor,
  onRound,
}: {
  values: readonly (number | null)[];
  rumor: number;
  onRound: (round: number) => void;
}) {
  const changes = findRumorChanges(values, rumor);
  if (changes.length === 0) return <p>This node does not learn the rumor in this run.</p>;
  return (
    <p>
      {changes.slice(0, MAX_CHANGES).map(({ round, text }) => (
        <span key={round}>
          {text}{' '}
          <button type="button" class="link" onClick={() => onRound(round)}>
            round {round}
          </button>
          .{' '}
        </span>
      ))}
      {changes.length > MAX_CHANGES &&
        `And ${formatCount(changes.length - MAX_CHANGES, 'more change')}.`}
    </p>
  );
}

interface NodeHistoryProps {
  readonly history: GetNodeResponse;
  readonly onSelect: (node: number) => void;
}

/** The number of rumor changes that are shown. */
const MAX_CHANGES = 20;

/** The weight of each neighbor, and its exchanges with the node so far. */
const NEIGHBOR_COLUMNS: Readonly<Record<string, (row: NeighborRow) => string | number>> = {
  'Next weight': weightText,
  Initiated: ({ asked }) => asked,
  Answered: ({ answered }) => answered,
  'Last round': ({ lastRound }) => lastRound ?? '–',
};

/** The table of neighbors in an epidemic, which has neither weights nor answers. */
const CONTACT_TABLE = {
  chanceName: 'Probability of a contact in a round, while this node is active and up',
  columns: {
    'Chance if active': ({ chance }) => percent(chance),
    Sent: ({ asked }) => asked,
    Received: ({ answered }) => answered,
    'Last round': NEIGHBOR_COLUMNS['Last round'],
  } satisfies typeof NEIGHBOR_COLUMNS,
};

interface EffectProps {
  /** It must have a choice. */
  readonly history: GetNodeResponse;
  /** The exchange at which the history ends, or 0 if it ends with a whole round. */
  readonly within: number;
  readonly place: Omit<HistoryPlace, 'exact'>;
  readonly rumor: number | null;
  readonly isAtOnce: boolean;
}

/** Says what the last exchange that a node initiated has changed. */
function Effect({ history, within, place, rumor, isAtOnce }: EffectProps) {
  const exchange = history.choice!.exchange!;
  const { round, other } = exchange;
  // A node's history has only its own values.
  const { value: exchanges } = useCall('getExchanges', rumor === null ? null : { place, round });
  if (rumor === null) return describeValueChange(exchange);
  const done = round === history.values.length - 1 ? within : 0;
  const partnerValues = exchanges && findPartnerValues(exchanges, [history.node, other], done);
  return describeRumorExchange(exchange, partnerValues, rumor, isAtOnce);
}

/** Explains how a node selected its last partner. Its children say what came of that. */
function LastPick({
  history,
  onSelect,
  children,
}: NodeHistoryProps & { children: ComponentChildren }) {
  const { choice, beta } = history;
  const exchange = choice?.exchange;
  if (choice === undefined || exchange === undefined) {
    return <p class="quiet">This node has not selected a partner yet.</p>;
  }
  const rows = neighborRows({ neighbors: choice.neighbors, meetings: [] });
  const partner = rows.find(({ node }) => node === exchange.other)!;
  return (
    <section aria-label="Last selected partner">
      <h3>Last selected partner</h3>
      <p>
        In round {exchange.round}, exchange {exchange.turn + 1}, this node{' '}
        {beta === undefined ? 'asked' : 'sent the rumor to'}{' '}
        <button type="button" class="link" onClick={() => onSelect(exchange.other)}>
          <Name text={exchange.otherName} />
        </button>
        {describeLoss(exchange.fate)}. {beta === undefined && children}
      </p>
      {beta !== undefined ? (
        <>
          <p>
            In each round, an active node contacts each neighbor independently, with a chance of{' '}
            <b>{percent(beta)}</b>.
          </p>
          <details>
            <summary>The draw in numbers</summary>
            <p class="derivation">{choice.derivation}</p>
          </details>
        </>
      ) : partner.isNext ? (
        <>
          <p>No partner was drawn: {choice.derivation}.</p>
          <TurnWeights rows={rows} />
        </>
      ) : choice.draws.length === 0 ? (
        <p>This node asks every neighbor in each turn, so no partner was drawn at random.</p>
      ) : (
        <>
          <Draw neighbors={rows.length} weight={partner.weight} chance={partner.chance} />
          <details>
            <summary>The draw in numbers</summary>
            <p>
              The weights of the neighbors, in order (the first has position 0):{' '}
              {choice.neighbors.map(({ weight }) => formatNumber(weight)).join(', ')}
            </p>
            <p class="derivation">{choice.derivation}</p>
          </details>
        </>
      )}
    </section>
  );
}
