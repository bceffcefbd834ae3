import { useEffect, useRef, useState } from 'preact/hooks';
import { onFirstClick } from '../../clicks.ts';
import { drafts } from './drafts.ts';
import { describeEnds, restoreLineBreaks } from './marks.ts';
import type { Write, Writes } from './use-writes.ts';

interface EditorProps {
  /** The entry as it was when editing began. Absent for a new one. */
  readonly opened?: Write;
  readonly writes: Writes;
  /** Called with the key that was saved, or with null if the visitor has canceled. */
  readonly onEnd: (saved: string | null) => void;
}

const PLAIN = { autocomplete: 'off', autocapitalize: 'off', spellcheck: false } as const;

/** The fields of an entry. They are in no form, so that Enter in one of them writes nothing. */
export function Editor({ opened, writes, onEnd }: EditorProps) {
  const id = opened?.key ?? null;
  const [draft, setDraft] = useState(drafts.get(id) ?? { key: '', ...opened, value: opened?.seen });
  const { key, value = '' } = draft;
  const area = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    if (opened) area.current!.focus();
  }, []);
  const losesReturns =
    opened?.seen?.includes('\r') && !restoreLineBreaks('\n', opened.seen).includes('\r');

  function change(changed: Partial<Write>): void {
    drafts.set(id, { ...draft, ...changed });
    setDraft({ ...draft, ...changed });
  }

  function end(saved: string | null): void {
    drafts.delete(id);
    onEnd(saved);
  }

  async function save(): Promise<void> {
    if (await writes.make({ ...draft, value })) end(key);
  }

  return (
    <div class="editor">
      {opened === undefined && (
        <label>
          Key
          <input
            {...PLAIN}
            value={key}
            readOnly={writes.isPending}
            onInput={(event) => change({ key: event.currentTarget.value })}
          />
        </label>
      )}
      <label>
        Value
        <textarea
          {...PLAIN}
          ref={area}
          rows={8}
          wrap="off"
          value={value.replace(/\r\n?/g, '\n')}
          onInput={(event) =>
            change({ value: restoreLineBreaks(event.currentTarget.value, opened?.seen) })
          }
          readOnly={writes.isPending}
        />
      </label>
      <p role="status">
        {key !== '' && describeEnds('The key', key)} {describeEnds('The value', value)}{' '}
        {losesReturns && 'A change turns its carriage returns into line feeds.'}
      </p>
      {opened?.hadTtl && <p class="quiet">It keeps the rest of its TTL.</p>}
      <p class="row">
        <button
          type="button"
          class="main"
          disabled={key === ''}
          aria-disabled={writes.isPending}
          onClick={onFirstClick(save)}
        >
          Save
        </button>
        <button type="button" disabled={writes.isPending} onClick={() => end(null)}>
          Cancel
        </button>
      </p>
    </div>
  );
}
