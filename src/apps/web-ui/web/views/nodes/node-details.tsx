/** The history of a node service, and how it picks among its neighbors. */
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { pickProbabilities, picksHighest } from '../../../../../node/state.ts';
import { LineChart } from '../../charts/line-chart.tsx';
import { count } from '../../format.ts';
import { Name } from '../../name.tsx';
import { Draw, Neighbors, TurnWeights } from '../run/panel/node-section.tsx';
import { percent, weightText } from '../run/panel/nodes.ts';
import { listNeighbors, type Neighbor, nameNeighbors } from './node-states.ts';

interface NodeDetailsProps {
  readonly report: WatchedNodes;
  readonly node: number;
  /** Follows the first sentence, if the report is not the latest. */
  readonly when: string;
  readonly onSelect: (node: number) => void;
}

const WEIGHT_COLUMN = { 'Next weight': weightText };
const DRAW_COLUMNS = {
  'Next pick': ({ chance }: Neighbor): string => percent(chance),
  ...WEIGHT_COLUMN,
};

export function NodeDetails({ report, node, when, onSelect }: NodeDetailsProps) {
  const state = report.nodes[node];
  const { name, value, participations, history } = state;
  const label = report.graph!.names[node];
  const parameters = Object.entries(JSON.parse(state.executions[state.execution - 1]));
  return (
    <>
      {report.isDown[node] && (
        <p class="wrong">This node is down. Below is its last known state.</p>
      )}
      <p>
        Value: <b>{value}</b>, after {formatCount(participations, 'exchange')}
        {!state.clock && ` in run ${state.repetition}`}
        {when}.
      </p>
      <LineChart
        title="Value by exchange"
        lines={[{ label, values: history, color: 'var(--series-1)' }]}
        steps={{ name: 'exchange', first: participations + 1 - history.length }}
        height={110}
        fileName={`node ${label}`}
      />
      <LastPick report={report} node={node} onSelect={onSelect} />
      {state.neighbors.length === 0 ? (
        <p>It has no neighbors now.</p>
      ) : (
        <Neighbors
          rows={listNeighbors(report, node)}
          columns={picksHighest(state.neighbors) ? WEIGHT_COLUMN : DRAW_COLUMNS}
          onSelect={onSelect}
        />
      )}
      <p class="quiet">
        {state.algorithm}
        {parameters.map(([parameter, setting]) => ` ${parameter}=${setting}`)} at{' '}
        {report.addresses[node]}
        {name !== label && `, with the host name ${name}`}
      </p>
    </>
  );
}

function LastPick({ report, node, onSelect }: Omit<NodeDetailsProps, 'when'>) {
  const { lastPick, neighbors, turns, clock } = report.nodes[node];
  if (lastPick === undefined) return null;
  const { neighbor, weights } = lastPick;
  const rows = nameNeighbors(report, node).map((row, slot) => ({ ...row, weight: weights[slot] }));
  const partner = rows[neighbor];
  const name = <Name text={partner.name} />;
  return (
    <section aria-label="Last selected partner">
      <h3>Last selected partner</h3>
      <p>
        {/* A member that has nothing to spread takes turns without a pick. */}
        In {clock?.members ? 'its latest pick' : `${clock ? 'its turn' : 'round'} ${count(turns!)}`}
        , this node asked{' '}
        {partner.node === -1 ? (
          name
        ) : (
          <button type="button" class="link" onClick={() => onSelect(partner.node)}>
            {name}
          </button>
        )}
        {neighbors[neighbor].problem !== undefined && ', which does not answer'}.
      </p>
      {picksHighest(neighbors) ? (
        <p>
          It drew nothing: among {formatCount(rows.length, 'neighbor')}, this one had the highest
          weight, {weightText(partner)}.
          {weights.filter((weight) => weight === partner.weight).length > 1 &&
            ' Of equal weights, the first in a random order of the nodes wins.'}
        </p>
      ) : (
        <Draw
          neighbors={rows.length}
          weight={partner.weight}
          chance={pickProbabilities(rows)[neighbor]}
        />
      )}
      <TurnWeights rows={rows} />
    </section>
  );
}
