import { useMemo } from 'preact/hooks';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { describeHistory } from '../../../../../cluster/node-service/state.ts';
import { formatNumber } from '../../charts/axis.ts';
import { GraphView } from '../../graph/graph-view.tsx';
import { ValueLegend } from '../../graph/legend.tsx';
import { shortName } from '../../graph/names.ts';
import { Name } from '../../name.tsx';
import { goTo, linkWith } from '../../place.ts';
import { Heads, Scroll, VirtualRows } from '../../table.tsx';
import { NodeRow } from './node-row.tsx';
import { labelEdges, listEdges, paintNodes, statusText } from './node-states.ts';

interface NodeServicesProps {
  /** Has at least one node. */
  readonly watched: WatchedNodes;
  /** The number of addresses that the server watches; 0 until it is known. */
  readonly addressCount: number;
  readonly params: URLSearchParams;
}

/** Shows node services as a graph and a table, beside the details of the selected one. */
export function NodeServices({ watched, addressCount, params }: NodeServicesProps) {
  const { nodes, graph, addresses, isDown } = watched;
  // Indexes change when a node first answers, and names need not be unique.
  const index = addresses.indexOf(params.get('address') ?? '');
  const selected = index === -1 ? null : index;
  function select(node: number | null): void {
    const address = node === null ? null : addresses[node];
    goTo(linkWith('hosts', params, { address }), { replace: true });
  }
  const { scale, paint } = useMemo(() => paintNodes(watched), [watched]);
  const valueText = (node: number) => (isDown[node] ? 'down' : nodes[node].value);
  return (
    <>
      <p class="round">{addressCount > 0 && statusText(watched, addressCount)}</p>
      <div class="both services">
        <section aria-label="Graph">
          <div class="canvas">
            <GraphView
              picture={graph!}
              paint={paint}
              label="The graph of the node services. The table has their values."
              selected={selected}
              edgeLabels={selected === null ? null : labelEdges(watched, selected)}
              onSelect={select}
              textOf={(node) => `${shortName(nodes[node].name)}: ${valueText(node)}`}
            />
          </div>
          <ValueLegend scale={scale} final={null} affected={paint.affected} />
        </section>
        <Scroll label="Table of node services" isTall>
          <table aria-rowcount={nodes.length + 1}>
            <thead>
              <tr>
                <Heads names={['Node']} />
                <Heads names={['Run', 'Value']} isNumber />
              </tr>
            </thead>
            <VirtualRows
              rows={nodes}
              columns={3}
              pinned={selected ?? undefined}
              row={(state, node) => (
                <NodeRow
                  key={node}
                  name={state.name}
                  node={node}
                  selected={selected}
                  onSelect={select}
                >
                  <td class="number">{state.repetition}</td>
                  <td class={isDown[node] ? 'number wrong' : 'number'}>{valueText(node)}</td>
                </NodeRow>
              )}
            />
          </table>
        </Scroll>
        <section aria-label="Selected node">
          {selected === null ? (
            <p class="quiet">
              Select a node to see its history, and how likely it is to pick each neighbor.
            </p>
          ) : (
            <NodeDetails watched={watched} node={selected} />
          )}
        </section>
      </div>
      {nodes.map(
        ({ problem }) =>
          problem && (
            <p class="wrong" key={problem}>
              {problem}
            </p>
          ),
      )}
    </>
  );
}

function NodeDetails({ watched, node }: { watched: WatchedNodes; node: number }) {
  const { nodes, addresses, isDown } = watched;
  const state = nodes[node];
  const parameters = Object.entries(JSON.parse(state.executions[state.execution - 1]));
  return (
    <>
      <h2>
        <bdi>{state.name}</bdi>
      </h2>
      <p class="quiet">{addresses[node]}</p>
      {isDown[node] && <p class="wrong">This node is down. Below is its last known state.</p>}
      <p class="quiet">
        {state.algorithm}
        {parameters.map(([name, value]) => ` ${name}=${value}`)}
      </p>
      <h3>History of run {state.repetition}</h3>
      <p>{describeHistory(state)}</p>
      <h3>Next pick</h3>
      <Scroll label="Table of neighbors" isTall>
        <table>
          <thead>
            <tr>
              <Heads names={['Neighbor']} />
              <Heads names={['Weight', 'Probability']} isNumber />
            </tr>
          </thead>
          <tbody>
            {listEdges(watched, node).map(({ name, neighbor, weight, probability }) => (
              <tr key={name}>
                <td class="neighbor">
                  <Name text={name} /> {neighbor === -1 && <span class="quiet">not seen</span>}
                  {isDown[neighbor] && <span class="wrong">down</span>}
                </td>
                <td class="number">{formatNumber(weight)}</td>
                <td class="number">{probability}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </Scroll>
    </>
  );
}
