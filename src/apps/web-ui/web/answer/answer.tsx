/** Renders an `Answer` in the same words and numbers as the command `gossip compare`. */
import {
  type Answer,
  type Cell,
  headText,
  listNoteTexts,
  numericColumns,
  type Table,
} from '../../../../analysis/answer/answer.ts';
import {
  arrangeTable,
  explainTables,
  MAX_UNWRAPPED_LENGTH,
} from '../../../../analysis/answer/arrange.ts';
import { humanizeText } from '../simulation-titles.ts';
import { Scroll } from '../table.tsx';
import { splitClaim } from './claim.ts';
import './answer.css';

/** The style of a claim by its length in characters. Longer ones are set in a smaller font. */
const CLAIM_STYLES = [
  { above: 120, name: 'longer' },
  { above: 40, name: 'long' },
];
/** Enough for a ranking of all built-in algorithms and a few custom ones. */
const MAX_UNSCROLLED_ROWS = 40;

/** Shows the notes of an answer that could change a decision. The rest is folded. */
export function AnswerNotes({ answer }: { answer: Answer }) {
  const warnings = listNoteTexts(answer, 'warning');
  return (
    <div class="answer-notes">
      {warnings.length > 0 && (
        <ul aria-label="Warnings">
          {warnings.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
      <p class="quiet small">{listNoteTexts(answer, 'context').join(' ')}</p>
      <details class="quiet small">
        <summary>Settings, definitions and methods</summary>
        {[...listNoteTexts(answer, 'finding'), ...explainTables(answer)].join(' ')}
      </details>
    </div>
  );
}

/** The sentences of an answer's headline. The claim of the first is set in a large font, and its evidence follows. */
export function Headline({ answer }: { answer: Answer }) {
  const [first, second] = answer.headline.map(humanizeText);
  if (first === undefined) return null;
  const [claim, evidence] = splitClaim(first);
  const style = CLAIM_STYLES.find(({ above }) => claim.length > above)?.name ?? '';
  return (
    <>
      <p class="answer-line">
        <b class={`answer-text ${style}`}>{claim}</b>
        {evidence}
      </p>
      {second !== undefined && <p class="answer-more quiet">{second}</p>}
    </>
  );
}

/** Shows a table of an answer, with its title. */
export function AnswerTable({ table: given }: { table: Table }) {
  const table = arrangeTable(given);
  const title = humanizeText(table.title) || 'Outcomes';
  const isNumber = numericColumns(table);
  return (
    <div class="answer-tables">
      <h2>{title}</h2>
      <Scroll label={title} isTall={table.rows.length > MAX_UNSCROLLED_ROWS}>
        <table class={table.transposed && 'transposed'}>
          <thead>
            <tr>
              <AnswerHeads table={table} />
            </tr>
          </thead>
          <tbody>
            {table.rows.map((cells, row) =>
              table.transposed ? (
                <tr key={row}>
                  <th scope="row" title={table.transposed[row].definition}>
                    {humanizeText(cells[0].text)}
                  </th>
                  <AnswerCells cells={cells.slice(1)} />
                </tr>
              ) : (
                <tr key={row}>
                  <AnswerCells cells={cells} isNumber={isNumber} />
                </tr>
              ),
            )}
          </tbody>
        </table>
      </Scroll>
    </div>
  );
}

/** The header cells of a table. */
export function AnswerHeads({ table }: { table: Table }) {
  const isNumber = numericColumns(table);
  return table.columns.map((column, index) => (
    <th key={index} scope="col" class={isNumber[index] ? 'number' : ''} title={column.definition}>
      {humanizeText(headText(column))}
    </th>
  ));
}

/** The cells of one row of a table. `isNumber` says which columns hold numbers; by default, all do. */
export function AnswerCells({ cells, isNumber }: { cells: readonly Cell[]; isNumber?: boolean[] }) {
  return cells.map(({ text }, index) => (
    <td
      key={index}
      class={
        isNumber?.[index] !== false ? 'number' : text.length > MAX_UNWRAPPED_LENGTH ? 'long' : ''
      }
    >
      {/* On a small screen, the interval or remark gets its own line. */}
      {humanizeText(text)
        .split(/(?= \()/)
        .map((part) => (
          <span key={part} class={part.length > MAX_UNWRAPPED_LENGTH ? 'remark' : undefined}>
            {part}
          </span>
        ))}
    </td>
  ));
}
