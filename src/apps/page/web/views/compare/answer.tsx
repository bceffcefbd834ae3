import type { CompareSimulationsResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { AnswerLine } from '../../answer/answer-line.tsx';

/** The answer that `gossip compare` prints: which algorithm is fastest, how certain that is, and caveats. */
export function Answer({
  answer,
  problems,
}: Pick<CompareSimulationsResponse, 'answer' | 'problems'>) {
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
