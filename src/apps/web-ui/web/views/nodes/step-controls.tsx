import { onFirstClick } from '../../clicks.ts';
import { PlayIcon } from '../../playback/timeline.tsx';
import { CallStatus } from './call-status.tsx';
import type { Calls } from './use-calls.ts';
import type { Steps } from './use-steps.ts';

/** The buttons that step all node services, or the reason why the visitor cannot. */
export function StepControls({ steps, calls }: { steps: Steps; calls: Calls }) {
  const { readOnlyReason, isPlaying, take } = steps;
  if (readOnlyReason !== '') return <p class="quiet">Read-only: {readOnlyReason}.</p>;
  const playText = steps.isSettled ? 'Reset and play' : 'Play until all agree';
  return (
    <fieldset class="step-controls">
      <legend class="unseen">Step the nodes</legend>
      <button type="button" class="main" onClick={onFirstClick(steps.togglePlay)}>
        <PlayIcon isPlaying={isPlaying} /> {isPlaying ? 'Stop after this round' : playText}
      </button>
      <button
        type="button"
        title="Let each node gossip once, one after the other"
        onClick={onFirstClick(() => take({ case: 'round', value: true }))}
      >
        One round
      </button>
      <button
        type="button"
        title="Begin the next run from the start values"
        onClick={onFirstClick(() => take({ case: 'reset', value: true }))}
      >
        Reset nodes
      </button>
      <CallStatus calls={calls} />
    </fieldset>
  );
}
