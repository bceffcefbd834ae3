import { computeReputation, findMilestones, type Milestone } from './beliefs.ts';
import { Entries, type Entry } from './entries.tsx';
import type { ExplanationProps } from './path.tsx';
import { timeText } from './words.ts';

/**
 * Shows two histories for the given node: what the other nodes believe about it, and what it believes about the other
 * nodes.
 */
export function Beliefs({ scene, node, onTime }: ExplanationProps & { node: number }) {
  const { names, recording } = scene;
  const { hasFullViews, changes } = recording.beliefs!;
  const { times, nodes, peers, values } = changes!;
  const milestones = findMilestones(scene, node, computeReputation(scene, node));
  const noticed = milestones.find(
    ({ what, since }) => what === 'dropped by all' && since !== undefined,
  );
  const verbs = hasFullViews
    ? ['considers # alive', 'suspects #', 'considers # dead', 'forgets #', 'learns that # has left']
    : ['adds #', 'suspects #', '', 'drops #'];
  const viewChanges = times.flatMap((time, at): Entry[] => {
    if (nodes[at] !== node || time <= 0) return [];
    const peer = peers[at];
    const verb = verbs[values[at]].replace('#', () => `node ${names[peer]}`);
    return [[time, peer === node ? 'restarts with an empty view' : verb]];
  });
  return (
    <>
      {noticed && (
        <p class="finding">
          All nodes have noticed this node's {noticed.isLeave ? 'leave' : 'crash'} after{' '}
          {timeText(noticed.since!)}.
        </p>
      )}
      <Entries
        title="What happens to it"
        entries={milestones.map(
          (milestone): Entry => [milestone.time, milestoneText(milestone, names, hasFullViews)],
        )}
        none={
          hasFullViews
            ? 'This node stays up, and no other node reports it as suspect or dead.'
            : 'It stays up.'
        }
        onTime={onTime}
      />
      <Entries
        title="What it believes of others"
        entries={viewChanges}
        none="Its view does not change."
        onTime={onTime}
      />
    </>
  );
}

function milestoneText(
  { what, by, since, isLeave }: Milestone,
  names: readonly string[],
  isFull: boolean,
): string {
  const words = {
    crashes: 'it crashes',
    pauses: 'it pauses',
    'is up': 'it is up',
    leaves: 'it begins to leave',
    stops: 'it has left, and stops',
    'seen to leave': `first known to have left, by node ${names[by!]}`,
    suspected: `first suspected, by node ${names[by!]}`,
    'declared dead': `first ${isLeave ? 'mistaken for' : 'declared'} dead, by node ${names[by!]}`,
    'dropped by all':
      isFull && !isLeave ? 'considered dead by all nodes' : 'removed from all views',
    trusted: 'considered alive by all nodes again',
  }[what];
  if (since === undefined) return words;
  return `${words}: ${timeText(since)} after ${isLeave ? 'it began to leave' : 'the crash'}`;
}
