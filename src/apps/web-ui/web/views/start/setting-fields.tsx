import type { ComponentChildren } from 'preact';
import type { ListStrategiesResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { labelOf } from '../../labels.ts';
import { nameText } from '../../simulation-titles.ts';
import { Algorithms, ParameterFields } from './algorithms.tsx';
import type { Applicable } from './applicable.ts';
import type { RequestFile } from './check.ts';
import { CollapsibleSection, Pills, SchemaField } from './field.tsx';
import { CONTROL, type Form, splitList } from './form.ts';
import { SCHEDULE } from './schedule.ts';
import { ScheduleField } from './schedule-field.tsx';
import { Regions, TableButton } from './tables.tsx';

/** The fields that have controls of their own. */
const SPECIAL_FIELDS = ['protocol', 'preset', 'nodes', 'nodeTable', 'latency'];
/** The other fields that are always in sight. Those of a crash are in sight only for membership protocols. */
const MAIN_FIELDS = [
  'roundTrip',
  'latencyUnit',
  'latencyColumn',
  'faults.loss',
  'faults.crash.count',
  'faults.crash.at',
  'repetitions',
  'seed',
];

/** The sections for the other fields, each with a pattern for their names. A field is in the first that matches. */
const SECTIONS = [
  [labelOf('faults.crash'), /^faults\.crash\./],
  [labelOf('faults.partition'), /^faults\.partition\./],
  [labelOf('faults.churn'), /^faults\.churn\./],
  [labelOf('faults.pause'), /^faults\.pause\./],
  [labelOf('faults.restart'), /^faults\.restart\./],
  [labelOf('faults.leave'), /^faults\.leave\./],
  [labelOf('faults.rollingRestart'), /^faults\.rollingRestart\./],
  [labelOf('faults.slow'), /^faults\.slow\./],
  [labelOf('faults.join'), /^faults\.join\./],
  [labelOf(SCHEDULE), /^faults\.schedule$/],
  ['Network', /^(peers|jitter|upload|uplink|mtu|stream)/],
  ['Items and duration', /^(item|warmUp|duration|deadline|period)/],
  [labelOf('interest'), /^interest\./],
  [labelOf('until'), /^(until\.|maxRounds)/],
  ['More settings', /./],
] as const;

interface SettingFieldsProps {
  readonly form: Form;
  readonly applicable: Applicable;
  /** The values that the form uses for some empty fields. */
  readonly defaults: Readonly<Record<string, string>>;
  readonly offered: Pick<ListStrategiesResponse, 'strategies' | 'regions'>;
  readonly problemOf: (field: string) => string | undefined;
  readonly onChange: (changes: Partial<Form>) => void;
  readonly onTable: (table: RequestFile) => void;
}

/** The inputs for all settings that apply. */
export function SettingFields(props: SettingFieldsProps) {
  const { form, applicable, defaults, offered, problemOf, onChange, onTable } = props;
  const { fields, protocols } = applicable;
  const set = (field: string) => (text: string) =>
    onChange(field === 'name' ? { name: text } : { fields: { ...form.fields, [field]: text } });
  const textOf = (field: string) => (field === 'name' ? form.name : (form.fields[field] ?? ''));
  const input = (field: string, below?: ComponentChildren) =>
    (field in fields || field === 'name') && (
      <div key={field}>
        <SchemaField
          name={field}
          schema={fields[field] ?? {}}
          value={textOf(field)}
          // Setting any field of `interest` turns it on, so the default of `k` is not what an empty field means.
          defaultValue={field === 'interest.k' ? '' : defaults[field]}
          problem={problemOf(field)}
          onInput={set(field)}
        />
        {below}
      </div>
    );
  const upload = (field: string, label: string) => (
    <TableButton
      label={label}
      onRead={(table) => {
        onTable(table);
        set(field)(table.name);
      }}
    />
  );
  const hasMembership = protocols.some(({ kind }) => kind === 'membership');
  const main = MAIN_FIELDS.filter((field) => hasMembership || !field.includes('crash'));
  const others = [...Object.keys(fields), 'name'].filter(
    (field) => !SPECIAL_FIELDS.includes(field) && !main.includes(field),
  );
  const bySection = Map.groupBy(
    others,
    (field) => SECTIONS.find(([, names]) => names.test(field))![0],
  );
  const presets = [...new Set(protocols.flatMap((protocol) => protocol.presets))];
  return (
    <div class="filled">
      {'preset' in fields && (
        <>
          <Pills
            legend="Presets of parameters"
            options={presets.map((name) => [name, name])}
            chosen={splitList(textOf('preset'))}
            onChange={(chosen) => set('preset')(chosen.join())}
          />
          <p class="wrong">{problemOf('preset')}</p>
        </>
      )}
      <p class="quiet">To compare several values of a setting, separate them with commas.</p>
      <div class="fields">
        {input('nodes')}
        {input('nodeTable', upload('nodeTable', 'Upload a node table…'))}
        {input('latency', upload('latency', 'Upload a latency table…'))}
        <Regions names={offered.regions} text={textOf('latency')} onInput={set('latency')} />
        {main.map((field) => input(field))}
      </div>
      <CodeSections {...props} />
      {SECTIONS.map(([title]) => {
        const names = bySection.get(title) ?? [];
        return (
          names.length > 0 && (
            <CollapsibleSection
              key={title}
              title={title}
              says={summarize(names, textOf)}
              isOpen={names.some(problemOf)}
            >
              <div class="fields">
                {names.map((field) =>
                  field === SCHEDULE ? (
                    <ScheduleField
                      key={field}
                      value={textOf(field)}
                      problem={problemOf(field)}
                      onInput={set(field)}
                    />
                  ) : (
                    input(field)
                  ),
                )}
              </div>
            </CollapsibleSection>
          )
        );
      })}
      {Object.keys(fields).some((field) => field.startsWith('faults.') && textOf(field)) && (
        <label class="check">
          <input
            type="checkbox"
            checked={textOf(CONTROL) !== ''}
            onChange={({ currentTarget }) => set(CONTROL)(currentTarget.checked ? 'yes' : '')}
          />
          Also run without faults, to compare
        </label>
      )}
    </div>
  );
}

/** The sections for the strategies, and for the parameters of strategies and protocols. */
function CodeSections({ form, applicable, offered, problemOf, onChange }: SettingFieldsProps) {
  const parameters = [...applicable.parameters.keys()];
  return (
    <>
      {applicable.usesAlgorithm && (
        <CollapsibleSection
          title="Strategies"
          says={form.algorithms.map(nameText).join(', ') || 'none'}
          isOpen={problemOf('algorithm') !== undefined}
        >
          <Algorithms
            strategies={offered.strategies}
            chosen={form.algorithms}
            problem={problemOf('algorithm')}
            onChange={(algorithms) => onChange({ algorithms })}
          />
        </CollapsibleSection>
      )}
      {parameters.length > 0 && (
        <CollapsibleSection
          title="Parameters"
          says={summarize(parameters, (name) => form.parameters[name])}
          isOpen={parameters.some((name) => problemOf(`parameter.${name}`))}
        >
          <ParameterFields
            form={form}
            applicable={applicable}
            findProblem={problemOf}
            onChange={(changed) => onChange({ parameters: changed })}
          />
        </CollapsibleSection>
      )}
    </>
  );
}

function summarize(fields: readonly string[], textOf: (field: string) => string): string {
  return fields
    .filter(textOf)
    .map((field) =>
      field === SCHEDULE
        ? formatCount(textOf(field).trim().split('\n').length, 'line')
        : `${labelOf(field)}: ${textOf(field)}`,
    )
    .join(' · ');
}
