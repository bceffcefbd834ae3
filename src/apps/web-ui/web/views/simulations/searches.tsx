import { useState } from 'preact/hooks';
import type { Search } from '../../../../../base/gen/gossip/v1/best_pb.ts';
import { Name } from '../../name.tsx';
import { placeLink } from '../../place.ts';
import { SearchState } from '../best/search-state.tsx';
import { isOver } from './job-state.ts';
import { describeConditions } from './search-rows.ts';

/** Of the searches that have ended, this many are shown at first. */
const MAX_ENDED = 5;

/** Lists the searches for the fastest strategy that the overview's filter has found. */
export function Searches({ found, all }: { found: readonly Search[]; all: readonly Search[] }) {
  const [showsAll, setShowsAll] = useState(false);
  const ended = found.filter(isOver);
  const shown = [
    ...found.filter((search) => !isOver(search)),
    ...(showsAll ? ended : ended.slice(0, MAX_ENDED)),
  ];
  if (found.length === 0) return null;
  return (
    <section class="searches" aria-labelledby="searches">
      <h2 id="searches">Searches</h2>
      <ul class="jobs">
        {shown.map((search) => (
          <li key={search.id} class="job">
            <div>
              <a href={placeLink('best', { search: search.id })} title={search.command}>
                Fastest strategy on <Name text={search.graph} />
              </a>
              <div class="quiet">{describeConditions(search, all)}</div>
            </div>
            <div class="how">
              <SearchState search={search} />
            </div>
          </li>
        ))}
      </ul>
      {shown.length < found.length && (
        <p>
          <button type="button" onClick={() => setShowsAll(true)}>
            Show all {found.length} searches
          </button>
        </p>
      )}
    </section>
  );
}
