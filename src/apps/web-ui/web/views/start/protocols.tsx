import { SETTING_DEFAULTS } from '../../../../../model/setting-defaults.gen.ts';
import { nameText } from '../../simulation-titles.ts';
import { QuestionLinks } from '../ask/links.tsx';
import type { Applicable, Offer } from './applicable.ts';
import { Pills } from './field.tsx';
import type { Form } from './form.ts';
import { FIRST_ALGORITHMS, INTENTS, withIntent } from './intents.ts';

const KINDS = [
  ['exchange', 'Spread or average a value'],
  ['broadcast', 'Broadcast items'],
  ['membership', 'Track members and detect failures'],
] as const;

/** Selects protocols, or fills the whole form with an example. */
export function Protocols({
  form,
  offer,
  chosen,
  problem,
  onChange,
}: {
  form: Form;
  offer: Offer;
  chosen: Applicable['protocols'];
  problem?: string;
  onChange: (changes: Partial<Form>) => void;
}) {
  function choose(names: string[], kind: string) {
    // The default protocol and the preselected strategies give way to a protocol of another kind.
    const isReplacing = !form.fields.protocol && kind !== 'exchange';
    const protocol = names
      .filter((name) => !isReplacing || name !== SETTING_DEFAULTS.protocol)
      .join();
    const algorithms =
      isReplacing && form.algorithms === FIRST_ALGORITHMS ? ['default'] : form.algorithms;
    onChange({ algorithms, fields: { ...form.fields, protocol, preset: '' } });
  }
  return (
    <section class="step protocols" aria-labelledby="protocols">
      <h2 id="protocols">Protocols</h2>
      <p class="quiet">Select one, or several to compare them.</p>
      {KINDS.map(([kind, legend]) => (
        <Pills
          key={kind}
          legend={legend}
          options={offer.protocols
            .filter((one) => one.kind === kind)
            .map(({ name }) => [name, nameText(name)])}
          chosen={chosen.map(({ name }) => name)}
          onChange={(names) => choose(names, kind)}
        />
      ))}
      <p class="wrong" aria-live="polite">
        {problem}
      </p>
      {chosen.map(({ name, summary }) => (
        <p key={name} class="quiet">
          <b>{nameText(name)}:</b> {summary}
        </p>
      ))}
      <p class="question-links">
        <span class="quiet">Fill in an example:</span>
        {INTENTS.map((intent) => (
          <button
            key={intent.title}
            type="button"
            onClick={() => onChange(withIntent(form, intent))}
          >
            {intent.title}
          </button>
        ))}
      </p>
      <QuestionLinks />
    </section>
  );
}
