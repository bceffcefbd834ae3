import { useEffect, useRef } from 'preact/hooks';
import { onFirstClick } from '../../clicks.ts';
import { MarkedText } from './marked-text.tsx';
import type { Question, Write, Writes } from './use-writes.ts';

/** Says what became of the latest write, offers to undo it, and asks the question of the next. */
export function WriteStatus({ writes }: { writes: Writes }) {
  const { done, problem, question } = writes;
  return (
    <>
      <div class="write-status" role="status">
        {problem !== '' && <p class="wrong">{`${problem[0].toUpperCase()}${problem.slice(1)}.`}</p>}
        {done && (
          <p class="row">
            <span>
              {describeDone(done.write)} <MarkedText text={done.write.key} isOneLine />.
            </span>
            {!done.write.isUndo && (
              <button
                type="button"
                aria-disabled={writes.isPending}
                onClick={onFirstClick(() => writes.make(done.undo))}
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

function describeDone({ value, isUndo }: Write): string {
  if (isUndo) return 'Undid the change of';
  return value === undefined ? 'Deleted' : 'Saved';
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
      <p>{describeCurrent(write.seen, current)}</p>
      {current !== undefined && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable areas must be reachable by keyboard
        <pre tabIndex={0}>
          <MarkedText text={current} />
        </pre>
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

function describeCurrent(seen?: string, current?: string): string {
  if (current === seen) return 'Its value is:';
  if (current === undefined) return 'It has been deleted or has expired in the meantime.';
  return seen === undefined
    ? 'This key exists already. Its value is:'
    : 'Its value has changed in the meantime, to:';
}
