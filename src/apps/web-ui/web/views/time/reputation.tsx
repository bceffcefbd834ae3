import { useMemo } from 'preact/hooks';
import { count } from '../../format.ts';
import { Name } from '../../name.tsx';
import { computeReputation, findMilestones, type Milestone, notableNodes } from './beliefs.ts';
import type { ExplanationProps } from './path.tsx';
import { timeText } from './words.ts';

/** A list of at most `MAX_EXPANDED_ENTRIES` entries starts expanded. No list shows more than `MAX_ENTRIES`. */
const [MAX_EXPANDED_ENTRIES, MAX_ENTRIES] = [8, 40];
const MAX_NOTABLE = 12;

/** Shows a button for each node that is down or suspected at some point. */
export function Notable({ scene, onSelect }: ExplanationProps) {
  const nodes = useMemo(() => notableNodes(scene), [scene]);
  if (nodes.length === 0)
    return <p class="finding">No node is ever down or reported as suspect.</p>;
  return (
    <p class="row">
      Down or suspected:
      {nodes.slice(0, MAX_NOTABLE).map((node) => (
        <button key={node} type="button" onClick={() => onSelect(node)}>
          <Name text={scene.names[node]} />
        </button>
      ))}
      {nodes.length > MAX_NOTABLE && `and ${count(nodes.length - MAX_NOTABLE)} more`}
    </p>
  );
}

/**
 * Shows two histories for the given node: what the other nodes believe about it, and what it believes about the other
 * nodes.
 */
export function Beliefs({ scene, node, onTime }: ExplanationProps & { node: number }) {
  const { names, recording } = scene;
  const { hasFullViews, changes } = recording.beliefs!;
  const milestones = findMilestones(scene, node, computeReputation(scene, node));
  const noticed = milestones.find(
    ({ what, sinceCrash }) => what === 'dropped by all' && sinceCrash !== undefined,
  );
  const verbs = hasFullViews
    ? ['considers # alive', 'suspects #', 'considers # dead', 'forgets #']
    : ['adds #', 'suspects #', '', 'drops #'];
  const viewChanges = changes!.times.flatMap((time, at): Entry[] => {
    if (changes!.nodes[at] !== node || time <= 0) return [];
    const peer = changes!.peers[at];
    const verb = verbs[changes!.values[at]].replace('#', () => `node ${names[peer]}`);
    return [[time, peer === node ? 'restarts with an empty view' : verb]];
  });
  return (
    <>
      {noticed && (
        <p class="finding">
          All nodes have noticed this node's crash after {timeText(noticed.sinceCrash!)}.
        </p>
      )}
      <Entries
        title="What happens to it"
        entries={milestones.map(
          (milestone): Entry => [milestone.time, milestoneText(milestone, names, hasFullViews)],
        )}
        none={
          hasFullViews
            ? 'This node stays up, and no other node reports it as suspect.'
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
  { what, by, sinceCrash }: Milestone,
  names: readonly string[],
  isFull: boolean,
): string {
  const words = {
    crashes: 'it crashes',
    pauses: 'it pauses',
    'is up': 'it is up',
    suspected: `first suspected, by node ${names[by!]}`,
    'declared dead': `first declared dead, by node ${names[by!]}`,
    'dropped by all': isFull ? 'considered dead by all nodes' : 'removed from all views',
    trusted: 'considered alive by all nodes again',
  }[what];
  return sinceCrash === undefined ? words : `${words}: ${timeText(sinceCrash)} after the crash`;
}

type Entry = readonly [time: number, text: string];

interface EntriesProps extends Pick<ExplanationProps, 'onTime'> {
  readonly title: string;
  readonly entries: readonly Entry[];
  /** The text to show if there are no entries. */
  readonly none: string;
}

function Entries({ title, entries, none, onTime }: EntriesProps) {
  return (
    <details open={entries.length <= MAX_EXPANDED_ENTRIES}>
      <summary class="caption">
        {title}
        {entries.length > MAX_EXPANDED_ENTRIES && ` (${count(entries.length)})`}
      </summary>
      {entries.length === 0 && <p class="quiet">{none}</p>}
      <ol class="entries">
        {entries.slice(0, MAX_ENTRIES).map(([time, text], at) => (
          <li key={at}>
            <button type="button" class="link" onClick={() => onTime(time)}>
              {timeText(time)}
            </button>
            <span>{text}</span>
          </li>
        ))}
      </ol>
      {entries.length > MAX_ENTRIES && (
        <p class="quiet">and {count(entries.length - MAX_ENTRIES)} more</p>
      )}
    </details>
  );
}
