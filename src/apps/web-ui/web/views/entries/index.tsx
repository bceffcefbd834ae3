import './entries.css';
import type { NodeState } from '../../../../../base/gen/gossip/v1/node_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { isReady } from '../../../../../node/state.ts';
import { goTo, linkWith, type PageView, placeLink } from '../../place.ts';
import { Select } from '../../select.tsx';
import { useCluster } from '../nodes/cluster-controls.tsx';
import { mapLabels } from '../nodes/names.ts';
import { describeTrouble } from '../nodes/problems.ts';
import { Problems } from '../nodes/screen.tsx';
import { useWatched } from '../nodes/use-watched.ts';
import { EntryPanel } from './entry-panel.tsx';
import { KeyList } from './key-list.tsx';
import type { Source } from './source.ts';
import { useWrites } from './use-writes.ts';
import { WriteStatus } from './write-status.tsx';

const NO_CLOCKS =
  'Only nodes that take their own turns have entries: start them with GOSSIP_PERIOD, or use gossip cluster.';

/**
 * The view that lists and edits the entries of nodes that take their own turns. The URL has the `node` that is asked, the
 * `search` and `page` of the list, and the selected `key` or `new`. Values stay out of it, because they may be secret.
 */
const Entries: PageView = ({ params }) => {
  const { watched, error } = useWatched();
  const { client, rights } = useCluster();
  const report = watched.services?.report;
  const state = report && chooseNode(report, params.get('node'));
  const problems = [
    ...(error === null ? [] : [error]),
    ...(report ? describeTrouble(report).problems : watched.problems),
  ];
  return (
    <div class="entries">
      <h1>Entries</h1>
      <Problems problems={problems} />
      {rights?.listRefusal ? (
        <p>Hidden: {rights.listRefusal}.</p>
      ) : rights && report && state ? (
        <Browser source={{ client, report, state }} refusal={rights.putRefusal} params={params} />
      ) : (
        <p class="quiet">{report ? NO_CLOCKS : 'Connecting to the nodes…'}</p>
      )}
    </div>
  );
};

interface BrowserProps {
  readonly source: Source;
  /** Why the visitor may not write, or an empty string. */
  readonly refusal: string;
  readonly params: URLSearchParams;
}

function Browser({ source, refusal, params }: BrowserProps) {
  const { report, state } = source;
  const key = params.get('key');
  const isNew = key === null && params.has('new') && refusal === '';
  const writes = useWrites(source, `${params.get('node')} ${key}`);
  const wanted = params.get('node') ?? state.name;
  const labels = mapLabels(report);
  const options = listUp(report).map(({ name }) => [name, labels.get(name)!] as const);
  return (
    <>
      <div class="row entries-bar">
        <Select
          label="As on node"
          value={state.name}
          options={options}
          onChange={(node) => goTo(linkWith('entries', params, { node }), { replace: true })}
        />
        {refusal === '' ? (
          <a class="button" href={linkWith('entries', params, { key: null, new: 'yes' })}>
            New entry
          </a>
        ) : (
          <span class="quiet">Read-only: {refusal}.</span>
        )}
        <a href={placeLink('hosts')}>Members</a>
      </div>
      {wanted !== state.name && options.length > 0 && (
        <p class="wrong">
          Node <bdi>{wanted}</bdi> does not answer, so this is another node.
        </p>
      )}
      <WriteStatus writes={writes} />
      <div class={key !== null || isNew ? 'entries-split with-entry' : 'entries-split'}>
        <KeyList source={source} params={params} />
        {(key !== null || isNew) && (
          <EntryPanel
            key={key}
            entryKey={key}
            source={source}
            writes={refusal === '' ? writes : null}
            params={params}
          />
        )}
      </div>
    </>
  );
}

function listUp({ nodes, isDown }: WatchedNodes): NodeState[] {
  return nodes.filter(({ clock }, node) => clock && !isDown[node]);
}

/** Prefers the node that the URL names, and then one that can take a write. If none is up, the view stays. */
function chooseNode(report: WatchedNodes, name: string | null): NodeState | undefined {
  const up = listUp(report);
  const isWell = (state: NodeState): boolean => isReady(state) && !state.clock!.saveProblem;
  return (
    up.find((state) => state.name === name) ??
    up.find(isWell) ??
    up[0] ??
    report.nodes.find(({ clock }) => clock)
  );
}

export default Entries;
