import type { Search } from '../../../../../base/gen/gossip/v1/best_pb.ts';
import { JobState } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { bestClient } from '../../calls/searches.ts';
import { useServer } from '../../calls/server.ts';
import { humanizeText } from '../../simulation-titles.ts';
import { isOver, jobText, useJobAction } from '../simulations/job-state.ts';

/** Shows how far a search is or how it ended, and a button that cancels it or runs it again. */
export function SearchState({ search }: { search: Search }) {
  const { value: server } = useServer();
  const { id, percent, problem, mayRestart } = search;
  const isRunning = !isOver(search);
  return (
    <>
      {isRunning && <progress value={percent} max={100} aria-label="Progress of the search" />}
      <span class={problem ? 'wrong' : ''}>{describeState(search)}</span>
      {isRunning && server?.mayStart && (
        <ActionButton id={id} rpc={bestClient.cancelSearch} label="Cancel" busy="Canceling…" />
      )}
      {mayRestart && server?.mayStart && (
        <ActionButton id={id} rpc={bestClient.restartSearch} label="Run again" busy="Starting…" />
      )}
    </>
  );
}

/** It stays inactive until the new state of the search removes it. */
function ActionButton({
  id,
  rpc,
  label,
  busy,
}: {
  id: string;
  rpc: (request: { id: string }) => Promise<unknown>;
  label: string;
  busy: string;
}) {
  const { isSent, problem, send } = useJobAction(id, rpc);
  return (
    <>
      <button type="button" disabled={isSent} onClick={send}>
        {isSent ? busy : label}
      </button>
      {problem && <span class="wrong">{problem}</span>}
    </>
  );
}

/** Says how far a search is, or how it ended. Only a finished one names a winner. */
export function describeState(search: Search): string {
  const { state, percent, hasFinalists, headline, mayRestart } = search;
  if (state === JobState.FINISHED) return humanizeText(headline) || 'finished';
  if (state === JobState.CANCELED) return mayRestart ? 'canceled' : 'not finished';
  if (state !== JobState.PLAYING) return jobText({ ...search, finished: 0, runs: 0 });
  const step = hasFinalists ? 'simulating new runs of the finalists' : 'racing candidates';
  return `${step}, about ${percent} % done`;
}
