/** Renders an `Answer` in the same words and numbers as the command `gossip compare`. */
import {
  type Answer,
  type Cell,
  headText,
  listNoteTexts,
  numericColumns,
  type Table,
} from '../../../../analysis/answer/answer.ts';
import { arrangeTable, explainTables, sortTables } from '../../../../analysis/answer/arrange.ts';
import { humanizeText } from '../simulation-titles.ts';
import { Scroll } from '../table.tsx';
import './answer.css';

/** An answer with more characters than this is set in a smaller font. */
const LONG_ANSWER_LENGTH = 40;
/** Enough for a ranking of all built-in algorithms and a few custom ones. */
const MAX_UNSCROLLED_ROWS = 40;

/** Shows an answer: its headline, its main table, and the notes that could change a decision. The rest is folded. */
export function AnswerView({ answer }: { answer: Answer }) {
  const [first, second] = answer.headline;
  const warnings = listNoteTexts(answer, 'warning');
  return (
    <>
      <section class="answer" aria-label="Answer">
        {first !== undefined && <AnswerLine text={first} />}
        {second !== undefined && <p>{humanizeText(second)}</p>}
      </section>
      <div class="answer-tables">
        <AnswerTable table={sortTables(answer)[0]} />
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
    </>
  );
}

/** Shows the tables that `AnswerView` leaves out. There can be dozens, so they go below the figures. */
export function FurtherTables({ answer }: { answer: Answer }) {
  return (
    <div class="answer-tables">
      {sortTables(answer)
        .slice(1)
        .map((table, index) => (
          <AnswerTable key={index} table={table} />
        ))}
    </div>
  );
}

/** The first sentence of an answer, in a large font. */
export function AnswerLine({ text }: { text: string }) {
  return (
    <p class="answer-line">
      <b class={text.length > LONG_ANSWER_LENGTH ? 'answer-text long' : 'answer-text'}>
        {humanizeText(text)}
      </b>
    </p>
  );
}

function AnswerTable({ table: given }: { table: Table }) {
  const table = arrangeTable(given);
  const title = humanizeText(table.title) || 'Outcomes';
  const isNumber = numericColumns(table);
  return (
    <div>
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
    <td key={index} class={isNumber?.[index] === false ? '' : 'number'}>
      {/* On a small screen, the interval or remark gets its own line. */}
      {humanizeText(text)
        .split(/(?= \()/)
        .map((part) => (
          <span key={part}>{part}</span>
        ))}
    </td>
  ));
}
