import { Radios } from './field.tsx';
import { QUESTIONS, type Question } from './questions.ts';

/** Selects the question. */
export function QuestionField({
  chosen,
  onChange,
}: {
  chosen: Question;
  onChange: (question: Question) => void;
}) {
  return (
    <fieldset class="pills step">
      <legend>
        <b>Question</b> <span class="quiet">Choosing one resets the settings below.</span>
      </legend>
      <Radios options={QUESTIONS} chosen={chosen} onChange={onChange} />
    </fieldset>
  );
}
