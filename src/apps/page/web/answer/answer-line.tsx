import { humanizeText } from '../simulation-titles.ts';
import './answer.css';

/** An answer with more characters than this is set in a smaller font. */
const LONG_ANSWER_LENGTH = 40;

/** Shows the answer of a comparison and its caveats, in the same words as the command `gossip compare`. */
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
        index === 0 ? (
          <AnswerLine key={text} text={text} />
        ) : (
          <p key={text}>{humanizeText(text)}</p>
        ),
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
