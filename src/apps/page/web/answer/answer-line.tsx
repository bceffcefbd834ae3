import './answer.css';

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
        index === 0 ? <AnswerLine key={text} text={text} /> : <p key={text}>{text}</p>,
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
 * A sentence of `gossip compare` with its main statement in large letters: the words before the first colon, or else the
 * whole first sentence.
 */
export function AnswerLine({ text }: { text: string }) {
  const [lead, rest] = leadOf(text);
  return (
    <p class="answer-line">
      <b class={lead.length > LONG ? 'answer-text long' : 'answer-text'}>{breakable(lead)}</b>{' '}
      {rest !== '' && <span>{rest}</span>}
    </p>
  );
}

/** Splits "On karate, a is fastest: 3.53 rounds. The …" into its main statement and the rest. */
function leadOf(text: string): [lead: string, rest: string] {
  const end = /: |\. (?=[A-Z])/.exec(text);
  if (end === null) return [text, ''];
  return [text.slice(0, end.index + 1), text.slice(end.index + 2)];
}

/** Keeps names such as default_complex_memory on one line. One that is longer than a line breaks after an underscore. */
function breakable(text: string) {
  return text.split(/(\S*_\S*)/).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={index} class="long-name">
        {part.split(/(?<=_)/).flatMap((piece) => [piece, <wbr />])}
      </span>
    ),
  );
}
