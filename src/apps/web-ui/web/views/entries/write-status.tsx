import { useEffect, useRef } from 'preact/hooks';
import type { Entry } from '../../../../../base/gen/gossip/v1/entries_pb.ts';
import { durationText } from '../../../../../base/schema/units.ts';
import { onFirstClick } from '../../clicks.ts';
import { useSlow } from '../../use-settled.ts';
import { MarkedText } from './marked-text.tsx';
import type { Outcome, Question, Write, Writes } from './use-writes.ts';

/** Says what became of the latest write, offers to undo it, and asks the question of the next. */
export function WriteStatus({ writes }: { writes: Writes }) {
  const { latest, question, isPending } = writes;
  const isSlow = useSlow(isPending && question === null);
  const mayUndo = latest?.undo && (!latest.write.restores || latest.undo === latest.write);
  return (
    <>
      <div class="write-status" role="status">
        {isSlow && <p>Waiting for the node…</p>}
        {latest && (
          <p class="row">
            <span class={latest.problem ? 'wrong' : undefined}>
              {describeOutcome(latest)} <MarkedText text={latest.write.key} isOneLine />
              {latest.problem && `: ${latest.problem}`}.
            </span>
            {mayUndo && (
              <button
                type="button"
                aria-disabled={isPending}
                onClick={onFirstClick(() => writes.make(latest.undo!))}
              >
                Undo
              </button>
            )}
          </p>
        )}
      </div>
      {question && <Confirmation question={question} />}
    </>
  );
}

function describeOutcome({ write: { value, restores }, problem }: Outcome): string {
  if (restores) return problem ? 'Could not undo the change of' : 'Undid the change of';
  if (value === undefined) return problem ? 'Could not delete' : 'Deleted';
  return problem ? 'Could not save' : 'Saved';
}

function Confirmation({ question: { write, current, answer } }: { question: Question }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current!.showModal(), []);
  const verb = write.value === undefined ? 'Delete' : 'Replace';
  return (
    <dialog
      ref={dialog}
      aria-labelledby="confirmation"
      onClose={({ currentTarget }) => answer(currentTarget.returnValue === verb)}
    >
      <h2 id="confirmation">
        {verb} <MarkedText text={write.key} isOneLine /> on all nodes?
      </h2>
      <p>{describeCurrent(write, current)}</p>
      {current !== undefined && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable areas must be reachable by keyboard
        <pre tabIndex={0}>
          <MarkedText text={current.value!} />
        </pre>
      )}
      {write.value !== undefined && !write.restores && (
        <p>
          {current?.ttl
            ? `Your value keeps its TTL, and so expires in ${durationText(1e6 * Math.ceil(Number.parseFloat(current.ttl)))}.`
            : 'Your value will not expire.'}
        </p>
      )}
      <form method="dialog" class="row">
        <button type="submit" autofocus>
          Cancel
        </button>
        <button
          type="submit"
          class="main"
          value={verb}
          onClick={(event) => event.detail > 1 && event.preventDefault()}
        >
          {verb}
        </button>
      </form>
    </dialog>
  );
}

function describeCurrent({ seen, hadTtl = false }: Write, current?: Entry): string {
  if (current === undefined) return 'It has been deleted or has expired in the meantime.';
  if (seen === undefined) return 'This key exists already. Its value is:';
  if (current.value !== seen) return 'Its value has changed in the meantime, to:';
  return hadTtl === Boolean(current.ttl)
    ? 'Its value is:'
    : 'Its TTL has changed in the meantime. Its value is:';
}
