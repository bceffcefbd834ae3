/** Renders an `Answer` in the same words and numbers as the command `gossip compare`. */
import {
  type Answer,
  buildCaption,
  type Cell,
  headText,
  listNoteTexts,
  numericColumns,
  type Table,
} from '../../../../analysis/answer/answer.ts';
import { humanizeText } from '../simulation-titles.ts';
import { Scroll } from '../table.tsx';
import './answer.css';

/** An answer with more characters than this is set in a smaller font. */
const LONG_ANSWER_LENGTH = 40;

/** Shows the conclusions of an answer, and the warnings without which they would mislead. */
export function Conclusions({ answer }: { answer: Answer }) {
  const [first, ...others] = [...answer.headline, ...listNoteTexts(answer, 'finding')];
  const warnings = listNoteTexts(answer, 'warning');
  return (
    <section class="answer" aria-label="Answer">
      {first !== undefined && <AnswerLine text={first} />}
      {others.map((text) => (
        <p key={text}>{humanizeText(text)}</p>
      ))}
      {warnings.length > 0 && (
        <ul class="quiet">
          {warnings.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
    </section>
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

/** Shows the tables of an answer, and the caption that defines their numbers. */
export function Tables({ answer }: { answer: Answer }) {
  return (
    <div class="answer-tables">
      {answer.tables.map((table, index) => {
        const title = humanizeText(table.title) || 'Outcomes';
        const isNumber = numericColumns(table);
        return (
          <div key={index}>
            <h2>{title}</h2>
            <Scroll label={title}>
              <table>
                <thead>
                  <tr>
                    <AnswerHeads table={table} />
                  </tr>
                </thead>
                <tbody>
                  {table.rows.map((cells, row) => (
                    <tr key={row}>
                      <AnswerCells cells={cells} isNumber={isNumber} />
                    </tr>
                  ))}
                </tbody>
              </table>
            </Scroll>
          </div>
        );
      })}
      <p class="quiet small">{listNoteTexts(answer, 'context').join(' ')}</p>
      <details class="quiet small">
        <summary>Settings, definitions and methods</summary>
        {buildCaption(answer).join(' ')}
      </details>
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
      {humanizeText(text)}
    </td>
  ));
}
