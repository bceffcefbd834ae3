import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { NodeState } from '../../../../../base/gen/gossip/v1/node_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { durationText } from '../../../../../base/schema/units.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { haveClocks, picksHighest } from '../../../../../node/state.ts';
import { onFirstClick } from '../../clicks.ts';
import { goTo, linkWith, placeLink } from '../../place.ts';
import { NodeSection } from '../run/panel/node-section.tsx';
import { usePanel } from '../run/panel/use-panel.ts';
import { ClusterBar, NodeActions, useCluster } from './cluster-controls.tsx';
import { Members } from './members.tsx';
import { NodeDetails } from './node-details.tsx';
import { describeAlgorithms, listNeighbors, type Services, toPicks } from './node-states.ts';
import { describeTrouble, type Trouble } from './problems.ts';
import { Screen } from './screen.tsx';
import { findPeriod, findShownWrite } from './spread.ts';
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
  // Indexes change when a node first answers, and names need not be unique. A member that is not watched has no address.
  const ids = graph!.names.map((name, node) => addresses[node] ?? name);
  const index = ids.indexOf(params.get('address') ?? '');
  const selected = index === -1 ? null : index;
  const panel = usePanel(params.has('address'), (node) => {
    const address = node === null ? null : ids[node];
    goTo(linkWith('hosts', params, { address }), { replace: true });
  });
  const { track, isPlaying } = useTurns(services);
  // The details of a node follow once the round has played.
  const shown = isPlaying ? services.before! : report;
  const when = isPlaying ? ', before this round' : '';
  // Picks fade the rest of the graph, which would hide the effect of the buttons in the node's panel.
  const showsWrite = findShownWrite(report) !== undefined;
  const isDisturbed =
    haveClocks(nodes) && (showsWrite || track.shown.holding < track.counted! || isDown[index]);
  const state = nodes[index] as NodeState | undefined;
  const picking = isDisturbed || state === undefined ? null : selected;
  const picks = useMemo(
    () => (picking === null ? null : toPicks(listNeighbors(shown, picking))),
    [shown, picking],
  );
  const calls = useCalls(shown, params.get('address'));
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
      heldName={showsWrite ? 'Write' : 'Minimum'}
      selected={selected}
      panel={panel}
      problems={troubles.flatMap(({ problems }) => problems)}
      errors={troubles.flatMap(({ details }) => details)}
      controls={
        haveClocks(nodes) ? (
          <ClusterBar report={report} cluster={cluster} calls={calls} />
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
            state &&
            !state.clock && (
              <button
                type="button"
                class="main"
                title="Let this node pick a neighbor and exchange with it"
                disabled={steps.readOnlyReason !== '' || isDown[selected]}
                onClick={onFirstClick(() =>
                  steps.take({ case: 'gossip', value: addresses[selected] }),
                )}
              >
                Gossip
              </button>
            )
          }
        >
          {state?.clock && (
            <NodeActions report={report} index={selected} cluster={cluster} calls={calls} />
          )}
          {state?.clock && !isDown[selected] && (
            <p>
              <a href={placeLink('entries', { node: state.name })}>
                {formatCount(state.clock.entries, 'entry', 'entries')}
              </a>
            </p>
          )}
          {state ? (
            <NodeDetails report={shown} node={selected} when={when} onSelect={panel.select} />
          ) : (
            <p>
              Other nodes list this member, but it has not answered the server. To watch it, add the
              address of its <code>GRPC_PORT</code> to <code>--hosts</code>.
            </p>
          )}
        </NodeSection>
      )}
      {report.members.length > 0 && <Members report={report} onSelect={panel.find} />}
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
