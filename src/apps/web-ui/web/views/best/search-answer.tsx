import type { Answer, Table } from '../../../../../analysis/answer/answer.ts';
import { textCell } from '../../../../../analysis/answer/format.ts';
import { AnswerNotes, AnswerTable, Headline } from '../../answer/answer.tsx';
import { bestClient } from '../../calls/searches.ts';
import { useRequest } from '../../calls/use-request.ts';
import { placeLink } from '../../place.ts';
import { humanizeText } from '../../simulation-titles.ts';
import { Equivalent } from '../start/equivalent.tsx';

const FOR_REAL_NODES =
  'Add --deployment node-services for real nodes, and --keep 10min to leave them up.';

/** Shows the answer of a finished search, and the commands that run its winner. */
export function SearchAnswer({ id }: { id: string }) {
  const { value, error } = useRequest(
    (signal) => bestClient.getSearchAnswer({ id }, { signal }),
    [id],
  );
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (value === undefined) return <p class="quiet">Loading…</p>;
  const { folders, command, runsOnNodeServices, clusterCommand } = value;
  const answer: Answer = JSON.parse(value.answer);
  const notes = answer.notes.map((note) => ({ ...note, text: humanizeText(note.text) }));
  // The findings say why the other rows are in the table, so they must not be folded.
  const { findings = [], others = [] } = Object.groupBy(notes, ({ level }) =>
    level === 'finding' ? 'findings' : 'others',
  );
  return (
    <>
      <Headline answer={answer} />
      <AnswerTable table={presentFinalists(answer.tables[0])} />
      {findings.map(({ text }) => (
        <p key={text}>{text}</p>
      ))}
      <AnswerNotes answer={{ ...answer, notes: others }} />
      <p>
        <a class="button main" href={placeLink('compare', { with: folders })}>
          Open the comparison
        </a>
      </p>
      <Equivalent
        title="Repeat it"
        text={command}
        note={runsOnNodeServices ? FOR_REAL_NODES : ''}
      />
      {clusterCommand !== undefined && (
        <Equivalent title="Time it on real nodes, with their own clocks" text={clusterCommand} />
      )}
    </>
  );
}

/** Puts the parameters of each row in parentheses, where they need none of the quotes that they have in a sentence. */
function presentFinalists(table: Table): Table {
  const rows = table.rows.map(([{ lines }, ...numbers]) => {
    const [algorithm, ...parameters] = lines.map((line) => line.replaceAll('"', ''));
    return [textCell(algorithm, parameters), ...numbers];
  });
  return { ...table, title: 'Finalists', rows };
}
