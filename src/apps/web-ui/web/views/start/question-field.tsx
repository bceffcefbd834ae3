import { useId } from 'preact/hooks';
import { QUESTIONS, type Question } from './questions.ts';

/** Selects the question. */
export function QuestionField({
  chosen,
  onChange,
}: {
  chosen: Question;
  onChange: (question: Question) => void;
}) {
  const id = useId();
  return (
    <fieldset class="pills step">
      <legend>
        <b>Question</b> <span class="quiet">Choosing one resets the settings below.</span>
      </legend>
      {QUESTIONS.map((question) => (
        <label key={question.name} class="pill">
          <input
            type="radio"
            name={id}
            checked={question === chosen}
            onChange={() => onChange(question)}
          />
          {question.title}
        </label>
      ))}
    </fieldset>
  );
}
