import { JobState } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useSearches } from '../../calls/searches.ts';
import { Name } from '../../name.tsx';
import { type PageView, placeLink } from '../../place.ts';
import { useTitle } from '../../title.ts';
import { isOver } from '../simulations/job-state.ts';
import { describeConditions } from '../simulations/search-rows.ts';
import { Equivalent } from '../start/equivalent.tsx';
import { GraphFile } from './graph-file.tsx';
import { SearchAnswer } from './search-answer.tsx';
import { SearchState } from './search-state.tsx';
import './best.css';

/** Shows the progress of the search that the URL parameter `search` names, and then its answer. */
const Best: PageView = ({ params }) => {
  const searches = useSearches();
  const search = searches?.find(({ id }) => id === params.get('search'));
  useTitle(search ? `Fastest strategy on ${search.graph}` : 'Fastest strategy');
  const isFinished = search?.state === JobState.FINISHED;
  return (
    <div class="best">
      <h1>
        Which strategy is fastest
        {search && (
          <>
            {' '}
            on <Name text={search.graph} />
          </>
        )}
        ?
      </h1>
      {search && <p class="quiet conditions">{describeConditions(search, searches!)}</p>}
      <p class="unseen" role="status">
        {search && isOver(search) && 'The search has ended.'}
      </p>
      {searches === undefined && <p class="quiet">Loading…</p>}
      {searches !== undefined && search === undefined && (
        <p class="notice">
          These results do not have that search. One that ends before its finalists are known is not
          stored. A <a href={placeLink('start')}>new search</a> with the same seed gives the same
          answer.
        </p>
      )}
      {search && !isFinished && (
        <p class="row search-state">
          <SearchState search={search} />
        </p>
      )}
      {isFinished && <SearchAnswer id={search.id} />}
      {search && <Equivalent title="The same search as a command" text={search.command} />}
      {search && <GraphFile search={search} />}
    </div>
  );
};

export default Best;
