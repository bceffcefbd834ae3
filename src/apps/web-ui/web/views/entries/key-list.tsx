import type { Entry } from '../../../../../base/gen/gossip/v1/entries_pb.ts';
import { ENTRIES_PER_PAGE } from '../../../search.ts';
import { count } from '../../format.ts';
import { linkWith, useInUrl } from '../../place.ts';
import { Heads } from '../../table.tsx';
import { MarkedText } from './marked-text.tsx';
import { findRevision, type Source } from './source.ts';
import { useLive } from './use-live.ts';

const PREVIEW_LENGTH = 60;
const MAX_PAGE = 100_000;

interface Filter {
  readonly search: string;
  /** From 0. */
  readonly page: number;
}

function readFilter(params: URLSearchParams): Filter {
  const page = Number(params.get('page'));
  const isPage = Number.isInteger(page) && page >= 1 && page <= MAX_PAGE;
  return { search: params.get('search') ?? '', page: isPage ? page - 1 : 0 };
}

function toParams({ search, page }: Filter) {
  return { search, page: page === 0 ? null : `${page + 1}` };
}

/** Lists the keys of a node in pages. */
export function KeyList({
  source: { client, report, state },
  params,
}: {
  source: Source;
  params: URLSearchParams;
}) {
  const [filter, setFilter] = useInUrl('entries', readFilter(params), toParams);
  const { search, page } = filter;
  const { value: listed, error } = useLive(
    async (signal) => {
      const request = { node: state.name, ...filter, maxValueLength: PREVIEW_LENGTH + 1 };
      return { ...filter, ...(await client.listEntries(request, { signal })) };
    },
    [state.name, search, page],
    `${findRevision(state)} ${report.isDown}`,
  );
  const linkTo = (key: string) =>
    linkWith('entries', params, { ...toParams(filter), key, new: null });
  const turn = (by: number, isPossible = false) => ({
    // A disabled button would lose the focus.
    'aria-disabled': !isPossible,
    onClick: () => isPossible && setFilter({ search, page: page + by }),
  });
  return (
    <section class="key-list" aria-label="Keys">
      <label>
        Find keys
        <input
          type="search"
          value={search}
          placeholder="Any part of a key"
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          onInput={(event) => setFilter({ search: event.currentTarget.value, page: 0 })}
        />
      </label>
      <div class="row">
        <p class={error ? 'wrong grow' : 'quiet grow'} role="status">
          {error
            ? `The entries are not available: ${error}.`
            : listed && describePage(listed, state.clock!.entries)}
        </p>
        {(page > 0 || listed?.hasMore) && (
          <>
            <button type="button" {...turn(-1, page > 0)}>
              Previous
            </button>
            <button type="button" {...turn(1, listed?.hasMore)}>
              Next
            </button>
          </>
        )}
      </div>
      {listed && listed.entries.length > 0 && (
        <table>
          <thead>
            <tr>
              <Heads names={['Key', 'Value']} />
            </tr>
          </thead>
          <tbody>
            {listed.entries.map(({ key, value = '' }) => (
              <tr key={key}>
                <th scope="row">
                  <a href={linkTo(key)} aria-current={key === params.get('key') || undefined}>
                    <MarkedText text={key} isOneLine />
                  </a>
                </th>
                <td>
                  <MarkedText text={preview(value)} isOneLine />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

function preview(value: string): string {
  return value.length > PREVIEW_LENGTH
    ? `${value.slice(0, PREVIEW_LENGTH).toWellFormed()}…`
    : value;
}

function describePage(
  { search, page, entries, hasMore }: Filter & { entries: readonly Entry[]; hasMore: boolean },
  total: number,
): string {
  const first = page * ENTRIES_PER_PAGE + 1;
  const last = first + entries.length - 1;
  if (entries.length === 0) {
    if (page > 0) return 'This page has no keys.';
    return search === '' ? 'This node has no entries.' : 'No key contains that.';
  }
  const range = `${count(first)} to ${count(last)}`;
  if (search === '') return `Keys ${range} of ${count(hasMore ? Math.max(total, last + 1) : last)}`;
  return `Matches ${range}${hasMore ? ', and more' : ` of ${count(last)}`}`;
}
