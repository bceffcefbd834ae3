import type { FaultKind } from '../../../../../../simulator/model/faults/fault-list.ts';
import { faultName } from '../../../../../../simulator/model/faults/fault-names.ts';
import { hintOf, labelOf } from '../../../labels.ts';
import { Field } from '../field.tsx';
import { appendExample, EXAMPLE_ENTRIES, SCHEDULE } from '../schedule.ts';

interface ScheduleFieldProps {
  readonly value: string;
  readonly problem?: string;
  readonly onInput: (text: string) => void;
}

/** A text area for the schedule of faults, with a button for each kind of fault that appends an example. */
export function ScheduleField({ value, problem, onInput }: ScheduleFieldProps) {
  return (
    <div class="schedule">
      <Field label={labelOf(SCHEDULE)} help={hintOf(SCHEDULE, {})} problem={problem}>
        {(described) => (
          <textarea
            {...described}
            rows={5}
            wrap="off"
            autocapitalize="off"
            spellcheck={false}
            placeholder={appendExample('', 'restart')}
            value={value}
            onInput={({ currentTarget }) => onInput(currentTarget.value)}
          />
        )}
      </Field>
      <p class="row">
        Add:
        {Object.keys(EXAMPLE_ENTRIES).map((kind) => (
          <button
            key={kind}
            type="button"
            onClick={() => onInput(appendExample(value, kind as FaultKind))}
          >
            {faultName(kind)}
          </button>
        ))}
      </p>
    </div>
  );
}
