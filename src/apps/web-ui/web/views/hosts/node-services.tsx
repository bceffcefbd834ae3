import { useMemo, useState } from 'preact/hooks';
import type { NodeState } from '../../../../../base/gen/gossip/v1/node_pb.ts';
import type { GraphPicture } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { describeHistory, pickProbabilities } from '../../../../../cluster/node-service/state.ts';
import { formatNumber } from '../../charts/axis.ts';
import { GraphView } from '../../graph/graph-view.tsx';
import { ValueLegend } from '../../graph/legend.tsx';
import { computePaint } from '../../graph/paint.ts';
import { Heads, Scroll, VirtualRows } from '../../table.tsx';
import { NodeRow } from './node-row.tsx';

interface NodeServicesProps {
  readonly nodes: readonly NodeState[];
  /** Has the nodes in the same order. */
  readonly picture: GraphPicture;
}

/** Shows node services as a graph, and as a table of their values, histories, neighbors and weights. */
export function NodeServices({ nodes, picture }: NodeServicesProps) {
  // Indexes change when a node stops or starts.
  const [selectedName, selectName] = useState<string | null>(null);
  const index = nodes.findIndex(({ name }) => name === selectedName);
  const selected = index === -1 ? null : index;
  const select = (node: number | null) => selectName(node === null ? null : nodes[node].name);
  const seen = nodes.flatMap(({ history }) => history);
  const scale = {
    low: seen.reduce((a, b) => Math.min(a, b)),
    high: seen.reduce((a, b) => Math.max(a, b)),
  };
  const paint = useMemo(
    () =>
      computePaint(
        nodes.map(({ value }) => value),
        scale,
        null,
      ),
    [nodes],
  );
  return (
    <>
      {nodes.map(
        ({ problem }) =>
          problem && (
            <p class="wrong" key={problem}>
              {problem}
            </p>
          ),
      )}
      <div class="both">
        <section aria-label="Graph">
          <div class="canvas">
            <GraphView
              picture={picture}
              paint={paint}
              label="The graph of the node services. The table has their values."
              selected={selected}
              onSelect={select}
              textOf={(node) => `${nodes[node].name}: ${nodes[node].value}`}
            />
          </div>
          <ValueLegend scale={scale} final={null} />
        </section>
        <Scroll label="Table of node services" isTall>
          <table class="services" aria-rowcount={nodes.length + 1}>
            <thead>
              <tr>
                <Heads names={['Node', 'Algorithm']} />
                <Heads names={['Run', 'Value']} isNumber />
                <Heads names={['History of this run', 'Neighbor: weight (probability)']} />
              </tr>
            </thead>
            <VirtualRows
              rows={nodes}
              columns={6}
              pinned={selected ?? undefined}
              row={(state, node) => (
                <NodeRow
                  key={node}
                  name={state.name}
                  node={node}
                  selected={selected}
                  onSelect={select}
                >
                  <StateCells state={state} />
                </NodeRow>
              )}
            />
          </table>
        </Scroll>
      </div>
    </>
  );
}

function StateCells({ state }: { state: NodeState }) {
  const probabilities = pickProbabilities(state.neighbors);
  return (
    <>
      <td>
        {state.algorithm}
        {Object.entries(JSON.parse(state.executions[state.execution - 1])).map(([name, value]) => (
          <div key={name}>{`${name}=${value}`}</div>
        ))}
      </td>
      <td class="number">{state.repetition}</td>
      <td class="number">{state.value}</td>
      <td class="history">{describeHistory(state)}</td>
      <td>
        {state.neighbors.map(({ name, weight }, slot) => (
          <div key={name}>
            {name}: {formatNumber(weight)} ({(100 * probabilities[slot]).toFixed(1)} %)
          </div>
        ))}
      </td>
    </>
  );
}
