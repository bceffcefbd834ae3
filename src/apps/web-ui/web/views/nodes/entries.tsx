/** The entries of a node that takes its own turns. */
import './entries.css';
import { useState } from 'preact/hooks';
import type { NodeState } from '../../../../../base/gen/gossip/v1/node_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { errorText, useRetainedRequest } from '../../calls/use-request.ts';
import { count } from '../../format.ts';
import { Heads, Scroll } from '../../table.tsx';
import type { Cluster } from './cluster-controls.tsx';

interface EntriesProps {
  readonly state: NodeState;
  readonly cluster: Cluster;
}

/** Lists the entries of a node that is up, and lets the visitor put one, as far as the server permits that. */
export function Entries({ state, cluster }: EntriesProps) {
  const { rights } = cluster;
  if (rights === undefined) return null;
  return (
    <section class="node-entries" aria-label="Entries">
      <h3>Entries: {count(state.clock!.entries)}</h3>
      {rights.listRefusal === '' && <EntryList key={state.name} state={state} cluster={cluster} />}
      {rights.putRefusal === '' ? (
        <PutForm node={state.name} cluster={cluster} />
      ) : (
        <p class="quiet">
          {rights.listRefusal ? 'Hidden' : 'Read-only'}: {rights.putRefusal}.
        </p>
      )}
    </section>
  );
}

function EntryList({ state: { name, startedAtMs, clock }, cluster: { client } }: EntriesProps) {
  // Null until the visitor types, so that the field stays while it is being cleared.
  const [prefix, setPrefix] = useState<string | null>(null);
  const { value: page, error } = useRetainedRequest(
    (signal) => client.listEntries({ node: name, prefix: prefix ?? '' }, { signal }),
    [name, prefix, startedAtMs, clock!.writes],
  );
  const entries = page?.entries ?? [];
  return (
    <>
      {(page?.hasMore || prefix !== null) && (
        <label>
          Keys that begin with
          <input value={prefix ?? ''} onInput={(event) => setPrefix(event.currentTarget.value)} />
        </label>
      )}
      {error !== undefined && <p class="wrong">The entries are not available: {error}.</p>}
      {entries.length > 0 && (
        <Scroll label="Table of entries" isTall>
          <table>
            <thead>
              <tr>
                <Heads names={['Key', 'Value']} />
              </tr>
            </thead>
            <tbody>
              {entries.map(({ key, value }) => (
                <tr key={key}>
                  <th scope="row">
                    <bdi>{key}</bdi>
                  </th>
                  <td>
                    <Value text={value!} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </Scroll>
      )}
      {prefix && page?.entries.length === 0 && <p class="quiet">No key begins with that.</p>}
      {page?.hasMore && <p class="quiet">These are the first {count(entries.length)}.</p>}
    </>
  );
}

/** Breaking a long word into lines takes a browser quadratic time. */
const MAX_SHOWN_CHARACTERS = 200;

function Value({ text }: { text: string }) {
  const characters = [...text];
  const hidden = characters.length - MAX_SHOWN_CHARACTERS;
  return (
    <>
      <bdi>{characters.slice(0, MAX_SHOWN_CHARACTERS).join('')}</bdi>
      {hidden > 0 && <span class="quiet">… and {formatCount(hidden, 'more character')}</span>}
    </>
  );
}

/** What is typed stays out of the URL, because an entry may be secret. */
function PutForm({ node, cluster: { client } }: { node: string; cluster: Cluster }) {
  const [isPending, setPending] = useState(false);
  const [problem, setProblem] = useState('');

  async function put(form: HTMLFormElement): Promise<void> {
    // FormData would turn each line break into CR LF.
    const [key, value] = [...form.querySelectorAll<HTMLInputElement>('input, textarea')];
    setPending(true);
    setProblem('');
    await client
      .putEntry({ node, key: key.value, value: value.value })
      .catch((error) => setProblem(`Put failed: ${errorText(error)}.`));
    setPending(false);
  }

  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (!isPending) void put(event.currentTarget);
      }}
    >
      <label>
        Key
        <input required autocomplete="off" autocapitalize="off" spellcheck={false} />
      </label>
      <label>
        Value
        <textarea rows={1} wrap="off" autocomplete="off" autocapitalize="off" spellcheck={false} />
      </label>
      <button
        type="submit"
        aria-disabled={isPending}
        onClick={(event) => event.detail > 1 && event.preventDefault()}
      >
        Put
      </button>
      <p class="wrong" role="status">
        {problem}
      </p>
    </form>
  );
}
