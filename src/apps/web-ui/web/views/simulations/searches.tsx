import type { Search } from '../../../../../base/gen/gossip/v1/best_pb.ts';
import { Name } from '../../name.tsx';
import { placeLink } from '../../place.ts';
import { SearchState } from '../best/search-state.tsx';

/** Lists the searches for the fastest strategy that the server still has. */
export function Searches({ searches }: { searches: readonly Search[] }) {
  if (searches.length === 0) return null;
  return (
    <section class="searches" aria-labelledby="searches">
      <h2 id="searches">Searches</h2>
      <ul class="jobs">
        {searches.map((search) => (
          <li key={search.id} class="job">
            <div class="what">
              <a href={placeLink('best', { search: search.id })} title={search.command}>
                Fastest strategy on <Name text={search.graph} />
              </a>
            </div>
            <div class="how">
              <SearchState search={search} />
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
