import { useMemo } from 'preact/hooks';
import { count } from '../../format.ts';
import { Name } from '../../name.tsx';
import { type Milestone, milestonesOf, notableNodes, reputationOf } from './beliefs.ts';
import type { Explaining } from './path.tsx';
import { timeText } from './words.ts';

/** A list with at most `FEW` entries is expanded initially. No list shows more than `MOST` entries. */
const [FEW, MOST] = [8, 40];
const MOST_NOTABLE = 12;

/** Shows a button for each node that is down or suspected at some point. */
export function Notable({ scene, onSelect }: Explaining) {
  const nodes = useMemo(() => notableNodes(scene), [scene]);
  if (nodes.length === 0) return <p class="finding">No node is ever down or suspected.</p>;
  return (
    <p class="row">
      Down or suspected:
      {nodes.slice(0, MOST_NOTABLE).map((node) => (
        <button key={node} type="button" onClick={() => onSelect(node)}>
          <Name text={scene.names[node]} />
        </button>
      ))}
      {nodes.length > MOST_NOTABLE && `and ${count(nodes.length - MOST_NOTABLE)} more`}
    </p>
  );
}

/** Shows what other nodes believe about a node over time, and what that node believes about them. */
export function Beliefs({ scene, node, onTime }: Explaining & { node: number }) {
  const { names, recording } = scene;
  const { hasFullViews, changes } = recording.beliefs!;
  const milestones = milestonesOf(scene, node, reputationOf(scene, node));
  const noticed = milestones.find(
    ({ what, sinceCrash }) => what === 'dropped by all' && sinceCrash !== undefined,
  );
  const verbs = hasFullViews
    ? ['considers # alive', 'suspects #', 'considers # dead', 'forgets #']
    : ['adds #', 'suspects #', '', 'drops #'];
  const own = changes!.times.flatMap((time, at): Entry[] => {
    if (changes!.nodes[at] !== node || time <= 0) return [];
    const peer = changes!.peers[at];
    const verb = verbs[changes!.values[at]].replace('#', () => `node ${names[peer]}`);
    return [[time, peer === node ? 'restarts with an empty view' : verb]];
  });
  return (
    <>
      {noticed && (
        <p class="finding">
          All nodes have noticed its crash after {timeText(noticed.sinceCrash!)}.
        </p>
      )}
      <Entries
        title="What happens to it"
        entries={milestones.map(
          (one): Entry => [one.time, milestoneText(one, names, hasFullViews)],
        )}
        none={hasFullViews ? 'It stays up, and nobody suspects it.' : 'It stays up.'}
        onTime={onTime}
      />
      <Entries
        title="What it believes of others"
        entries={own}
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

interface EntriesProps extends Pick<Explaining, 'onTime'> {
  readonly title: string;
  readonly entries: readonly Entry[];
  /** The text to show if there are no entries. */
  readonly none: string;
}

function Entries({ title, entries, none, onTime }: EntriesProps) {
  return (
    <details open={entries.length <= FEW}>
      <summary class="caption">
        {title}
        {entries.length > FEW && ` (${count(entries.length)})`}
      </summary>
      {entries.length === 0 && <p class="quiet">{none}</p>}
      <ol class="entries">
        {entries.slice(0, MOST).map(([time, text], at) => (
          <li key={at}>
            <button type="button" class="link" onClick={() => onTime(time)}>
              {timeText(time)}
            </button>
            <span>{text}</span>
          </li>
        ))}
      </ol>
      {entries.length > MOST && <p class="quiet">and {count(entries.length - MOST)} more</p>}
    </details>
  );
}
