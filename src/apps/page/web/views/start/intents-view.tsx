import { useId } from 'preact/hooks';
import { QuestionLinks } from '../ask/links.tsx';
import { CONTROL, type Form } from './form.ts';
import { hasIntent, listSupportedIntents, withIntent } from './intents.ts';
import type { FormSchemas } from './resources.ts';

/**
 * Radio buttons for choosing the question that the simulation should answer. Each choice applies preset values to the
 * form.
 */
export function Intents({
  form,
  known,
  onChange,
}: {
  form: Form;
  known: FormSchemas;
  onChange: (changes: Partial<Form>) => void;
}) {
  const id = useId();
  return (
    <fieldset class="intents">
      <legend>What do you want to know?</legend>
      {listSupportedIntents(known).map((intent) => (
        <label key={intent.title} class="intent">
          <input
            type="radio"
            name={id}
            checked={hasIntent(form, intent)}
            onChange={() => onChange(withIntent(form, intent))}
          />
          <b>{intent.title}</b>
          <span class="quiet">{intent.summary}</span>
        </label>
      ))}
      <QuestionLinks />
    </fieldset>
  );
}

/** A checkbox for running each simulation a second time without faults, as a control. */
export function ControlField({
  form,
  onChange,
}: {
  form: Form;
  onChange: (changes: Partial<Form>) => void;
}) {
  return (
    <p>
      <label class="check">
        <input
          type="checkbox"
          checked={Boolean(form.fields[CONTROL])}
          onChange={({ currentTarget: { checked } }) =>
            onChange({ fields: { ...form.fields, [CONTROL]: checked ? 'yes' : '' } })
          }
        />
        Also run without faults, to compare
      </label>
    </p>
  );
}
