import type { Search } from '../../../../../base/gen/gossip/v1/best_pb.ts';
import { JobState } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { bestClient } from '../../calls/searches.ts';
import { useServer } from '../../calls/server.ts';
import { isOver, jobText, useCancel } from '../simulations/job-state.ts';

/** Shows how far a search is, and a button that cancels it. */
export function SearchState({ search }: { search: Search }) {
  const { value: server } = useServer();
  const { isEnding, problem, cancel } = useCancel(search.id, bestClient.cancelSearch);
  const isRunning = !isOver(search);
  return (
    <>
      {isRunning && <progress value={search.percent} max={100} aria-label="Budget used" />}
      <span class={problem || search.problem ? 'wrong' : ''}>{problem || describe(search)}</span>
      {isRunning && server?.mayStart && (
        <button type="button" disabled={isEnding} onClick={cancel}>
          {isEnding ? 'Canceling…' : 'Cancel'}
        </button>
      )}
    </>
  );
}

function describe(search: Search): string {
  const { state, percent, hasFinalists } = search;
  if (state === JobState.FINISHED) return 'finished';
  if (state === JobState.CANCELED) return 'canceled';
  if (state !== JobState.PLAYING) return jobText({ ...search, finished: 0, runs: 0 });
  if (hasFinalists) return 'simulating new runs of the finalists';
  return `racing candidates, ${percent} % of the budget used`;
}
