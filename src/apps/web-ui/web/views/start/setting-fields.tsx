import { formatCount } from '../../../../../base/text/index.ts';
import { labelOf } from '../../labels.ts';
import { nameText } from '../../simulation-titles.ts';
import { QuestionLinks } from '../ask/links.tsx';
import { listProtocolNames } from './applicable.ts';
import { Control, type ControlProps } from './controls/control.tsx';
import { CollapsibleSection } from './field.tsx';
import { CONTROL, type Form, PARAMETER, textOf, withText } from './form.ts';
import { BEST } from './questions.ts';
import { SCHEDULE } from './schedule.ts';
import { arrangeControls, type Section } from './sections.ts';

/** The controls that take the whole width. They come before the grid of fields. */
const WIDE = ['protocol', 'preset', 'algorithm'];

/** The controls that the question needs, and folded sections for all others that apply. */
export function SettingFields(props: ControlProps) {
  const { form, question, applicable, onChange } = props;
  const { unfolded, sections } = arrangeControls(question, applicable);
  const hasFaults = Object.keys(applicable.fields).some(
    (field) => field.startsWith('faults.') && textOf(form, field),
  );
  const isAboutFaults = unfolded.some((name) => name.startsWith('faults.'));
  const isComparison = question !== BEST;
  const withoutFaults = isComparison && hasFaults && (
    <label class="check">
      <input
        type="checkbox"
        checked={textOf(form, CONTROL) !== ''}
        onChange={({ currentTarget }) =>
          onChange(withText(form, CONTROL, currentTarget.checked ? 'yes' : ''))
        }
      />
      Also run without faults, to compare
    </label>
  );
  return (
    <div class="filled">
      <Controls {...props} names={unfolded} />
      {isAboutFaults && withoutFaults}
      {isComparison && (
        <p class="quiet">To compare several values of a setting, separate them with commas.</p>
      )}
      {sections.map((section) => (
        <FoldedSection key={section.title} {...props} section={section} />
      ))}
      {!isAboutFaults && withoutFaults}
      {question.kind !== 'exchange' && <QuestionLinks />}
    </div>
  );
}

function Controls({ names, ...props }: ControlProps & { names: readonly string[] }) {
  const control = (name: string) => <Control key={name} {...props} name={name} />;
  const fields = names.filter((name) => !WIDE.includes(name));
  return (
    <>
      {WIDE.filter((name) => names.includes(name)).map(control)}
      {fields.length > 0 && <div class="fields">{fields.map(control)}</div>}
    </>
  );
}

/** Its summary names each setting that is filled in, so that folding hides nothing that is in effect. */
function FoldedSection({ section, ...props }: ControlProps & { section: Section }) {
  const { title, controls, subsections } = section;
  const nested = subsections.flatMap((subsection) => subsection.controls);
  return (
    <CollapsibleSection
      title={title}
      says={controls.flatMap((name) => summarize(props.form, name) || []).join(' · ')}
      isOpen={controls.some(props.problemOf)}
    >
      <Controls {...props} names={controls.filter((name) => !nested.includes(name))} />
      {subsections.map((subsection) => (
        <FoldedSection key={subsection.title} {...props} section={subsection} />
      ))}
    </CollapsibleSection>
  );
}

function summarize(form: Form, name: string): string {
  if (name === 'algorithm') return form.algorithms.map(nameText).join(', ') || 'none';
  if (name === 'protocol') return listProtocolNames(form).map(nameText).join(', ');
  const text = textOf(form, name);
  if (text === '') return '';
  const value = name === SCHEDULE ? formatCount(text.trim().split('\n').length, 'line') : text;
  return `${labelOf(name.replace(PARAMETER, ''))}: ${value}`;
}
