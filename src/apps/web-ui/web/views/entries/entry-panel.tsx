import { useEffect, useRef, useState } from 'preact/hooks';
import type { GetEntryResponse } from '../../../../../base/gen/gossip/v1/cluster_pb.ts';
import type { Entry } from '../../../../../base/gen/gossip/v1/entries_pb.ts';
import { onFirstClick } from '../../clicks.ts';
import { CopyButton } from '../../copy.tsx';
import { goTo, linkWith } from '../../place.ts';
import { drafts } from './drafts.ts';
import { Editor } from './editor.tsx';
import { describeHolders } from './holders.ts';
import { MarkedText } from './marked-text.tsx';
import { describeEnds } from './marks.ts';
import { findRevision, type Source } from './source.ts';
import { useLive } from './use-live.ts';
import { findEnd, type Write, type Writes } from './use-writes.ts';

interface EntryPanelProps {
  /** Null for a new entry. */
  readonly entryKey: string | null;
  readonly source: Source;
  /** Null if the visitor may not write. */
  readonly writes: Writes | null;
  readonly params: URLSearchParams;
}

const MOMENT = new Intl.DateTimeFormat('en', {
  dateStyle: 'medium',
  timeStyle: 'medium',
  hourCycle: 'h23',
});

/** Shows the selected entry, or the form for a new one. */
export function EntryPanel({ entryKey: key, source, writes, params }: EntryPanelProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current!.focus(), []);
  const select = (next: string | null) => linkWith('entries', params, { key: next, new: null });
  return (
    <section class="entry" aria-label="Selected entry">
      <div class="row tight">
        <h2 ref={heading} tabIndex={-1} class="grow">
          {key === null ? 'New entry' : <MarkedText text={key} isOneLine />}
        </h2>
        <a href={select(null)}>Close</a>
      </div>
      {key === null ? (
        <Editor writes={writes!} onEnd={(saved) => goTo(select(saved), { replace: true })} />
      ) : (
        <Stored entryKey={key} source={source} writes={writes} />
      )}
    </section>
  );
}

function Stored({
  entryKey: key,
  source,
  writes,
}: { entryKey: string } & Pick<EntryPanelProps, 'source' | 'writes'>) {
  const { client, report, state } = source;
  const [opened, setOpened] = useState<Write | null>(drafts.get(key) ?? null);
  const { value: found, error } = useLive(
    async (signal) => {
      const response = await client.getEntry({ node: state.name, key }, { signal });
      return { ...response, endsAt: findEnd(response.entry) };
    },
    [state.name, key, writes?.latest],
    `${report.nodes.map(findRevision)} ${report.isDown}`,
  );
  // The form stays whatever happens to the node, so that nothing that was typed is lost.
  if (opened !== null)
    return <Editor opened={opened} writes={writes!} onEnd={() => setOpened(null)} />;
  if (error !== undefined) return <p class="wrong">The entry is not available: {error}.</p>;
  if (found === undefined) return <p class="quiet">Loading…</p>;
  const { entry, endsAt } = found;
  if (entry === undefined) {
    return (
      <>
        <p>This node has no entry with this key.</p>
        {found.behind.length + found.ahead.length > 0 && <Holders found={found} source={source} />}
      </>
    );
  }
  const seen = entry.value!;
  const write = { key, seen, hadTtl: endsAt !== null };
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable areas must be reachable by keyboard */}
      <pre tabIndex={0}>
        <MarkedText text={seen} />
      </pre>
      <p>
        {describeEnds('The key', key)} {describeEnds('The value', seen)}{' '}
        <Lifetime entry={entry} endsAt={endsAt} />
      </p>
      <p class="row">
        {writes && !entry.owner && (
          <>
            <button type="button" class="main" onClick={() => setOpened(write)}>
              Edit
            </button>
            <button type="button" onClick={onFirstClick(() => writes.make(write))}>
              Delete
            </button>
          </>
        )}
        <CopyButton text={seen} />
      </p>
      <Holders found={found} source={source} />
    </>
  );
}

function Lifetime({ entry: { owner }, endsAt }: { entry: Entry; endsAt: number | null }) {
  return (
    <>
      {endsAt !== null && `It has a TTL, and expires on ${MOMENT.format(endsAt)}. `}
      {owner !== '' && (
        <>
          It belongs to the member <bdi>{owner}</bdi>, and goes when that does, so it is read-only
          here.
        </>
      )}
      {endsAt === null && owner === '' && 'It does not expire.'}
    </>
  );
}

function Holders({ found, source: { report } }: { found: GetEntryResponse; source: Source }) {
  const { sentence, groups } = describeHolders(found, report);
  return (
    <details>
      <summary>{sentence}</summary>
      <dl>
        {groups.map(({ title, names }) => (
          <div key={title}>
            <dt>{title}</dt>
            <dd>
              {names.map((name, index) => (
                <>
                  {index > 0 && ', '}
                  <bdi>{name}</bdi>
                </>
              ))}
            </dd>
          </div>
        ))}
      </dl>
    </details>
  );
}
