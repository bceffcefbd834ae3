import { inWords } from '../simulation-titles.ts';
import './answer.css';
import { leadOf } from './lead.ts';

/** Longer statements, in characters, are set in smaller letters. */
const LONG = 40;

/** The answer that `gossip compare` prints, and its caveats. */
export function Answer({
  answer,
  problems,
}: {
  answer: readonly string[];
  problems: readonly string[];
}) {
  return (
    <section class="answer" aria-label="Answer">
      {answer.map((text, index) =>
        index === 0 ? <AnswerLine key={text} text={text} /> : <p key={text}>{inWords(text)}</p>,
      )}
      {problems.length > 0 && (
        <ul class="quiet">
          {problems.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
    </section>
  );
}

/**
 * A sentence of `gossip compare` with its main statement in large letters.
 */
export function AnswerLine({ text }: { text: string }) {
  const [lead, rest] = leadOf(text);
  return (
    <p class="answer-line">
      <b class={lead.length > LONG ? 'answer-text long' : 'answer-text'}>{lead}</b>{' '}
      {rest !== '' && <span>{rest}</span>}
    </p>
  );
}
