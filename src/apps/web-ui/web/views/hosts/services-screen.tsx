import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { NodeState } from '../../../../../base/gen/gossip/v1/node_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { durationText } from '../../../../../base/schema/units.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { picksHighest } from '../../../../../node/state.ts';
import { LineChart } from '../../charts/line-chart.tsx';
import { goTo, linkWith } from '../../place.ts';
import { Neighbors, NodeSection } from '../run/panel/node-section.tsx';
import { percent, weightText } from '../run/panel/nodes.ts';
import { usePanel } from '../run/panel/use-panel.ts';
import { ClusterBar, NodeActions, useCluster } from './cluster-controls.tsx';
import { findPeriod, haveClocks } from './news.ts';
import {
  describeAlgorithms,
  listNeighbors,
  type Neighbor,
  type Services,
  toPicks,
} from './node-states.ts';
import { describeTrouble, type Trouble } from './problems.ts';
import { Screen } from './screen.tsx';
import { StepControls } from './step-controls.tsx';
import { useTurns } from './turns.ts';
import { useCalls } from './use-calls.ts';
import { useSteps } from './use-steps.ts';

interface ServicesScreenProps {
  readonly services: Services;
  /** What keeps the browser from the server, or the server from the nodes. */
  readonly trouble: Trouble;
  readonly params: URLSearchParams;
  /** Shown at the top of the panel. */
  readonly children: ComponentChildren;
}

/** Shows node services, and lets the visitor act on them if the server allows it. */
export function ServicesScreen({ services, trouble, params, children }: ServicesScreenProps) {
  const { report } = services;
  const { nodes, graph, addresses, isDown } = report;
  // Indexes change when a node first answers, and names need not be unique.
  const index = addresses.indexOf(params.get('address') ?? '');
  const selected = index === -1 ? null : index;
  const panel = usePanel(params.has('address'), (node) => {
    const address = node === null ? null : addresses[node];
    goTo(linkWith('hosts', params, { address }), { replace: true });
  });
  const { track, isPlaying } = useTurns(services);
  // The details of a node follow once the round has played.
  const shown = isPlaying ? services.before! : report;
  const when = isPlaying ? ', before this round' : '';
  // Picks fade the rest of the graph, which would hide the effect of the buttons in the node's panel.
  const isDisturbed = haveClocks(report) && (track.shown.holding < track.counted! || isDown[index]);
  const picking = isDisturbed ? null : selected;
  const picks = useMemo(
    () => (picking === null ? null : toPicks(listNeighbors(shown, picking))),
    [shown, picking],
  );
  const calls = useCalls(shown);
  const steps = useSteps(shown, calls);
  const cluster = useCluster();
  const troubles = [calls, trouble, useMemo(() => describeTrouble(report), [report])];
  return (
    <Screen
      picture={graph!}
      track={track}
      details={listFacts(report)}
      picks={picks}
      widths={picking === null ? undefined : `${nameWidths(nodes[picking])}${when}`}
      heldName="Minimum"
      selected={selected}
      panel={panel}
      problems={troubles.flatMap(({ problems }) => problems)}
      errors={troubles.flatMap(({ details }) => details)}
      controls={
        haveClocks(report) ? (
          <ClusterBar services={services} cluster={cluster} calls={calls} />
        ) : (
          <StepControls steps={steps} calls={calls} />
        )
      }
    >
      {children}
      {selected === null ? (
        <p class="quiet">Select a node to see its history, and how it picks among its neighbors.</p>
      ) : (
        <NodeSection
          name={graph!.names[selected]}
          found={panel.found}
          onClose={() => panel.select(null)}
          actions={
            !nodes[selected].clock && (
              <button
                type="button"
                class="main"
                title="Let this node pick a neighbor and exchange with it"
                disabled={steps.readOnlyReason !== '' || isDown[selected]}
                onClick={() => steps.take({ case: 'gossip', value: addresses[selected] })}
              >
                Gossip
              </button>
            )
          }
        >
          {nodes[selected].clock && (
            <NodeActions report={report} index={selected} cluster={cluster} calls={calls} />
          )}
          <NodeDetails report={shown} node={selected} when={when} onSelect={panel.select} />
        </NodeSection>
      )}
    </Screen>
  );
}

function listFacts(report: WatchedNodes): string[] {
  const facts = [formatCount(report.nodes.length, 'real server'), describeAlgorithms(report.nodes)];
  const periodMs = findPeriod(report);
  return periodMs === undefined ? facts : [...facts, `period ${durationText(1000 * periodMs)}`];
}

function nameWidths({ neighbors }: NodeState): string {
  return picksHighest(neighbors) ? 'weight' : 'chance of being picked';
}

interface NodeDetailsProps {
  readonly report: WatchedNodes;
  readonly node: number;
  /** Follows the first sentence, if the report is not the latest. */
  readonly when: string;
  readonly onSelect: (node: number) => void;
}

const WEIGHT_COLUMN = { Weight: weightText };
const DRAW_COLUMNS = {
  'Next pick': ({ chance }: Neighbor): string => percent(chance),
  ...WEIGHT_COLUMN,
};

function NodeDetails({ report, node, when, onSelect }: NodeDetailsProps) {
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
